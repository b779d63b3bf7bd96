#!/usr/bin/python3
"""The tests' application for "baton run": my-scheduler is always active, and my-service is promoted and demoted.

While active, it responds with its host name and an ID that changes with each activation.
"""

import http.server
import socket
import sys
import uuid

activation = uuid.uuid4() if sys.argv[0].endswith("my-scheduler") else None


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response(200 if activation else 503)
        self.end_headers()
        self.wfile.write(f"{socket.gethostname()} {activation}".encode())

    def do_POST(self) -> None:
        global activation
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        activation = uuid.uuid4() if self.path == "/promote" else None
        self.send_response(204)
        self.end_headers()

    def log_request(self, *_: object) -> None:
        pass


http.server.ThreadingHTTPServer(("", int(sys.argv[1].removeprefix("--port="))), Handler).serve_forever()
