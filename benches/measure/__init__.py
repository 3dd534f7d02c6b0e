"""What `benches/run` measures. benches/README.md has the method."""
