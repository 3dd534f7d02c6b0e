"""End-to-end tests: plans are carried out on real clusters. See docs/development/testing.md."""
