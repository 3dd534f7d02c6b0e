"""Source clusters, set up as the guide of each installer describes. No module here reads a spec or a plan."""
