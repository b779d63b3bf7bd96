"""A WSGI application whose scheduler is resumed by /promote and paused by /demote.

Run as a script, it is one process that keeps forking short tasks.
"""
import os
import sys
import threading
import time
from wsgiref.simple_server import make_server

active = False
lock = threading.Lock()


def schedule():
    while True:
        with lock:
            if active:
                with open("work", "a") as work:
                    work.write(f"{os.environ['BATON_MEMBER']} {os.getpid()}\n")
        time.sleep(0.05)


def application(request, respond):
    global active
    with lock:
        active = request["PATH_INFO"] == "/promote"
    respond("200 OK", [])
    return []


def fork_tasks():
    while True:
        child = os.fork()
        if child == 0:
            time.sleep(1.5)
            os._exit(0)
        os.waitpid(child, 0)


threading.Thread(target=schedule, daemon=True).start()
if __name__ == "__main__":
    for _ in range(3):
        threading.Thread(target=fork_tasks, daemon=True).start()
    make_server("127.0.0.1", int(sys.argv[1]), application).serve_forever()
