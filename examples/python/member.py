"""A member of one group, over plain gRPC: it joins, holds a lease, and hands it over. docs/guides/other-languages.md has the rules.

One thread takes everything that happens from one queue, and decides. Callbacks run on another, so a slow one
delays no renewal. It is for Linux, for groups in which a member holds one lease and peers have no say, and for
clusters without TLS.
"""

from __future__ import annotations

import itertools
import logging
import queue
import socket
import threading
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import Callable, Optional, Sequence

import grpc
from baton.v1 import session_pb2 as wire
from baton.v1 import types_pb2 as types

LOG = logging.getLogger("baton")
LOOK = 0.02
RETRY = 0.1
FIRST_TTL = 5.0


def now() -> float:
    """Seconds by a clock that goes on while the machine is suspended."""
    return time.clock_gettime(time.CLOCK_BOOTTIME)


@dataclass
class Lease:
    """One grant. Once it has ended it is never valid again."""

    slot: int
    epoch: int
    join_revision: int
    deadline: float
    ended: bool = False
    called: bool = False
    started: bool = False
    stopped: bool = False
    lapse: int = 0

    def is_active(self) -> bool:
        """Ask before each piece of work, and fence writes by the epoch."""
        return not self.ended and now() < self.deadline


class Stream:
    """One stream to one coordinator. What it hears goes to `heard`, and None when it has ended."""

    def __init__(self, address: str, heard: Callable[[Stream, Optional[wire.CoordinatorMessage]], None]) -> None:
        self.address, self.leader = address, ""
        self._out: queue.SimpleQueue[Optional[wire.AgentMessage]] = queue.SimpleQueue()
        self._channel = grpc.insecure_channel(
            address, options=[("grpc.enable_http_proxy", 0), ("grpc.use_local_subchannel_pool", 1)]
        )
        self._call = self._channel.stream_stream(
            "/baton.v1.SessionService/Session",
            request_serializer=wire.AgentMessage.SerializeToString,
            response_deserializer=wire.CoordinatorMessage.FromString,
        )(iter(self._out.get, None))
        threading.Thread(target=self._read, args=(heard,), daemon=True).start()

    def _read(self, heard: Callable[[Stream, Optional[wire.CoordinatorMessage]], None]) -> None:
        try:
            for message in self._call:
                heard(self, message)
        except grpc.RpcError:
            LOG.info("the stream to %s has ended: %s", self.address, self._call.details())
            detail = dict(self._call.trailing_metadata() or ()).get("baton-error-bin", b"")
            self.leader = types.ErrorDetail.FromString(detail).leader.address
        heard(self, None)

    def send(self, **message: object) -> None:
        self._out.put(wire.AgentMessage(**message))

    def close(self) -> None:
        self._out.put(None)
        self._call.cancel()
        self._channel.close()


class Member:
    """Calls `on_active` and `on_passive` in pairs, from `run` until `close`."""

    def __init__(
        self,
        endpoints: Sequence[str],
        group: str,
        member: str,
        on_active: Callable[[Lease], None],
        on_passive: Callable[[Lease], None],
    ) -> None:
        self._endpoints = itertools.cycle(endpoints)
        self._group, self._member = group, member
        self._on_active, self._on_passive = on_active, on_passive
        self._id = str(uuid.uuid4())
        self._numbers = itertools.count(1)
        self._events: queue.SimpleQueue[Callable[[], None]] = queue.SimpleQueue()
        self._callbacks = ThreadPoolExecutor(1)
        self._stream: Optional[Stream] = None
        self._synced = False
        self._leader = self._cluster = self._last_address = ""
        self._session = self._revision = self._join_revision = 0
        self._ttl, self._drift = FIRST_TTL, 0.01
        self._sent: dict[int, float] = {}
        self._deadline = self._next_stream = self._next_keepalive = self._next_join = self._heard = 0.0
        self._leases: dict[int, Lease] = {}
        self._last_epoch = 0
        self._early: Optional[wire.Assignment] = None
        self._close_by: Optional[float] = None
        self._said_goodbye = False

    def close(self) -> None:
        """Has `run` hand over and return. Any thread may call it, and a handler of signals."""
        self._close_by = self._close_by or now() + 2 * self._ttl

    def run(self) -> None:
        while self._close_by is None or (now() < self._close_by and not (self._said_goodbye and not self._stream)):
            try:
                event = self._events.get(timeout=LOOK)
            except queue.Empty:
                event = None
            self._end_what_is_over()
            if event:
                event()
            self._speak()
        self._drop_stream()
        self._callbacks.shutdown()

    # ------------------------------------------------------------------ leases

    def _end_what_is_over(self) -> None:
        """Before any message is looked at: none revives what time has ended."""
        for lease in self._leases.values():
            if self._close_by is not None:
                self._end(lease, wire.LAPSE_CAUSE_CLOSING)
            elif now() >= lease.deadline:
                self._end(lease, wire.LAPSE_CAUSE_DEADLINE)

    def _begin(self, lease: Lease) -> None:
        def started() -> None:
            lease.started = True

        def failed() -> None:
            self._end(lease, wire.LAPSE_CAUSE_PROMOTION_FAILED)

        self._call(self._activate, lease, started, failed)

    def _activate(self, lease: Lease) -> None:
        """It may have ended behind a slow callback."""
        if not lease.is_active():
            raise TimeoutError(f"the lease of epoch {lease.epoch} has ended before its start")
        lease.called = True
        self._on_active(lease)

    def _deactivate(self, lease: Lease) -> None:
        if lease.called:
            self._on_passive(lease)

    def _end(self, lease: Lease, lapse: int) -> None:
        def stopped() -> None:
            lease.stopped = True

        if not lease.ended:
            lease.ended, lease.lapse = True, lapse
            self._call(self._deactivate, lease, stopped, stopped)

    def _call(
        self, callback: Callable[[Lease], None], lease: Lease, done: Callable[[], None], failed: Callable[[], None]
    ) -> None:
        def tell(error: Optional[BaseException]) -> None:
            if error:
                LOG.warning("a callback has failed", exc_info=error)
            (failed if error else done)()
            self._report()

        self._callbacks.submit(callback, lease).add_done_callback(
            lambda future: self._events.put(lambda: tell(future.exception()))
        )

    def _obey(self, assignments: Sequence[wire.Assignment]) -> None:
        """They are whole: what is absent is lost."""
        orders = {order.epoch: (each, order) for each in assignments for order in each.leases}
        for epoch in [epoch for epoch in self._leases if epoch not in orders]:
            self._end(self._leases.pop(epoch), wire.LAPSE_CAUSE_LOST)
        present = [each.join_revision for each in assignments if not each.membership_ended]
        if self._join_revision not in present:
            self._join_revision, self._deadline = max(present, default=0), 0.0
        for epoch, (assignment, order) in orders.items():
            wanted = not order.revoked_at_revision and not assignment.membership_ended
            if epoch not in self._leases:
                deadline = 0.0 if assignment.after_promises else self._deadline
                self._take(Lease(order.slot, epoch, assignment.join_revision, deadline), wanted)
            elif not wanted:
                self._end(self._leases[epoch], 0)
        self._report()

    def _take(self, lease: Lease, wanted: bool) -> None:
        self._leases[lease.epoch] = lease
        if wanted and lease.epoch > self._last_epoch and self._close_by is None and lease.is_active():
            self._last_epoch = lease.epoch
            self._begin(lease)
        else:
            lease.ended = lease.stopped = True
            lease.lapse = wire.LAPSE_CAUSE_DEADLINE if wanted else 0

    def _renewed(self, number: int, covered: wire.Coverage) -> None:
        sent = self._sent.get(number)
        self._sent = {later: at for later, at in self._sent.items() if later > number}
        if sent is None or covered.join_revision != self._join_revision:
            return
        self._ttl = covered.ttl_millis / 1000
        self._deadline = max(self._deadline, sent + self._ttl * (1 - self._drift) - max(0.25, self._ttl / 10))
        for lease in self._leases.values():
            if lease.join_revision == covered.join_revision and lease.is_active():
                lease.deadline = self._deadline

    # ------------------------------------------------------------------ hearing

    def _hear(self, stream: Stream, message: Optional[wire.CoordinatorMessage]) -> None:
        if stream is not self._stream:
            return
        if message is None:
            self._leader = stream.leader
            self._drop_stream()
            return
        kind = message.WhichOneof("message")
        body = getattr(message, kind) if kind else None
        if kind == "welcome":
            self._cluster, self._session, self._drift = body.cluster_id, body.session, body.drift_permille / 1000
        elif kind == "session_gone":
            self._session = 0
            self._obey([])
            self._drop_stream()
        elif kind in ("complete_set", "assignment", "ack", "join_answer") and body.session == self._session:
            current = body.revision >= self._revision
            self._revision = max(self._revision, body.revision)
            getattr(self, "_hear_" + kind)(body, current)

    def _hear_complete_set(self, body: wire.CompleteSet, current: bool) -> None:
        self._synced, self._heard, self._next_keepalive, self._next_join = True, now(), 0.0, 0.0
        if current:
            self._obey(body.assignments)

    def _hear_assignment(self, body: wire.Assignment, current: bool) -> None:
        if current and body.join_revision >= self._join_revision:
            if self._join_revision == 0 and not body.membership_ended:
                # The answer to the join follows, and only that says how long a lease lasts.
                self._early = body
            else:
                self._obey([body])

    def _hear_join_answer(self, body: wire.JoinAnswer, _current: bool) -> None:
        early, self._early = self._early, None
        if body.HasField("refused"):
            LOG.warning("%s can't join %s: %s", self._member, self._group, body.refused.message)
            self._next_join = now() + self._ttl / 5
            return
        self._join_revision = body.joined.join_revision
        self._renewed(body.join_id, body.joined)
        if early is not None:
            self._obey([early])

    def _hear_ack(self, body: wire.Ack, _current: bool) -> None:
        self._heard = now()
        for covered in body.covered:
            self._renewed(body.number, covered)

    # ------------------------------------------------------------------ speaking

    def _speak(self) -> None:
        interval = min(self._ttl / 5, 2)
        if self._stream and now() - self._heard > 2 * interval:
            self._drop_stream()
        if not self._stream and now() >= self._next_stream and not self._said_goodbye:
            self._open_stream()
        if not (self._stream and self._synced) or self._said_goodbye:
            return
        if self._close_by is not None and all(lease.stopped for lease in self._leases.values()):
            self._report()
            if self._join_revision:
                self._stream.send(leave=wire.Leave(group=self._group, join_revision=self._join_revision))
            self._stream.send(close=wire.CloseSession())
            self._said_goodbye = True
        elif not self._join_revision and now() >= self._next_join:
            self._next_join = float("inf")
            self._stream.send(
                join=wire.Join(
                    join_id=self._timed(),
                    group=self._group,
                    member=self._member,
                    incarnation=self._id,
                    site=types.Site(host=socket.gethostname()),
                    readiness=types.READINESS_READY,
                )
            )
        elif now() >= self._next_keepalive:
            self._next_keepalive = now() + interval
            self._stream.send(keep_alive=wire.KeepAlive(number=self._timed()))
            self._report()

    def _timed(self) -> int:
        """The number of a renewal, which counts from before it is sent."""
        number = next(self._numbers)
        self._sent[number] = now()
        return number

    def _report(self) -> None:
        for lease in self._leases.values() if self._stream and self._synced else ():
            own = [wire.SlotEpoch(slot=lease.slot, epoch=lease.epoch)]
            self._stream.send(
                report=wire.Report(
                    group=self._group,
                    join_revision=lease.join_revision,
                    readiness=types.READINESS_READY,
                    started=own if lease.started and not lease.ended else [],
                    lapsed=[wire.Lapse(slot=lease.slot, epoch=lease.epoch, cause=lease.lapse)] if lease.lapse else [],
                    stopped=own if lease.stopped else [],
                )
            )

    def _open_stream(self) -> None:
        address = self._leader or next(self._endpoints)
        if address == self._last_address:
            address = next(self._endpoints)
        self._leader, self._last_address = "", address
        self._heard = now()
        self._stream = Stream(address, lambda stream, message: self._events.put(lambda: self._hear(stream, message)))
        self._stream.send(
            open=wire.Open(
                protocol_min=1,
                protocol_max=1,
                agent_id=self._id,
                stream_number=next(self._numbers),
                session=self._session,
                cluster_id=self._cluster,
                seen_revision=self._revision,
            )
        )

    def _drop_stream(self) -> None:
        if self._stream:
            self._stream.close()
        self._stream, self._synced, self._early, self._next_stream = None, False, None, now() + RETRY
        self._sent.clear()
