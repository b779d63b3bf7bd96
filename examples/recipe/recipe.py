#!/usr/bin/env python3
"""A complete recipe for journal.py, to copy for your own service.

baton group create journal --replication asynchronous
baton run journal --member a --recipe ./recipe.py --address 127.0.0.1:9001 -- ./journal.py data-a 9001
baton run journal --member b --recipe ./recipe.py --address 127.0.0.1:9002 -- ./journal.py data-b 9002
"""
import json
import os
import sys
import time
from pathlib import Path

from journal import Rejected, call, position

NEEDS_STOP = 10

action, *command = sys.argv[1:]
address = os.environ["BATON_ADDRESS"]
running = os.environ["BATON_SERVICE"] == "running"


def fail(reason):
    """Tells the cluster why the action has failed, so the reason must hold no secret."""
    print(f"reason={reason}")
    sys.exit(reason)


def status(server):
    return json.loads(call(server, "/status"))


def check():
    if len(command) != 3 or not address.endswith(":" + command[2]):
        sys.exit("the command must be: journal.py DIRECTORY PORT, with the port of --address")


def start():
    os.execvp(command[0], command + ["--read-only"])


def probe():
    try:
        current = status(address)
    except ConnectionError:
        print("role=stopped")
        return
    print("role=" + ("primary" if current["writable"] else "replica"))
    print(f"data={current['id']}")
    print(f"offset={current['size']}")
    print("ready=yes")
    print("following=" + ("yes" if current["connected"] else "no"))


def follow():
    primary = os.environ["BATON_PRIMARY_ADDRESS"]
    file = Path(command[1], "journal")
    if not status(primary)["writable"]:
        fail(f"{primary} is not a primary")
    try:
        call(primary, "/read-after", position(file.read_bytes()))
    except Rejected:
        if running:
            sys.exit(NEEDS_STOP)
        # A rename is atomic, so the action can be killed at any moment. The service gives its next journal a new ID.
        saved = file.rename(file.with_name(f"diverged-{time.time_ns()}"))
        print(f"moved the diverged journal to {saved}", file=sys.stderr)
    if running:
        call(address, "/replicate-from", primary.encode())
        deadline = time.monotonic() + 10
        while not status(address)["connected"]:
            if time.monotonic() > deadline:
                fail(f"the service does not replicate from {primary}")
            time.sleep(0.05)


def standbys():
    """Does nothing, because the journal keeps its whole log and never waits for a standby."""


def promote():
    call(address, "/make-writable")


def demote():
    call(address, "/replicate-from", b"")


actions = {function.__name__: function for function in (check, start, probe, follow, standbys, promote, demote)}
try:
    actions[action]()
except OSError as error:
    # The message can quote the service, so only the member's log gets it.
    print(f"reason={type(error).__name__}")
    sys.exit(str(error))
