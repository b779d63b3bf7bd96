"""The guarded work of the Python test programs. WorkLog.java describes the lines."""

import os
import subprocess
import threading
import time
import uuid
from collections.abc import Callable
from contextlib import suppress

import baton


def line(kind: str, holder: str, detail: object = "-") -> str:
    return f"{kind} {holder} {os.environ['BATON_MEMBER']} {os.getpid()} {detail}"


def record(kind: str, holder: str, detail: object = "-") -> None:
    with open(os.environ["WORK_LOG"], "ab", buffering=0) as log:  # A fork would copy a buffer.
        log.write(f"{line(kind, holder, detail)}\n".encode())


def consume(grant: baton.Grant) -> None:
    holder, child = uuid.uuid4().hex, None
    try:
        while not grant.ending.is_set():
            record("role", holder)
            if child is None and os.path.exists(os.environ["CHILD_FLAG"]):
                child = subprocess.Popen([os.environ["CHILD"], line("role", holder, "child")])
            time.sleep(0.1)
    finally:
        if child:
            child.kill()
            child.wait()
        record("role", holder)


def work_briefly(kind: str, detail: object = "-") -> None:
    holder = uuid.uuid4().hex
    record(kind, holder, detail)
    time.sleep(0.05)
    record(kind, holder, detail)


def take_lock() -> None:
    with baton.lock("ledger"):
        work_briefly("lock")


def run_job() -> None:
    with suppress(baton.Refused), baton.once("report", every=2) as run:
        work_briefly("job", run.due and run.due.isoformat())


def repeat(action: Callable[[], None]) -> None:
    def run() -> None:
        while True:
            with suppress(baton.Error):
                action()
            time.sleep(2)

    threading.Thread(target=run, daemon=True).start()
