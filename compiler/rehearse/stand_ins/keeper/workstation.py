"""The first process of the workstation: logs in for machines that call `ssh` (machine/ssh)."""

import os
import socket
import socketserver
import subprocess

SOCKET = "/stand-ins/ssh.socket"


class Login(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        streams = socket.recv_fds(self.request, 1, 3)[1]
        command = ["/stand-ins/workstation/ssh", *self.rfile.read().decode().split("\0")[:-1]]
        code = subprocess.call(command, stdin=streams[0], stdout=streams[1], stderr=streams[2])
        for stream in streams:
            os.close(stream)
        self.wfile.write(f"{code}\0\0".encode())


class Server(socketserver.ThreadingUnixStreamServer):
    def handle_error(self, request: object, client_address: object) -> None:
        """Who was interrupted does not wait for the answer."""


server = Server(SOCKET, Login)
os.chmod(SOCKET, 0o666)
server.serve_forever()
