"""Client of the local API of `baton run --api`, for Python 3.11 and later.

    with baton.lock("schema") as grant:  # or: async with
        migrate(grant.epoch)

Copy this file into your project. Durations are in seconds. With BATON_LOCAL=1 and no
BATON_SOCKET, every request is granted immediately, which is for development only.
"""

import asyncio
import atexit
import json
import logging
import os
import socket
import threading
import time
from collections.abc import Awaitable, Callable, Generator, Iterator
from concurrent.futures import Future, InvalidStateError
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from http.client import HTTPException, HTTPResponse
from typing import Any, Self
from urllib.parse import quote, urlencode

HEARTBEAT = 10.0
"""Baton kills a holder whose heartbeat thread, or whose event loop, cannot run for this long."""

_EXIT_TIMEOUT = 10.0
_sockets: set[socket.socket] = set()
_grants: set["Grant"] = set()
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


class Grant:
    """The active role, a lock or a job run, held for one `with` or `async with` block.

    The event `ending` asks the block to finish, and `lost` to stop immediately. Baton kills a
    holder that stops too late. An `async with` block is also cancelled, and raises Lost: for the
    role at `ending`, otherwise at `lost`. The block must wait for the subprocesses that it starts.
    """

    epoch: int
    slot: int | None
    due: datetime | None
    attempt: int | None

    def __init__(self, path: str, wait: float | None, heartbeat: float, **query: object) -> None:
        self.ending, self.lost = threading.Event(), threading.Event()
        self._path, self._heartbeat, self._pid, self._url = path, heartbeat, os.getpid(), ""
        self._query = {**query, "wait": _duration(wait), "heartbeat": _duration(heartbeat)}
        self._connection: socket.socket | None = None
        self._granted: Future[None] = Future()
        self._interrupted: Future[None] = Future()
        self._released = threading.Event()
        self._loop: asyncio.AbstractEventLoop | None = None
        self._reports_failure = False

    def __enter__(self) -> Self:
        with self._waiting():
            self._granted.result()
        return self

    def __exit__(self, kind: object, error: BaseException | None, trace: object) -> None:
        lost = Lost("lost", f"{self._path} ended before its work did")
        # A block that was told to stop may have left its work incomplete.
        failure = lost if error is None and self.lost.is_set() else error
        if (not self._release(failure) or failure is lost) and error is None:
            raise lost

    async def __aenter__(self) -> Self:
        with self._waiting():
            await asyncio.wrap_future(self._granted)
        self._loop = loop = asyncio.get_running_loop()
        self._scope = await asyncio.timeout(None).__aenter__()

        def cancel(_: object) -> None:
            with suppress(RuntimeError):  # The block has ended.
                self._scope.reschedule(loop.time())

        asyncio.wrap_future(self._interrupted).add_done_callback(cancel)
        return self

    async def __aexit__(self, kind: Any, error: BaseException | None, trace: Any) -> None:
        try:
            await self._scope.__aexit__(kind, error, trace)
        except TimeoutError:
            raise Lost("lost", f"{self._path} has ended") from None
        finally:
            # Unlike a task, this future is not cancelled when the event loop shuts down.
            loop = asyncio.get_running_loop()
            await asyncio.shield(loop.run_in_executor(None, self.__exit__, kind, error, trace))

    @contextmanager
    def _waiting(self) -> Iterator[None]:
        """Sends the request. If the caller gives up, a grant that was on its way is released."""
        if _exiting:
            raise Lost("lost", "the process is exiting")
        self._granted.set_running_or_notify_cancel()
        if _socket_path():
            self._connection = _send("POST", self._path, **self._query)
            _grants.add(self)
            _start(self._hold, self._connection)
        else:
            _grants.add(self)
            self._accept(_local_grant(self._path, self._query))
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
                _start(self._beat)
                self._accept(granted)
                with suppress(OSError, HTTPException, ValueError):
                    for line in stream:
                        if (event := json.loads(line).get("event")) in ("finish", "stop"):
                            self._end(lost=event == "stop")
                self._end(lost=True)
                self._released.wait()  # Baton kills a holder that closes before it releases.
        except Exception as error:
            with suppress(InvalidStateError):
                self._granted.set_exception(error)

    def _accept(self, granted: dict[str, Any]) -> None:
        self.epoch, self.slot = granted["epoch"], granted.get("slot")
        self.due = datetime.fromtimestamp(granted["due"] / 1000, UTC) if "due" in granted else None
        self.attempt = granted.get("attempt")
        self._granted.set_result(None)

    def _beat(self) -> None:
        while not self._released.wait(self._heartbeat / 4):
            with suppress(Error, RuntimeError):  # The event loop may be closed.
                responded = threading.Event()
                if self._loop:
                    self._loop.call_soon_threadsafe(responded.set)
                if not self._loop or responded.wait(self._heartbeat):
                    _call("POST", f"{self._url}/heartbeat")

    def _end(self, *, lost: bool) -> None:
        if lost:
            self.lost.set()
        self.ending.set()
        if lost or self._path == "/v1/active":
            with suppress(InvalidStateError):
                self._interrupted.set_result(None)

    def _release(self, error: BaseException | None) -> bool:
        """Returns whether the grant was still open. A forked child releases nothing."""
        failure = {"result": "failed", "message": repr(error)[:200]}
        result = {"result": "succeeded"} if error is None else failure
        failed = self._reports_failure and isinstance(error, Exception) and not self.ending.is_set()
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


def active(
    *,
    slot: int | None = None,
    shared: bool = False,
    wait: float | None = None,
    heartbeat: float = HEARTBEAT,
) -> Grant:
    """Holds the active role, or one slot. Only one caller in the member gets it, unless shared."""
    return Grant("/v1/active", wait, heartbeat, slot=slot, shared="true" if shared else None)


def lock(name: str, *, wait: float | None = None, heartbeat: float = HEARTBEAT) -> Grant:
    """Holds a lock of the group. It is not reentrant. Raises Refused once `wait` has passed."""
    return Grant(f"/v1/locks/{quote(name, safe='')}", wait, heartbeat)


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
    return Grant(path, wait, heartbeat, every=_duration(every), due=millis)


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
    _socket_path()
    while not _exiting:
        with _attempt(slot, heartbeat) as grant:
            async with grant:
                await work(grant)
        await asyncio.sleep(1)


@contextmanager
def _attempt(slot: int | None, heartbeat: float) -> Iterator[Grant]:
    """Yields a request for the role, whose failure is reported and logged instead of raised."""
    grant = active(slot=slot, heartbeat=heartbeat)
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
