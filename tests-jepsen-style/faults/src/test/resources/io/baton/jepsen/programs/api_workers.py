"""A pre-forking server for the tests of the local API, which it calls without a client library.

For each file MEMBER.NAME.py that appears, it forks a worker that runs the file's code. Workers append what happens to
them to the file "events". Work holds a file lock, which subprocesses inherit, so the kernel detects an overlap with any
process that is still there, even a frozen one.
"""
import contextlib
import fcntl
import glob
import json
import os
import signal
import socket
import subprocess
import sys
import threading
import time
import traceback

EVENTS = os.open("events", os.O_WRONLY | os.O_APPEND)
GRANTS = []
name = os.environ["BATON_MEMBER"]


def record(event):
    os.write(EVENTS, f"{name} {event}\n".encode())


def await_file(path):
    while not os.path.exists(path):
        time.sleep(0.02)


def send(data):
    connection = socket.socket(socket.AF_UNIX)
    connection.connect(os.environ["BATON_SOCKET"])
    connection.sendall(data)
    return connection


def request(path, method="POST"):
    return send(f"{method} /v1/{path} HTTP/1.1\r\nHost: baton\r\nConnection: close\r\n\r\n".encode())


def read_head(connection):
    stream = connection.makefile("rb")
    status = int(stream.readline().split()[1])
    while stream.readline().strip():
        pass
    return status, stream


def response(connection):
    with connection:
        status, stream = read_head(connection)
        with stream:
            body = stream.readline()
    return f"{status} {json.loads(body)['error']}" if status >= 400 else str(status)


def call(path, method="POST"):
    return response(request(path, method))


class Grant:
    def __init__(self, path, resource):
        """Waits for the grant and begins to work on the resource, or exits after a refusal."""
        GRANTS.append(self)  # The garbage collector would close the connection.
        self.connection = request(path)
        record("waiting")
        status, self.stream = read_head(self.connection)
        self.fields = json.loads(self.stream.readline())
        if status != 200:
            record(f"refused {status} {self.fields['error']}")
            os._exit(0)
        self.work = os.open(f"work.{resource}.{self.fields.get('slot', 0)}", os.O_CREAT | os.O_RDONLY)
        os.set_inheritable(self.work, True)
        try:
            fcntl.flock(self.work, (fcntl.LOCK_SH if "shared" in path else fcntl.LOCK_EX) | fcntl.LOCK_NB)
        except BlockingIOError:
            record("OVERLAP")
        record(f"working slot={self.fields.get('slot')} epoch={self.fields['epoch']}")

    def next_event(self):
        line = self.stream.readline()
        event = json.loads(line)["event"] if line else "end"
        record(event)
        return event

    def beat(self):
        while True:
            with contextlib.suppress(OSError):  # The connection may be evicted.
                call(f"grants/{self.fields['id']}/heartbeat")
            time.sleep(0.2)

    def release(self, query=""):
        fcntl.flock(self.work, fcntl.LOCK_UN)
        record("released " + call(f"grants/{self.fields['id']}/release{query}"))
        self.close()

    def close(self):
        self.stream.close()
        self.connection.close()


def cooperate(path, resource):
    """Works whenever it can, and releases at the first event."""
    while True:
        grant = Grant(path, resource)
        grant.next_event()
        grant.release()


def ignore_events(grant):
    while grant.next_event() != "end":
        pass


def in_background(work):
    threading.Thread(target=work, daemon=True).start()


def start_subprocess(grant):
    """Starts a process in a session of its own, which inherits the work and the connection."""
    subprocess.Popen(["sleep", "600"], start_new_session=True, pass_fds=[grant.work, grant.connection.fileno()])


def run_worker(code):
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    record(f"pid {os.getpid()}")
    try:
        exec(code, globals())
        record("done")
        time.sleep(600)
    except BaseException:
        traceback.print_exc()
        record("FAILED")
    os._exit(0)


def terminate(number, frame):
    record("terminated")
    sys.exit(0)


signal.signal(signal.SIGCHLD, signal.SIG_IGN)
signal.signal(signal.SIGTERM, terminate)
record("started " + os.environ["BATON_SOCKET"])
while True:
    for script in glob.glob(f"{name}.*.py"):
        with open(script) as file:
            source = file.read()
        os.remove(script)
        if os.fork() == 0:
            name = script.split(".")[1]
            run_worker(source)
    time.sleep(0.02)
