#!/usr/bin/python3
"""The tests' application for "baton run": my-scheduler is always active, and my-service is promoted and demoted.

While active, it reports its work to the test's WorkLog, and responds with its host name and an ID that changes with each
activation. The RELEASE "fails" cannot be activated, and "crashes" exits after five seconds of work.
"""

import http.server
import os
import socket
import sys
import threading
import time
import uuid

release = os.environ.get("RELEASE", "first")
work_log = socket.socket(type=socket.SOCK_DGRAM)
lock = threading.Lock()
activation = None


def report(current: uuid.UUID) -> None:
    work_log.sendto(f"{socket.gethostname()} {release} {current} {time.monotonic_ns()}".encode(), ("10.99.0.1", 9000))


def work() -> None:
    while True:
        with lock:
            if activation:
                report(activation)
        time.sleep(0.02)


def promote() -> bool:
    global activation
    current = uuid.uuid4()
    report(current)
    if release == "fails":
        return False
    if release == "crashes":
        threading.Timer(5, os._exit, [1]).start()
    activation = current
    return True


def demote() -> bool:
    global activation
    with lock:
        activation = None
    return True


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response(200 if activation else 503)
        self.end_headers()
        self.wfile.write(f"{socket.gethostname()} {activation}".encode())

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        succeeded = promote() if self.path == "/promote" else demote()
        self.send_response(204 if succeeded else 500)
        self.end_headers()

    def log_request(self, *_: object) -> None:
        pass


if sys.argv[0].endswith("my-scheduler") and not promote():
    sys.exit(1)
threading.Thread(target=work, daemon=True).start()
http.server.ThreadingHTTPServer(("", int(sys.argv[1].removeprefix("--port="))), Handler).serve_forever()
