"""What the Python programs share: the work log and the trigger."""

import os
import threading
import time


def record(epoch):
    with open(os.environ["WORK_LOG"], "a") as log:
        log.write(f"{time.time_ns() // 1_000_000} {os.environ['MEMBER']} {epoch} 0 {os.getpid()}\n")


def triggered():
    """Returns True once for each trigger."""
    try:
        os.remove("trigger")
    except FileNotFoundError:
        return False
    return True


def background(target):
    threading.Thread(target=target, daemon=True).start()
