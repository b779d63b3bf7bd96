"""The server that the programs call as /MACHINE. It runs in a directory beside the machines'.

If that machine has a trigger, the peer renames it to `held`, and responds only once that is gone.
"""

import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        trigger = Path("..", Path(self.path).name, "trigger")
        if trigger.exists():
            held = trigger.rename(trigger.with_name("held"))
            while held.exists():
                time.sleep(0.2)
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b"ok\n")

    def log_message(self, *_):
        pass


server = ThreadingHTTPServer(("", 8080), Handler)
print("listening", flush=True)
server.serve_forever()
