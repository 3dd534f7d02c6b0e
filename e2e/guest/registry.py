"""registry.py DIRECTORY PORT: serves the container images of a directory, for pulls only (OCI distribution specification)."""

from __future__ import annotations

import http.server
import re
import shutil
import sys
from pathlib import Path


class Pull(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def find(self) -> Path | None:
        match = re.fullmatch(r"/v2/([a-z0-9/-]+)/(?:manifests|blobs)/(\w[\w.:-]*)(?:\?.*)?", self.path)
        if not match:
            return None
        directory, (name, reference) = Path(sys.argv[1]), match.groups()
        tag = directory / "tags" / name / reference
        file = directory / (tag.read_text() if tag.is_file() else reference)
        return file if file.is_file() else None

    def do_HEAD(self) -> None:
        file = self.find()
        if file is None:
            self.send_error(404)
            return
        self.send_response(200)
        self.send_header("Content-Type", "application/vnd.oci.image.manifest.v1+json" if "/manifests/" in self.path else "application/octet-stream")
        self.send_header("Content-Length", str(file.stat().st_size))
        self.send_header("Docker-Content-Digest", file.name)
        self.end_headers()
        if self.command == "GET":
            with file.open("rb") as content:
                shutil.copyfileobj(content, self.wfile)

    do_GET = do_HEAD


if __name__ == "__main__":
    http.server.ThreadingHTTPServer(("", int(sys.argv[2])), Pull).serve_forever()
