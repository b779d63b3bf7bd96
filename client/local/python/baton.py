"""Client of the local API of `baton run --api`, for Python 3.9 and later.

    with baton.lock("schema") as grant:  # or: async with
        migrate(grant.epoch)

Install the package baton-client, or copy this file. Durations are in seconds. With BATON_LOCAL=1
and no BATON_SOCKET, every request is granted immediately, which is for development only.
"""

from __future__ import annotations

import asyncio
import atexit
import builtins
import concurrent.futures
import faulthandler
import functools
import importlib
import inspect
import json
import logging
import os
import re
import signal
import socket
import subprocess
import sys
import threading
import time
import traceback
from collections.abc import Awaitable, Callable, Generator, Iterator
from concurrent.futures import Future, InvalidStateError, ProcessPoolExecutor, ThreadPoolExecutor
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from datetime import datetime, timezone
from http.client import HTTPException, HTTPResponse
from types import FrameType
from typing import Any, NamedTuple
from urllib.parse import quote, urlencode
from weakref import WeakSet

HEARTBEAT = 10.0
"""Baton kills a holder whose heartbeat thread, or whose event loop, cannot run for this long."""

_EXIT_TIMEOUT = 10.0
_REPORT_INTERVAL = 2.0
_DUMP_SIGNAL = 61  # SIGRTMAX-3
_sockets: set[socket.socket] = set()
_grants: set[Grant] = set()
_open_blocks: ContextVar[tuple[_Started, ...]] = ContextVar("baton", default=())
_exiting = False
_while_active_called_at: float | None = None
_work_began = False


class Error(Exception):
    """A failed request. `code` is the API's error code, such as "unavailable"."""

    def __init__(self, code: str, message: str) -> None:
        super().__init__(code, message)
        self.code, self.message = code, message

    def __str__(self) -> str:
        return self.message


class Refused(Error):
    """The member is not active, the lock is busy, or the due time was already run."""


class Lost(Error):
    """The grant ended before the block did. The result of a run did not count."""


class Fenced(Error):
    """The database knows a later grant. Nothing was written, and the work must stop."""


_CANCELLATIONS = (
    asyncio.CancelledError,
    getattr(builtins, "BaseExceptionGroup", Lost),  # A task group has cancelled its other tasks.
    KeyboardInterrupt,
    Lost,
    TimeoutError,
    subprocess.TimeoutExpired,
    # Before Python 3.11, these differ from TimeoutError.
    asyncio.TimeoutError,
    concurrent.futures.TimeoutError,
    socket.timeout,
)


class Grant:
    """The active role, a lock or a job run, held for one `with` or `async with` block.

    The event `ending` asks the block to finish, and `lost` to stop immediately. Baton kills a
    holder that stops too late. An `async with` block is also cancelled, and raises Lost: for the
    role at `ending`, otherwise at `lost`.

    A cancellation ends only the block's wait. The grant is therefore kept until the block's calls
    in executors have returned, and its subprocesses, which then get SIGTERM, have exited.

    Each check of an event is a sign of progress, which the group's `max-silence` demands.
    """

    epoch: int
    resource: str
    slot: int | None
    due: datetime | None
    attempt: int | None

    def __init__(self, path: str, wait: float | None, heartbeat: float, **query: object) -> None:
        self._signs = _Signs()
        self.ending: threading.Event = _CheckedEvent(self._signs)
        self.lost: threading.Event = _CheckedEvent(self._signs)
        self._max_silence: int | None = None  # None if the supervisor is older than 0.6.0.
        self._path, self._heartbeat, self._pid, self._url = path, heartbeat, os.getpid(), ""
        self._query = {**query, "wait": _duration(wait), "heartbeat": _duration(heartbeat)}
        self._connection: socket.socket | None = None
        self._granted: Future[None] = Future()
        self._interrupted: Future[None] = Future()
        self._released = threading.Event()
        self._loop: asyncio.AbstractEventLoop | None = None
        self._reports_failure = False
        self._started = _Started()
        self._granted_at = 0.0
        self._interrupted_at: float | None = None

    def progress(self) -> None:
        """Gives a sign of progress from within a long step. It is cheap, and thread-safe.

        After the first call, the block must keep giving signs, even while it waits for its end.
        """
        self._signs.explicit = True
        self._signs.count += 1

    def __enter__(self) -> Grant:
        self._signs.bind(None)
        with self._waiting():
            self._granted.result()
        self._started.begin()
        return self

    def __exit__(self, kind: object, error: BaseException | None, trace: object) -> None:
        self._started.end(cancelled=isinstance(error, _CANCELLATIONS))
        self._finish(error)

    def _finish(self, error: BaseException | None) -> None:
        if self._url and self._pid == os.getpid():
            self._drain()
        lost = Lost("lost", f"{self._path} ended before its work did")
        # A block that was told to stop may have left its work incomplete.
        failure = lost if error is None and self.lost.is_set() else error
        if (not self._release(failure) or failure is lost) and error is None:
            raise lost

    async def __aenter__(self) -> Grant:
        self._signs.bind(asyncio.current_task())
        with self._waiting():
            await asyncio.wrap_future(self._granted)
        self._loop = asyncio.get_running_loop()
        self._scope = _CancelScope()
        asyncio.wrap_future(self._interrupted).add_done_callback(self._scope.cancel)
        self._started.begin()
        return self

    async def __aexit__(self, kind: Any, error: BaseException | None, trace: Any) -> None:
        try:
            if self._scope.close(error):
                raise Lost("lost", f"{self._path} has ended") from None
        finally:
            self._started.end(cancelled=self._scope.cancelled or isinstance(error, _CANCELLATIONS))
            # The caller may stop the remaining work only when the exception has reached it.
            in_background = error is not None and self._started.is_running()
            self._loop = None
            # This thread outlasts the event loop, and does not queue behind the program's calls.
            thread = ThreadPoolExecutor(1, "baton")
            finished = thread.submit(self._finish, error)
            thread.shutdown(wait=False)
            if not in_background:
                await asyncio.shield(asyncio.wrap_future(finished))

    def _drain(self) -> None:
        """Waits for the work that the block has stopped waiting for."""
        started, ended_at = self._started, time.monotonic()
        if started.is_running():
            self.ending.set()
            started.stop(self.lost)
        times = (self._interrupted_at, started.killed_at, ended_at if started.cancelled else None)
        if started.had_children and any(times):
            after = _duration(max(0, min(filter(None, times)) - self._granted_at))
            with suppress(Error):  # The grant has ended.
                _call("POST", f"{self._url}/drain", after=after)

    @contextmanager
    def _waiting(self) -> Iterator[None]:
        """Sends the request. If the caller gives up, a grant that was on its way is released."""
        if _exiting:
            raise Lost("lost", "the process is exiting")
        self._pid = os.getpid()  # The parent of a forked worker may have created this object.
        self._granted.set_running_or_notify_cancel()
        if _socket_path():
            self._connection = _send("POST", self._path, **self._query)
            _grants.add(self)
            _start(self._hold, self._connection)
        else:
            _grants.add(self)
            self._accept(_local_grant(self._path, self._query) | {"resource": "local"})
        try:
            if _exiting:  # The exit handler may have missed this request.
                raise Lost("lost", "the process is exiting")
            yield
        except BaseException as error:
            cause = error
            self._withdraw()
            self._granted.add_done_callback(lambda _: self._release(cause))
            raise

    def _withdraw(self) -> None:
        if self._connection and not self._granted.done():
            with suppress(OSError):
                self._connection.shutdown(socket.SHUT_WR)

    def _hold(self, connection: socket.socket) -> None:
        try:
            with _response(connection) as stream:
                granted = json.loads(stream.readline())
                self._url = f"/v1/grants/{granted['id']}"
                self._max_silence = granted.get("maxSilence")
                if self._max_silence and self._path == "/v1/active":  # The work may hang at once.
                    self._report("heartbeat", progress="true", faulthandler=self._signs.offer())
                _start(self._beat)
                self._accept(granted)
                with suppress(OSError, HTTPException, ValueError):
                    for line in stream:
                        if (event := json.loads(line).get("event")) in ("finish", "stop"):
                            self._end(lost=event == "stop")
                        elif event == "inspect":
                            _start(self._answer)
                self._end(lost=True)
                self._released.wait()  # Baton kills a holder that closes before it releases.
        except Exception as error:
            with suppress(InvalidStateError):
                self._granted.set_exception(error)

    def _accept(self, granted: dict[str, Any]) -> None:
        self.epoch, self.slot = granted["epoch"], granted.get("slot")
        self.resource = granted.get("resource", "")  # Supervisors up to 0.6.0 send none.
        due = granted.get("due")
        self.due = None if due is None else datetime.fromtimestamp(due / 1000, timezone.utc)
        self.attempt = granted.get("attempt")
        self._granted_at = time.monotonic()
        self._granted.set_result(None)

    def _beat(self) -> None:
        interval = min(self._heartbeat / 4, _REPORT_INTERVAL if self._max_silence else 1e6)
        while not self._released.wait(interval):
            if self._loop_turns(self._heartbeat):
                progress = None if self._max_silence is None else self._signs.take()
                self._report("heartbeat", progress=progress)

    def _answer(self) -> None:
        """Tells Baton that the work is not silent after all, or else where it is."""
        count = self._signs.count
        turns = self._loop_turns(_REPORT_INTERVAL + 0.5)
        if (turns or self._signs.count != count) and (progress := self._signs.take()) != "false":
            self._report("heartbeat", progress=progress)
        else:
            self._report("stack", frames=self._signs.stack(loop_turns=turns))

    def _loop_turns(self, timeout: float) -> bool:
        if not (loop := self._loop):
            return True
        responded = threading.Event()
        with suppress(RuntimeError):  # The event loop may be closed.
            loop.call_soon_threadsafe(responded.set)
            return responded.wait(timeout)
        return False

    def _report(self, action: str, **query: object) -> None:
        with suppress(Error):
            _call("POST", f"{self._url}/{action}", **query)

    def _end(self, *, lost: bool) -> None:
        if interrupts := lost or self._path == "/v1/active":
            self._interrupted_at = self._interrupted_at or time.monotonic()
        if lost:
            self.lost.set()
        self.ending.set()
        if interrupts:
            with suppress(InvalidStateError):
                self._interrupted.set_result(None)

    def _release(self, error: BaseException | None) -> bool:
        """Returns whether the grant was still open. A forked child releases nothing."""
        failure = {"result": "failed", "message": _describe(error)}
        result = {"result": "succeeded"} if error is None else failure
        failed = self._reports_failure and isinstance(error, Exception) and not self._interrupted_at
        query = result if failed or self._path.startswith("/v1/jobs/") else {}
        try:
            if self._url and self._pid == os.getpid():
                _call("POST", f"{self._url}/release", **query)
            return True
        except Error:
            return False
        finally:
            _grants.discard(self)
            self._released.set()


class _Reusable(Grant):
    """Requests a new grant for each block, so that threads and tasks can share it like a lock.

    Its attributes are those of the caller's open block, or else of the latest one.
    """

    def __init__(self, path: str, wait: float | None, heartbeat: float, **query: object) -> None:
        self._new = functools.partial(Grant, path, wait, heartbeat, **query)
        self._latest = self._new()
        self._unused = [self._latest]
        self._open: dict[Grant, object] = {}

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_"):
            raise AttributeError(name)
        return getattr(self._of_caller(), name)

    def progress(self) -> None:
        self._of_caller().progress()

    def __enter__(self) -> Grant:
        return self._add(self._next().__enter__())

    def __exit__(self, kind: object, error: BaseException | None, trace: object) -> None:
        self._remove().__exit__(kind, error, trace)

    async def __aenter__(self) -> Grant:
        return self._add(await self._next().__aenter__())

    async def __aexit__(self, kind: Any, error: BaseException | None, trace: Any) -> None:
        await self._remove().__aexit__(kind, error, trace)

    def _next(self) -> Grant:
        with suppress(IndexError):
            return self._unused.pop()
        return self._new()

    def _add(self, grant: Grant) -> Grant:
        self._latest, self._open[grant] = grant, _caller()
        return grant

    def _remove(self) -> Grant:
        grant = self._of_caller()
        del self._open[grant]
        return grant

    def _of_caller(self) -> Grant:
        """A framework may end a block on another thread than it began it."""
        caller, blocks = _caller(), self._open.copy()
        own = [grant for grant, owner in blocks.items() if owner == caller]
        return (own or list(blocks) or [self._latest])[-1]


def _caller() -> object:
    with suppress(RuntimeError):  # This thread runs no event loop.
        return asyncio.current_task()
    return threading.get_ident()


class _Signs:
    """The signs of progress of one block, and the place where it runs.

    An `async with` block is judged by its checks once its own task has made one. Until then, only
    a blocked event loop is noticed, because an `await` that never returns may be an idle server.
    """

    def __init__(self) -> None:
        self.count = self._reported = self._thread = 0
        self.explicit = self._polls = False
        self.timeouts: list[float | None] = []  # Of the threads that wait for the grant's end.
        self._task: asyncio.Task[Any] | None = None
        self._greenlet: Any = None

    def bind(self, task: asyncio.Task[Any] | None) -> None:
        self._task, self._thread = task, threading.get_ident()
        if greenlet := sys.modules.get("greenlet"):
            self._greenlet = greenlet.getcurrent()

    def note_check(self) -> None:
        self.count += 1
        if self._task and not self._polls and _caller() is self._task:
            self._polls = True

    def take(self) -> str:
        """Returns the `progress` of a heartbeat. The block's event loop, if any, has turned."""
        count, timeouts = self.count, self.timeouts.copy()
        fresh, self._reported = count != self._reported, count
        if self._task and not (self._polls or self.explicit):
            return "unknown"
        if fresh or any(timeouts):
            return "true"
        return "unknown" if timeouts and not self.explicit else "false"

    def stack(self, *, loop_turns: bool) -> str:
        """Returns the innermost frame, and then the program's own."""
        frames: list[FrameType] = []
        if self._task and loop_turns:
            awaited: Any = self._task.get_coro()
            while suspended := getattr(awaited, "cr_frame", None):
                frames.insert(0, suspended)
                awaited = awaited.cr_await
        elif top := getattr(self._greenlet, "gr_frame", None) or sys._current_frames().get(
            self._thread
        ):
            frames = [frame for frame, _ in traceback.walk_stack(top)]
        library = (os.path.dirname(traceback.__file__) + os.sep, "<frozen", __file__)
        callers = [(frame, frame.f_code.co_filename) for frame in frames[1:]]
        installed = [frame for frame, file in callers if "-packages/" in file and file != __file__]
        own = [f for f, file in callers if not file.startswith(library) and f not in installed]
        return ", ".join(
            f"{each.f_code.co_name} ({os.path.basename(each.f_code.co_filename)}:{each.f_lineno})"
            for each in frames[:1] + (own or installed)
        )[:800]

    def offer(self) -> str | None:
        """Returns how Baton gets the stack while no Python code can run, as during a regex."""
        with suppress(AttributeError, ImportError, OSError, RuntimeError, ValueError):
            if signal.getsignal(_DUMP_SIGNAL) == signal.SIG_DFL:
                return f"{_DUMP_SIGNAL}:{_dump_file(os.getpid())}:{self._thread:x}"
        return None


@functools.cache
def _dump_file(pid: int) -> int:
    """Registers faulthandler once per process, so that a forked child has its own file."""
    if hasattr(os, "memfd_create"):
        descriptor = os.memfd_create("baton-stacks")
    else:  # Portable builds of Python, such as conda's, lack the function.
        import ctypes

        descriptor = ctypes.CDLL(None).memfd_create(b"baton-stacks", 1)  # MFD_CLOEXEC
    faulthandler.register(_DUMP_SIGNAL, descriptor)
    return descriptor


class _CheckedEvent(threading.Event):
    """An event of a grant, whose checks are signs of progress."""

    def __init__(self, signs: _Signs) -> None:
        super().__init__()
        self._signs = signs

    def is_set(self) -> bool:
        self._signs.note_check()
        return super().is_set()

    def wait(self, timeout: float | None = None) -> bool:
        self._signs.timeouts.append(timeout)
        try:
            return super().wait(timeout)
        finally:
            self._signs.note_check()
            self._signs.timeouts.remove(timeout)


class _CancelScope:
    """Cancels one block of the current task. `asyncio.timeout` would need Python 3.11."""

    def __init__(self) -> None:
        self.cancelled = False
        self._task = asyncio.current_task()
        if sys.version_info >= (3, 11) and self._task:
            self._earlier_requests = self._task.cancelling()

    def cancel(self, _: object) -> None:
        if self._task:
            self.cancelled = self._task.cancel()

    def close(self, error: BaseException | None) -> bool:
        """Returns whether the error is this scope's cancellation, and nobody else's."""
        task, self._task = self._task, None
        own = self.cancelled
        if sys.version_info >= (3, 11) and own and task:
            own = task.uncancel() <= self._earlier_requests
        return own and isinstance(error, asyncio.CancelledError)


class _Started:
    """The executor calls and subprocesses that one block, or a task that it created, has started.

    Plain threads and tasks are left out, because libraries start theirs on first use.
    """

    def __init__(self) -> None:
        self.open = True
        self.cancelled = self.had_children = False
        self.killed_at: float | None = None
        self.cancelled_calls: WeakSet[Future[Any]] = WeakSet()
        self._calls: set[Future[Any]] = set()
        self._children: dict[int, Any] = {}

    def begin(self) -> None:
        if _socket_path():
            _observe_starts()
            _open_blocks.set((*(each for each in _open_blocks.get() if each.open), self))

    def end(self, *, cancelled: bool) -> None:
        self.open, self.cancelled = False, cancelled
        _open_blocks.set(tuple(each for each in _open_blocks.get() if each.open))

    def add_call(self, call: Future[Any]) -> None:
        self._calls.add(call)
        call.add_done_callback(self._calls.discard)

    def add_child(self, child: Any) -> None:
        self._forget_exited()
        self._children[child.pid], self.had_children = child, True

    def note_kill(self) -> None:
        """A timeout kills a script but not its children, even if the block then carries on."""
        self.killed_at = self.killed_at or time.monotonic()

    def is_running(self) -> bool:
        return self._has_calls() or bool(self._left_children())

    def stop(self, lost: threading.Event) -> None:
        """Lets the calls finish first, because they may still need their subprocesses."""
        terminated: set[int] = set()
        while self.is_running():
            for pid in self._left_children():
                if lost.is_set() or not (pid in terminated or self._has_calls()):
                    terminated.add(pid)
                    with suppress(OSError):
                        os.kill(pid, signal.SIGKILL if lost.is_set() else signal.SIGTERM)
            time.sleep(0.02)

    def _has_calls(self) -> bool:
        return any(self.cancelled or call in self.cancelled_calls for call in self._calls.copy())

    def _left_children(self) -> list[int]:
        self._forget_exited()
        return list(self._children) if self.cancelled else []

    def _forget_exited(self) -> None:
        """Needs no event loop, and leaves the exit status to the program."""
        for pid, child in self._children.copy().items():
            with suppress(ChildProcessError):
                flags = os.WEXITED | os.WNOHANG | os.WNOWAIT
                if child.returncode is None and not os.waitid(os.P_PID, pid, flags):
                    continue
            self._children.pop(pid, None)


@functools.cache
def _observe_starts() -> None:
    """Wraps public methods, without changing what they do, because Python has no such hooks."""

    def after(owner: type, name: str, note: Callable[[_Started, Any, Any], None]) -> None:
        method = getattr(owner, name)

        @functools.wraps(method)
        def wrapper(self: Any, /, *arguments: Any, **keywords: Any) -> Any:
            result = method(self, *arguments, **keywords)
            for block in _open_blocks.get():
                note(block, self, result)
            return result

        setattr(owner, name, wrapper)

    after(Future, "cancel", lambda block, call, _: block.cancelled_calls.add(call))
    for executor in (ThreadPoolExecutor, ProcessPoolExecutor):
        after(executor, "submit", lambda block, _, call: block.add_call(call))
    for process in (subprocess.Popen, asyncio.subprocess.Process):  # uvloop does without Popen.
        after(process, "__init__", lambda block, child, _: block.add_child(child))
        for name in ("kill", "terminate"):
            after(process, name, lambda block, *_: block.note_kill())


def active(
    *,
    slot: int | None = None,
    shared: bool = False,
    wait: float | None = None,
    heartbeat: float = HEARTBEAT,
) -> Grant:
    """Holds the active role, or one slot. Only one caller in the member gets it, unless shared."""
    return _Reusable("/v1/active", wait, heartbeat, slot=slot, shared="true" if shared else None)


def lock(name: str, *, wait: float | None = None, heartbeat: float = HEARTBEAT) -> Grant:
    """Holds a lock of the group. Raises Refused once `wait` has passed.

    Like a `threading.Lock`, the result can be used many times, and is not reentrant.
    """
    return _Reusable(f"/v1/locks/{quote(name, safe='')}", wait, heartbeat)


def once(
    name: str,
    *,
    every: float | None = None,
    due: datetime | None = None,
    wait: float | None = None,
    heartbeat: float = HEARTBEAT,
) -> Grant:
    """Claims `due`, or the current period of `every`. Raises Refused if another caller has.

    The run succeeds only if the block ends without an exception, and before `lost` is set.
    """
    millis = None if due is None else round(due.timestamp() * 1000)
    path = f"/v1/jobs/{quote(name, safe='')}"
    return _Reusable(path, wait, heartbeat, every=_duration(every), due=millis)


def while_active(
    work: Callable[[Grant], object], *, slot: int | None = None, heartbeat: float = HEARTBEAT
) -> None:
    """Calls `work` on a background thread whenever this process gets the active role.

    It returns immediately, and the thread does not keep the process running.
    `work` must return once `grant.ending` is set, which also happens when the process exits.
    If it raises an exception, it is called again, and the group fails over if that keeps happening.
    """
    global _while_active_called_at

    def run() -> None:
        global _work_began
        while not _exiting:
            with _attempt(slot, heartbeat) as grant, grant:
                _work_began = True
                work(grant)
            time.sleep(1)

    _socket_path()
    _while_active_called_at = time.monotonic()
    _start(run)


async def async_while_active(
    work: Callable[[Grant], Awaitable[object]],
    *,
    slot: int | None = None,
    heartbeat: float = HEARTBEAT,
) -> None:
    """Like `while_active`, but runs until it is cancelled. `work` is cancelled when it must end."""

    async def attempt() -> None:
        with _attempt(slot, heartbeat) as grant:
            async with grant:
                await work(grant)

    _socket_path()
    while not _exiting:
        # Before Python 3.11, only gather() remembers a cancellation that coincides with Baton's.
        await asyncio.gather(attempt())
        await asyncio.sleep(1)


@contextmanager
def _attempt(slot: int | None, heartbeat: float) -> Iterator[Grant]:
    """Yields a request for the role, whose failure is reported and logged instead of raised."""
    grant = Grant("/v1/active", None, heartbeat, slot=slot)
    grant._reports_failure = True
    try:
        with suppress(Lost):
            yield grant
    except Exception as error:
        if _exiting:
            return
        unavailable = isinstance(error, Error) and error.code == "unavailable"
        if unavailable and not hasattr(grant, "epoch"):  # For example during a shutdown.
            logging.getLogger(__name__).warning("Cannot request the active role: %s", error)
        else:
            logging.getLogger(__name__).exception("Active work failed; retrying")


def watch() -> Generator[dict[str, Any], None, None]:
    """Yields the member's role and the group's members: now, and after each change."""
    if not _socket_path():
        status = {"group": "local", "member": "local", "role": "active", "connected": True}
        yield status | {"slots": [{"slot": 0, "epoch": 1}], "members": []}
        threading.Event().wait()
    with _response(_send("GET", "/v1/watch")) as stream:
        yield from map(json.loads, stream)


def set_ready(ready: bool, reason: str | None = None) -> None:
    """Reports whether this member can be active."""
    if _socket_path():
        _call("PUT", "/v1/readiness", ready=str(ready).lower(), reason=reason)


class Token(NamedTuple):
    """What `fence` needs of a grant."""

    resource: str
    epoch: int


def from_environment() -> Token:
    """Returns the grant under which `baton run`, `baton lock` or `baton once` started a command."""
    resource, epoch = os.environ.get("BATON_RESOURCE"), os.environ.get("BATON_EPOCH")
    if resource and epoch:
        return Token(resource, int(epoch))
    if not os.environ.get("BATON_SOCKET") and os.environ.get("BATON_LOCAL") == "1":
        return Token("local", 1)
    raise Error("no-grant", _NO_GRANT)


@contextmanager
def fence(connection: Any, grant: Grant | Token) -> Iterator[None]:
    """Runs the block in a PostgreSQL transaction that commits only before any later grant's.

        with baton.fence(connection, grant):
            connection.execute("UPDATE ...")

    The connection is one of psycopg 2 or 3, SQLAlchemy or Django, without an open transaction.
    Only its statements are fenced. The end of the block commits, and an exception rolls back.

    Raises Fenced if the grant is superseded, and Error("rolled-back") if the block has ignored a
    failed statement or has ended the transaction. A transaction of an earlier grant gets 250 ms
    to finish. Its session is then terminated, which its holder sees as the driver's error.
    """
    steps = _fence_steps(grant)
    with _driver_connection(connection) as driver, _Transaction(driver) as transaction:
        _enter_fence(transaction, steps, f"epoch {grant.epoch} of {grant.resource}")
        yield
        if getattr(connection, "needs_rollback", False):  # Django has noted a failure.
            raise Error("rolled-back", _ROLLED_BACK)
        try:
            transaction.run("CLOSE baton_fence")
        except Exception as error:
            if _sqlstate(error) in ("25P02", "34000"):
                raise Error("rolled-back", _ROLLED_BACK) from error
            raise
        driver.commit()


@contextmanager
def _driver_connection(connection: Any) -> Iterator[Any]:
    """Unwraps a framework's connection, and tells the framework that a transaction is open."""
    if hasattr(connection, "in_atomic_block"):
        if connection.in_atomic_block:
            raise Error("in-transaction", _IN_TRANSACTION)
        with importlib.import_module("django.db.transaction").atomic(connection.alias):
            yield connection.connection
    elif hasattr(connection, "exec_driver_sql"):
        if connection.in_transaction():
            raise Error("in-transaction", _IN_TRANSACTION)
        try:
            with connection.begin():
                yield connection.connection.dbapi_connection
        finally:
            connection.rollback()  # SQLAlchemy demands this after the work's failed commit.
    else:
        yield getattr(connection, "dbapi_connection", connection)


class _Transaction:
    """Controls a connection of psycopg 2 or 3, and restores its settings afterwards.

    Meanwhile the driver begins each transaction as read-only, and only `restart` overrides that.
    So work that has rolled back cannot write without the fence. The session has no such setting,
    because a pooler would pass it on to other clients.
    """

    def __init__(self, driver: Any) -> None:
        self._driver, self._psycopg2 = driver, hasattr(driver, "readonly")
        known = hasattr(getattr(driver, "info", None), "transaction_status")
        if not known or inspect.iscoroutinefunction(driver.commit):
            kinds = "a synchronous connection of psycopg 2 or 3, SQLAlchemy or Django"
            raise TypeError(f"baton.fence needs {kinds}, and not {type(driver).__name__}")
        if driver.info.transaction_status in (1, 2, 3):
            raise Error("in-transaction", _IN_TRANSACTION)
        read_only = "readonly" if self._psycopg2 else "read_only"
        self._writable = not getattr(driver, read_only)
        self._settings: dict[str, object] = {"autocommit": False, read_only: True}
        if self._psycopg2:
            self._plain_cursor = importlib.import_module("psycopg2.extensions").cursor
            cursor = driver.cursor_factory or self._plain_cursor
            self._settings["cursor_factory"] = _attentive(cursor)
        self._before = {name: getattr(driver, name) for name in reversed(self._settings)}

    def __enter__(self) -> _Transaction:
        for name, value in self._settings.items():
            setattr(self._driver, name, value)
        return self

    def __exit__(self, kind: object, error: object, trace: object) -> None:
        with suppress(self._driver.Error):  # The connection is broken.
            self._driver.rollback()
            for name, value in self._before.items():
                setattr(self._driver, name, value)

    def restart(self) -> None:
        self._driver.rollback()
        if self._writable:
            self.run("SET TRANSACTION READ WRITE")

    def run(self, sql: str, *, query: bool = False) -> str:
        if self._psycopg2:
            cursor, options = self._driver.cursor(cursor_factory=self._plain_cursor), {}
        else:
            cursor, options = self._driver.cursor(row_factory=lambda _: tuple), {"prepare": False}
        with cursor:
            cursor.execute(sql, **options)
            return str(cursor.fetchone()[0]) if query else ""


@functools.lru_cache
def _attentive(cursor: Any) -> Any:
    """Extends a cursor class of psycopg 2, which would autocommit after an SQL ROLLBACK."""

    def checked(name: str) -> Callable[..., Any]:
        def method(self: Any, /, *arguments: Any, **keywords: Any) -> Any:
            if self.connection.info.transaction_status == 0:
                self.connection.rollback()
            return getattr(cursor, name)(self, *arguments, **keywords)

        return method

    if not isinstance(cursor, type):
        return cursor
    names = ("execute", "executemany", "callproc", "copy_from", "copy_expert")
    return type(cursor.__name__, (cursor,), {name: checked(name) for name in names})


def _fence_steps(grant: Grant | Token) -> dict[str, str]:
    """Values are written in hexadecimal, because several statements cannot share parameters."""
    if not grant.resource:
        raise Error("no-grant", _NO_GRANT)
    resource, member = (
        f"convert_from(decode('{text.encode().hex()}', 'hex'), 'UTF8')"
        for text in (grant.resource, os.environ.get("BATON_MEMBER") or "local")
    )
    token = f"{resource}, {grant.epoch:d}::bigint, {member}"
    steps = {step.split()[1]: _COMMENT.sub("", step) for step in _FENCE_SQL.split("\n\n")}
    return {
        name: sql.replace(":keys", steps["keys"]).replace(":token", token)
        for name, sql in steps.items()
    }


def _enter_fence(transaction: _Transaction, steps: dict[str, str], subject: str) -> None:
    """Returns once the connection's transaction is fenced."""
    deadline = time.monotonic() + _FENCE_TIMEOUT
    step, obstacle = "lock", "is blocked by a lock on the table baton_fence"
    while step != "work":
        if step not in steps:
            raise (Fenced if step == "fenced" else Error)(step, f"{subject} {obstacle}")
        if step in ("claim", "wait", "create") and time.monotonic() > deadline:
            raise Error("blocked", f"timed out at the fence: {subject} {obstacle}")
        if step not in ("check", "guard"):
            transaction.restart()
        try:
            result = transaction.run(steps[step], query=step not in _NEXT_STEP) or _NEXT_STEP[step]
        except Exception as error:
            state = _sqlstate(error)
            if not (result := _AFTER_ERROR.get(f"{step} {state}") or _AFTER_ERROR.get(state, "")):
                if step != "trigger":
                    raise
                result = "lock"
        step, _, details = result.partition(" ")
        obstacle = details or obstacle


def _sqlstate(error: Exception) -> str:
    return getattr(error, "sqlstate", None) or getattr(error, "pgcode", None) or ""


def _describe(error: BaseException | None) -> str:
    """Returns "CLASS at FRAMES: MESSAGE". The cluster stores only the part before the message."""
    frames = [
        re.sub(r"(?a)[^\w.<>-]", "_", os.path.basename(frame.f_code.co_filename)) + f":{line}"
        for frame, line in traceback.walk_tb(error.__traceback__ if error is not None else None)
        if frame.f_code.co_filename != __file__
    ]
    place = " at " + " < ".join(reversed(frames[-3:])) if frames else ""
    return f"{type(error).__name__}{place}: {error!r:.200}"


def _socket_path() -> str:
    """Returns an empty string in local mode."""
    path = os.environ.get("BATON_SOCKET", "")
    if not path and os.environ.get("BATON_LOCAL") != "1":
        hint = "start the program with `baton run --api`, or set BATON_LOCAL=1 for development"
        raise Error("no-socket", f"BATON_SOCKET is not set; {hint}")
    return path


def _local_grant(path: str, query: dict[str, Any]) -> dict[str, Any]:
    if path.startswith("/v1/jobs/"):
        now, period = time.time_ns() // 10**6, int((query["every"] or "1ms").removesuffix("ms"))
        return {"epoch": 1, "attempt": 1, "due": query["due"] or now - now % period}
    return {"epoch": 1, "slot": (query["slot"] or 0) if path == "/v1/active" else None}


def _duration(seconds: float | None) -> str | None:
    return None if seconds is None else f"{round(seconds * 1000)}ms"


def _start(target: Callable[..., None], *arguments: object) -> None:
    threading.Thread(target=target, args=arguments, name="baton", daemon=True).start()


def _call(method: str, path: str, **query: object) -> None:
    with _response(_send(method, path, **query)):
        pass


def _send(method: str, path: str, **query: object) -> socket.socket:
    given = urlencode({k: v for k, v in query.items() if v is not None}, quote_via=quote)
    target = f"{path}?{given}" if given else path
    connection = socket.socket(socket.AF_UNIX)
    _sockets.add(connection)
    try:
        connection.settimeout(None)  # Overrides socket.setdefaulttimeout().
        connection.connect(_socket_path())
        connection.sendall(f"{method} {target} HTTP/1.1\r\nHost: baton\r\n\r\n".encode())
    except OSError as error:
        _sockets.discard(connection)
        connection.close()
        raise Error("unavailable", f"{_socket_path()}: {error}") from error
    return connection


@contextmanager
def _response(connection: socket.socket) -> Iterator[HTTPResponse]:
    try:
        with connection, HTTPResponse(connection) as response:
            response.begin()
            if response.status >= 300:
                body = json.load(response)
                raise (Refused if response.status == 409 else Error)(body["error"], body["message"])
            yield response
    except (OSError, HTTPException) as error:
        raise Error("unavailable", f"{_socket_path()}: {error!r}") from error
    finally:
        _sockets.discard(connection)


@atexit.register
def _finish_at_exit() -> None:
    """Lets daemon threads finish and release, for example when gunicorn replaces a worker."""
    global _exiting
    _exiting = True
    called_at = _while_active_called_at
    if called_at is not None and not _work_began and time.monotonic() - called_at < 1:
        logging.getLogger(__name__).warning(
            "The program ended right after baton.while_active(), which only starts a thread; "
            "keep the main thread running, for example with signal.pause()"
        )
    deadline, grants = time.monotonic() + _EXIT_TIMEOUT, list(_grants)
    for grant in grants:
        grant._withdraw()
        grant._end(lost=False)
    for grant in grants:
        grant._released.wait(deadline - time.monotonic())


def _forget_after_fork() -> None:
    """A child holds none of its parent's grants, and must not keep their connections open."""
    global _while_active_called_at
    _while_active_called_at = None
    while _sockets:
        with suppress(OSError):
            os.close(_sockets.pop().detach())
    while _grants:
        # Another thread may have held the lock of an event during the fork.
        grant = _grants.pop()
        grant.ending = grant.lost = grant._released = threading.Event()
        grant.lost.set()


if hasattr(os, "register_at_fork"):  # Local mode also works on Windows.
    os.register_at_fork(after_in_child=_forget_after_fork)


_FENCE_TIMEOUT = 10.0
_COMMENT = re.compile("--.*")
_NO_GRANT = (
    "the fence needs a grant of the local API, or BATON_RESOURCE and BATON_EPOCH; "
    "start the program with a Baton release after 0.6.0"
)
_IN_TRANSACTION = "the fence begins its own transaction; commit or roll back the open one first"
_ROLLED_BACK = (
    "the fenced transaction was rolled back, because its work ignored a failed statement "
    "or ended the transaction; use a savepoint to continue after an error"
)

# The successors of the steps that are not queries.
_NEXT_STEP = {
    "guard": "work",
    "claim": "lock",
    "wait": "lock",
    "create": "trigger",
    "trigger": "lock",
}

# The next step after an error, by step and SQLSTATE, or by SQLSTATE alone.
_AFTER_ERROR = {
    "40001": "lock",  # A claim is newer than the snapshot.
    "lock 42P01": "create",
    "claim 55P03": "evict",  # The lock timeout has passed.
    "claim 40P01": "evict",  # A deadlock.
    "wait 55P03": "evict",
    "wait 40P01": "evict",
    "create 23505": "lock",  # Another session creates the table too.
    "create 42710": "lock",
    "create 42P07": "lock",
    "create 55P03": "lock",
    "create 42501": "no-table needs the table baton_fence, which this user may not create; "
    "have an administrator create it",
    "evict 42501": "lock is blocked by a session that this user may not terminate; "
    "let all members use the same database user, or GRANT pg_signal_backend to each",
}

# The steps that begin a fenced transaction. This text is the same in the Python, Node and Go
# clients. A query returns the name of the next step or of an error, and then any details.
_FENCE_SQL = """
-- keys
-- The caller's token, and the keys of the advisory locks that the Java library defines.
(SELECT *, hashtextextended('baton_fence:' || resource, 0) AS legacy,
   hashtextextended('baton_fence:' || resource, 'baton_fence'::regclass::oid::bigint) AS fence
 FROM (VALUES (:token)) token (resource, epoch, holder)) k

-- lock
-- Never waits. The first two locks publish the epoch in pg_locks.
SELECT CASE
  WHEN f.epoch > k.epoch THEN 'fenced was superseded by epoch ' || f.epoch
  WHEN f.epoch = k.epoch AND f.holder <> k.holder THEN 'fenced belongs to member ' || f.holder
  WHEN 'on' IN (current_setting('transaction_read_only'),
    current_setting('default_transaction_read_only')) THEN 'read-only needs a writable connection'
  WHEN f.epoch IS DISTINCT FROM k.epoch THEN 'claim'
  WHEN NOT pg_try_advisory_xact_lock_shared((fence >> 32)::int, (k.epoch >> 32)::int) THEN 'wait'
  WHEN NOT pg_try_advisory_xact_lock_shared(fence::bit(32)::int, k.epoch::bit(32)::int) THEN 'wait'
  WHEN NOT pg_try_advisory_xact_lock_shared(fence) THEN 'wait'
  WHEN NOT pg_try_advisory_xact_lock_shared(legacy) THEN 'wait'
  ELSE 'check' END
FROM :keys LEFT JOIN baton_fence f USING (resource)

-- check
-- Reads the row again, now under the locks. The row itself is locked only if the snapshot may be
-- older than the locks, or if no trigger makes a claim in plain SQL wait for them.
SELECT CASE
  WHEN CASE WHEN current_setting('transaction_isolation') LIKE 'read %' AND EXISTS (
      SELECT FROM pg_trigger WHERE tgrelid = 'baton_fence'::regclass AND tgenabled IN ('O', 'A')
        AND tgname = 'baton_fence_claim' AND pg_relation_filenode(tgrelid) IS NOT NULL)
    THEN EXISTS (SELECT FROM baton_fence WHERE (resource, epoch, holder) = (:token))
    ELSE EXISTS (SELECT FROM baton_fence WHERE (resource, epoch, holder) = (:token)
      FOR SHARE SKIP LOCKED) END
  THEN 'guard' ELSE 'wait' END

-- guard
-- A COMMIT evaluates this cursor, and so fails, unless the fence has closed the cursor. Closing it
-- fails in turn if the transaction has been aborted or replaced.
DECLARE baton_fence CURSOR WITH HOLD FOR
  SELECT current_setting('Baton: the work must not commit a fenced transaction')

-- claim
-- The lock timeout is the grace period of earlier epochs. The statements commit in the same
-- message, so that a client cannot freeze while it holds the exclusive lock.
SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
SET LOCAL lock_timeout = '250ms';
SELECT pg_advisory_xact_lock_shared((fence >> 32)::int, (epoch >> 32)::int),
  pg_advisory_xact_lock_shared(fence::bit(32)::int, epoch::bit(32)::int) FROM :keys;
SELECT pg_advisory_xact_lock(fence) FROM :keys;
INSERT INTO baton_fence AS f (resource, epoch, holder) VALUES (:token) ON CONFLICT (resource)
  DO UPDATE SET epoch = excluded.epoch, holder = excluded.holder WHERE f.epoch < excluded.epoch;
COMMIT;
BEGIN

-- wait
-- Waits for another session's claim.
SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
SET LOCAL lock_timeout = '250ms';
SELECT pg_advisory_xact_lock_shared((fence >> 32)::int, (epoch >> 32)::int),
  pg_advisory_xact_lock_shared(fence::bit(32)::int, epoch::bit(32)::int) FROM :keys;
SELECT pg_advisory_xact_lock_shared(fence), pg_advisory_xact_lock_shared(legacy) FROM :keys;
SELECT FROM baton_fence f JOIN :keys USING (resource) FOR SHARE OF f;
ROLLBACK;
BEGIN

-- evict
-- Terminates the transactions that provably work under an earlier epoch. They have published it,
-- or have locked the row as plain SQL does. The row's xmax is a transaction id or a multixact id,
-- and proves nothing if both readings match a session.
WITH k AS (SELECT * FROM :keys),
fence_row AS (
  SELECT f.epoch, f.xmax AS locker,
    CASE WHEN mxid_age(f.xmax) BETWEEN 1 AND mxid_age(c.relminmxid)
      THEN ARRAY(SELECT m.xid FROM pg_get_multixact_members(f.xmax) m) END AS lockers
  FROM baton_fence f JOIN k USING (resource) JOIN pg_class c ON c.oid = f.tableoid),
locks AS (
  SELECT *, granted AND mode = 'ExclusiveLock' AS owned,
    CASE WHEN locktype = 'advisory' AND objsubid = 1
      THEN (classid::bigint << 32) | objid::bigint END AS key,
    CASE WHEN locktype = 'advisory' AND objsubid = 2 THEN classid::bigint END AS half_key
  FROM pg_locks
  WHERE pid <> pg_backend_pid() AND (database IS NULL
    OR database = (SELECT oid FROM pg_database WHERE datname = current_database()))),
sessions AS (
  SELECT pid, virtualtransaction, max(r.epoch) AS row_epoch,
    bool_or(key = fence) AS fence_key, bool_or(key = legacy AND owned) AS plain_claim,
    max(objid::bigint) FILTER (WHERE half_key = (fence >> 32) & 4294967295) << 32
      | max(objid::bigint) FILTER (WHERE half_key = fence & 4294967295) AS published,
    bool_or(relation = 'baton_fence'::regclass AND mode = 'RowShareLock') AS locks_rows,
    bool_or(relation = 'baton_fence'::regclass AND mode = 'RowExclusiveLock') AS writes_rows,
    bool_or(owned AND transactionid = r.locker) AS is_locker,
    bool_or(owned AND transactionid = ANY (r.lockers)) AS among_lockers
  FROM locks CROSS JOIN k LEFT JOIN fence_row r ON true
  GROUP BY pid, virtualtransaction),
blockers AS (
  SELECT pid, virtualtransaction, CASE
    WHEN fence_key AND published IS NOT NULL THEN published
    WHEN bool_or(is_locker AND NOT among_lockers) OVER () AND bool_or(among_lockers) OVER ()
      THEN NULL
    WHEN (is_locker OR among_lockers) AND CASE WHEN writes_rows THEN plain_claim ELSE locks_rows END
      THEN row_epoch END AS epoch
  FROM sessions
  WHERE fence_key OR plain_claim OR (locks_rows OR writes_rows) AND (is_locker OR among_lockers))
SELECT coalesce(
  (SELECT 'fenced was superseded by epoch ' || max(b.epoch) FROM blockers b, k
    WHERE b.epoch > k.epoch),
  (SELECT 'lock is blocked by ' || string_agg('session ' || b.pid || CASE
      WHEN b.epoch IS NULL OR b.epoch = k.epoch THEN ', which is not of an earlier epoch'
      WHEN (SELECT pg_terminate_backend(l.pid) FROM pg_locks l WHERE l.pid = b.pid
        AND l.virtualxid = b.virtualtransaction AND l.mode = 'ExclusiveLock' AND l.granted)
      THEN ', which was terminated' ELSE '' END, '; ')
    FROM blockers b, k),
  'lock')

-- create
SET LOCAL lock_timeout = '250ms';
CREATE TABLE IF NOT EXISTS baton_fence (
  resource VARCHAR(255) PRIMARY KEY,
  epoch BIGINT NOT NULL,
  holder VARCHAR(255) NOT NULL
);
COMMIT;
BEGIN

-- trigger
-- The fence is safe without the trigger, so this step may fail.
SET LOCAL lock_timeout = '250ms';
CREATE OR REPLACE FUNCTION baton_fence_claim() RETURNS trigger LANGUAGE plpgsql AS '
BEGIN
  PERFORM pg_advisory_xact_lock(
    hashtextextended(''baton_fence:'' || OLD.resource, TG_RELID::bigint));
  RETURN NEW;
END';
CREATE TRIGGER baton_fence_claim BEFORE UPDATE ON baton_fence
  FOR EACH ROW WHEN (NEW.epoch > OLD.epoch) EXECUTE FUNCTION baton_fence_claim();
COMMIT;
BEGIN
"""
