"""The Python program of ClientConformanceIT, which describes the scenarios."""

import asyncio
import os
import re
import subprocess
import threading
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

import baton

pool = ThreadPoolExecutor()


def holder(kind: str) -> str:
    return f"{kind} {uuid.uuid4().hex} {os.environ['BATON_MEMBER']} {os.getpid()}"


def record(who: str, detail: str) -> None:
    with open(os.environ["WORK_LOG"], "a") as log:
        log.write(f"{who} {detail}\n")


def take(name: str) -> str:
    with suppress(FileNotFoundError):
        file = Path(os.environ["ORDERS"], name)
        text = file.read_text()
        file.unlink()
        return text
    return ""


async def order(name: str) -> str:
    while True:
        if text := take(name):
            return text
        await asyncio.sleep(0.05)


def batch(who: str, ending: threading.Event) -> None:
    left = 10
    while left := left - ending.is_set():
        record(who, "working")
        time.sleep(0.1)
    record(who, "done")


async def run(mode: str, who: str) -> None:
    if mode == "timeout":
        with suppress(subprocess.TimeoutExpired):
            command = [os.environ["BATCH"], "grandchild", who]
            await asyncio.to_thread(subprocess.run, command, timeout=2)
        return
    child = await asyncio.create_subprocess_exec(os.environ["BATCH"], mode, who)
    await child.wait()


async def hang(grant: baton.Grant) -> None:
    while not grant.ending.is_set():
        await asyncio.Semaphore(0).acquire()


def spin() -> None:
    re.match("(a+)+$", "a" * 60 + "b")


async def work(grant: baton.Grant) -> None:
    who = holder("role")
    record(who, "began")
    match await order("role"):
        case "sleep":
            record(who, "working")
            await asyncio.sleep(3600)
        case "hang":
            record(who, "working")
            await hang(grant)
        case "spin":
            record(who, "working")
            spin()
        case "thread":
            await asyncio.to_thread(batch, who, grant.ending)
        case "executor":
            await asyncio.get_running_loop().run_in_executor(pool, batch, who, grant.ending)
        case "timeout":
            await run("timeout", who)
            await asyncio.sleep(3600)
        case mode:
            await run(mode, who)


async def locked(mode: str) -> None:
    async with baton.lock("ledger"):
        await run(mode, holder("lock"))


async def locks() -> None:
    while True:
        task = asyncio.create_task(locked(mode := await order("lock")))
        cancel = asyncio.create_task(order("cancel"))
        cancel.add_done_callback(task.cancel)
        await asyncio.wait([task])
        if mode in ("timeout", "daemon"):
            task.result()
        else:
            assert task.cancelled() if cancel.done() else isinstance(task.exception(), baton.Lost)
        cancel.cancel()
        async with baton.lock("ledger"):
            record(holder("lock"), "began")


async def unrelated() -> None:
    await order("unrelated")
    thread = asyncio.to_thread(batch, holder("thread"), threading.Event())
    await asyncio.gather(
        thread, run("grandchild", holder("child")), run("orphan", holder("orphan"))
    )


async def main() -> None:
    await asyncio.gather(baton.async_while_active(work), locks(), unrelated())


asyncio.run(main())
