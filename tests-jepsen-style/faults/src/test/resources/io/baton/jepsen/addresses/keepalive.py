"""A warm HTTP service that keeps its connections open in both roles. Arguments: port, directory.

/work responds with the port, and with status 503 while passive. /slow does the same, but responds only once the demotion
has begun. /on waits while the directory has the file "hold". /pooled counts the open connections that have sent work.
"""
import http.server
import pathlib
import sys
import threading
import time

port, directory = sys.argv[1], pathlib.Path(sys.argv[2])
active = False
demoting = threading.Event()
slow_request = threading.Lock()
pooled = set()


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        global active
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.path == "/on":
            while (directory / "hold").exists():
                time.sleep(0.02)
            demoting.clear()
            active = True
            self.respond(200, "")
        elif self.path == "/off":
            demoting.set()
            with slow_request:
                active = False
            self.respond(200, "")
        elif self.path == "/slow":
            with slow_request:
                (directory / "slow").touch()
                demoting.wait()
                self.respond(200, port)
        elif self.path == "/pooled":
            self.respond(200, str(len(pooled)))
        else:
            pooled.add(self)
            self.respond(200 if active else 503, port)

    do_POST = do_GET

    def respond(self, status, body):
        self.wfile.write(f"HTTP/1.1 {status} -\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())

    def handle(self):
        try:
            super().handle()
        except ConnectionError:
            pass
        finally:
            pooled.discard(self)


http.server.ThreadingHTTPServer.request_queue_size = 128
http.server.ThreadingHTTPServer(("127.0.0.1", int(port)), Handler).serve_forever()
