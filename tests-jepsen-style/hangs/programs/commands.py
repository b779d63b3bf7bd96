"""Programs for `baton run` that use no client. The argument selects one."""

import os
import socket
import subprocess
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, HTTPServer, ThreadingHTTPServer

from work import background, record, triggered

EPOCH = os.environ.get("BATON_EPOCH")


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()

    def log_message(self, *_):
        pass


def worker():
    while True:
        record(EPOCH)
        time.sleep(0.5)


def server():
    """Has one thread, so a client that sends nothing blocks everything."""

    class Server(HTTPServer):
        def service_actions(self):
            record(EPOCH)

    Server(("", 8080), Handler).serve_forever()


def slow_start():
    time.sleep(20)
    server()


def journal(size=100, pause=0.5):
    """Rewrites and syncs a file in the directory `data`."""
    file = os.open("data/journal", os.O_WRONLY | os.O_CREAT)
    while True:
        os.lseek(file, 0, os.SEEK_SET)
        os.write(file, bytes(size))
        os.fsync(file)
        record(EPOCH)
        time.sleep(pause)


def daemon():
    """Feeds systemd's watchdog from its main loop, which blocks if its log's reader stops."""
    log, reader = socket.socketpair(type=socket.SOCK_DGRAM)

    def read_log():
        while not triggered():
            reader.recv(1)

    background(read_log)
    interval = int(os.environ.get("WATCHDOG_USEC", 0)) / 2e6
    due = time.monotonic()
    notify("READY=1")
    while True:
        if interval and time.monotonic() >= due:
            notify("WATCHDOG=1")
            due = time.monotonic() + interval
        for _ in range(10):
            log.send(bytes(50_000))
        record(EPOCH)
        time.sleep(0.5)


def notify(message):
    if address := os.environ.get("NOTIFY_SOCKET"):
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
            manager.sendto(message.encode(), "\0" + address[1:] if address[0] == "@" else address)


def warm():
    """Waits for a child before it reads the child's output, with the lock that requests need."""
    lock = threading.Lock()
    epoch = 0

    class Hooks(Handler):
        def do_GET(self):
            with lock:
                super().do_GET()

        def do_POST(self):
            nonlocal epoch
            with lock:
                epoch = int(self.headers["Baton-Epoch"].split("=")[1]) if self.path == "/promote" else 0
            self.do_GET()

    def run_tools():
        while True:
            with lock:
                if epoch:
                    command = ["head", "-c", "1000000" if triggered() else "100", "/dev/zero"]
                    with subprocess.Popen(command, stdout=subprocess.PIPE) as tool:
                        tool.wait()
                        tool.stdout.read()
                    record(epoch)
            time.sleep(0.5)

    background(run_tools)
    ThreadingHTTPServer(("", 8080), Hooks).serve_forever()


{
    "worker": worker,
    "server": server,
    "slow-start": slow_start,
    "journal": journal,
    "heavy-disk": lambda: journal(size=4_000_000, pause=0.05),
    "daemon": daemon,
    "warm": warm,
}[sys.argv[1]]()
