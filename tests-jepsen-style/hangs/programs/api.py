"""Python programs for `baton run --api`. The argument selects one."""

import asyncio
import itertools
import os
import queue
import re
import signal
import sys
import threading
import time
from urllib.request import urlopen

import baton
from work import background, record, triggered

lock = threading.Lock()


def repeat(step):
    """Returns the guide's loop around a step."""

    def work(grant):
        while not grant.ending.wait(0.5):
            step()
            record(grant.epoch)

    return work


# Hangs


def finish_command():
    """Calls back with the lock held, and the callback needs the same lock."""
    with lock:
        if triggered():
            read_result()


def read_result():
    with lock:
        return 0


def fetch_from_peer():
    """Reads without a timeout."""
    with urlopen(os.environ["PEER"]) as response:
        response.read()


def parse_record():
    """Backtracks for years on a long record, and holds the GIL meanwhile."""
    re.match("(.*,){20}end", "1," * (60 if triggered() else 3))


def await_result(grant):
    """Waits for the results of a thread that dies of a bad item."""
    items, results = queue.Queue(), queue.Queue()

    def convert():
        while True:
            results.put(int(items.get()))

    background(convert)
    while not grant.ending.wait(0.5):
        items.put("not a number" if triggered() else "1")
        results.get()
        record(grant.epoch)


async def handle_message():
    """Awaits while it holds a thread's lock, so a concurrent message blocks the event loop."""
    with lock:
        await asyncio.sleep(0.1)


async def handle_messages(grant):
    while True:
        await asyncio.gather(*(handle_message() for _ in range(2 if triggered() else 1)))
        record(grant.epoch)
        await asyncio.sleep(0.5)


# Healthy programs


def consume(grant):
    """Gets a burst of messages, and then none for two minutes."""
    messages = queue.Queue()

    def produce():
        for number in itertools.count(1):
            messages.put(number)
            time.sleep(0.5 if number % 20 else 120)

    background(produce)
    while not grant.ending.is_set():
        messages.get()
        record(grant.epoch)


async def keep_loop_busy(grant):
    """Blocks the event loop for 2 s at a time."""
    while True:
        time.sleep(2)
        record(grant.epoch)
        await asyncio.sleep(0.01)


WORK = {
    "lock": repeat(finish_command),
    "read": repeat(fetch_from_peer),
    "regex": repeat(parse_record),
    "dead-thread": await_result,
    "event-loop": handle_messages,
    "idle-consumer": consume,
    "busy-loop": keep_loop_busy,
}[sys.argv[1]]

if asyncio.iscoroutinefunction(WORK):
    asyncio.run(baton.async_while_active(WORK))
else:
    baton.while_active(WORK)
    signal.pause()
