"""Machines made of namespaces, their disk images, and container images. Knows nothing of plans."""
