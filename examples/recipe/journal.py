#!/usr/bin/env python3
"""A toy service for recipe.py: an append-only file with asynchronous replication. It knows nothing of Baton.

Usage: journal.py DIRECTORY PORT [--read-only]
Write with: curl -d TEXT 127.0.0.1:PORT/append
"""
import hashlib
import http.client
import http.server
import json
import os
import sys
import threading
import time
import uuid
from contextlib import closing
from pathlib import Path


class Rejected(OSError):
    pass


def call(address, path, body=b""):
    with closing(http.client.HTTPConnection(address, timeout=3)) as connection:
        connection.request("POST", path, body)
        response = connection.getresponse()
        if response.status != 200:
            raise Rejected(response.read().decode())
        return response.read()


def position(data):
    return f"{len(data)} {hashlib.sha256(data).hexdigest()}".encode()


class Journal:
    def __init__(self, directory, writable):
        directory.mkdir(exist_ok=True)
        self.file = directory / "journal"
        if not self.file.exists():
            (directory / "id").write_text(uuid.uuid4().hex)
            self.file.touch()
        self.id = (directory / "id").read_text()
        self.lock = threading.Lock()
        self.writable, self.source, self.connected = writable, "", False

    def append(self, data):
        with self.file.open("ab", buffering=0) as file:
            file.write(data)
            os.fsync(file.fileno())

    def handle(self, path, body):
        data = self.file.read_bytes()
        if path == "/status":
            status = {"id": self.id, "size": len(data), "writable": self.writable, "connected": self.connected}
            return json.dumps(status).encode()
        if path == "/read-after":
            size = int(body.split()[0])
            if position(data[:size]) != body:
                raise Rejected("the journals have diverged")
            return data[size:]
        if path == "/append":
            if not self.writable:
                raise Rejected("this journal is read-only")
            self.append(body + b"\n")
        elif path == "/make-writable":
            self.writable, self.source, self.connected = True, "", False
        elif path == "/replicate-from":
            self.writable, self.source, self.connected = False, body.decode(), False
        else:
            raise Rejected(f"unknown path {path}")
        return b""

    def replicate(self):
        while True:
            with self.lock:
                source, data = self.source, self.file.read_bytes()
            try:
                news = call(source, "/read-after", position(data)) if source else None
            except (OSError, http.client.HTTPException):
                news = None
            with self.lock:
                if (source, data) == (self.source, self.file.read_bytes()):
                    self.connected = news is not None
                    if news:
                        self.append(news)
            time.sleep(0.1)


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        try:
            with self.server.journal.lock:
                code, response = 200, self.server.journal.handle(self.path, body)
        except Rejected as error:
            code, response = 409, str(error).encode()
        self.send_response(code)
        self.send_header("Content-Length", str(len(response)))
        self.end_headers()
        self.wfile.write(response)

    def log_message(self, *_):
        pass


if __name__ == "__main__":
    server = http.server.ThreadingHTTPServer(("127.0.0.1", int(sys.argv[2])), Handler)
    server.journal = Journal(Path(sys.argv[1]), writable="--read-only" not in sys.argv)
    threading.Thread(target=server.journal.replicate, daemon=True).start()
    server.serve_forever()
