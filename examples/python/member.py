"""A Baton group member that uses the gRPC API directly. It joins a group, holds a lease and hands it over.

docs/reference/agent-protocol.md lists the protocol rules that this module implements.

The thread that calls `Member.run` takes all events from one queue and makes all decisions. Callbacks run on a
separate thread, so a slow callback does not delay renewals.

Limitations: it runs only on Linux, holds at most one lease, and supports neither hold-if-peers-agree nor TLS.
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
from baton.v1 import session_pb2 as pb
from baton.v1 import types_pb2 as types

LOG = logging.getLogger("baton")
POLL_SECONDS = 0.02
RECONNECT_SECONDS = 0.1
# Used until a coordinator has reported the group's TTL.
INITIAL_TTL_SECONDS = 5.0


def now() -> float:
    """Return the time in seconds, from a monotonic clock that keeps counting while the machine is suspended."""
    return time.clock_gettime(time.CLOCK_BOOTTIME)


@dataclass
class Lease:
    """One grant of a slot under one epoch. A lease that has ended never becomes valid again."""

    slot: int
    epoch: int
    join_revision: int
    deadline: float
    ended: bool = False
    activated: bool = False
    started: bool = False
    stopped: bool = False
    lapse: int = 0

    def is_active(self) -> bool:
        """Return whether the lease is valid. Call this before each unit of work, and fence writes with the epoch."""
        return not self.ended and now() < self.deadline


class Stream:
    """A session stream to one coordinator. It passes each message to `on_message`, and then None when it closes."""

    def __init__(self, address: str, on_message: Callable[[Stream, Optional[pb.CoordinatorMessage]], None]) -> None:
        self.address, self.leader = address, ""
        self._out: queue.SimpleQueue[Optional[pb.AgentMessage]] = queue.SimpleQueue()
        self._channel = grpc.insecure_channel(
            address, options=[("grpc.enable_http_proxy", 0), ("grpc.use_local_subchannel_pool", 1)]
        )
        self._call = self._channel.stream_stream(
            "/baton.v1.SessionService/Session",
            request_serializer=pb.AgentMessage.SerializeToString,
            response_deserializer=pb.CoordinatorMessage.FromString,
        )(iter(self._out.get, None))
        threading.Thread(target=self._read, args=(on_message,), daemon=True).start()

    def _read(self, on_message: Callable[[Stream, Optional[pb.CoordinatorMessage]], None]) -> None:
        try:
            for message in self._call:
                on_message(self, message)
        except grpc.RpcError:
            LOG.info("the stream to %s was closed: %s", self.address, self._call.details())
            detail = dict(self._call.trailing_metadata() or ()).get("baton-error-bin", b"")
            self.leader = types.ErrorDetail.FromString(detail).leader.address
        on_message(self, None)

    def send(self, **message: object) -> None:
        self._out.put(pb.AgentMessage(**message))

    def close(self) -> None:
        self._out.put(None)
        self._call.cancel()
        self._channel.close()


class Member:
    """A member of one group. While `run` is running, it calls `on_active` and `on_passive` in pairs."""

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
        # SimpleQueue.get would wait forever if a signal handler ran past its timeout.
        self._events: queue.Queue[Callable[[], None]] = queue.Queue()
        self._callbacks = ThreadPoolExecutor(1)
        self._stream: Optional[Stream] = None
        self._synced = False
        self._leader = self._cluster = self._last_address = ""
        self._session = self._revision = self._join_revision = 0
        self._ttl, self._drift = INITIAL_TTL_SECONDS, 0.01
        self._send_times: dict[int, float] = {}
        self._deadline = self._next_stream = self._next_keepalive = self._next_join = self._last_response = 0.0
        self._leases: dict[int, Lease] = {}
        self._last_epoch = 0
        self._deferred: Optional[pb.Assignment] = None
        self._close_by: Optional[float] = None
        self._close_sent = False

    def close(self) -> None:
        """Make `run` hand over the lease and return. It is safe to call from any thread or a signal handler."""
        self._close_by = self._close_by or now() + 2 * self._ttl

    def run(self) -> None:
        """Run the event loop on the calling thread until the member has been closed."""
        while self._close_by is None or (now() < self._close_by and not (self._close_sent and not self._stream)):
            try:
                event = self._events.get(timeout=POLL_SECONDS)
            except queue.Empty:
                event = None
            self._expire_leases()
            if event:
                event()
            self._send_due()
        self._drop_stream()
        self._callbacks.shutdown()

    # ------------------------------------------------------------------ leases

    def _expire_leases(self) -> None:
        """End expired leases, or all leases when closing. This runs before each event, so no message revives one."""
        for lease in self._leases.values():
            if self._close_by is not None:
                self._end_lease(lease, pb.LAPSE_CAUSE_CLOSING)
            elif now() >= lease.deadline:
                self._end_lease(lease, pb.LAPSE_CAUSE_DEADLINE)

    def _start_lease(self, lease: Lease) -> None:
        def started() -> None:
            lease.started = True

        def failed() -> None:
            self._end_lease(lease, pb.LAPSE_CAUSE_PROMOTION_FAILED)

        self._call(self._activate, lease, started, failed)

    def _activate(self, lease: Lease) -> None:
        """Call `on_active`, unless the lease ended while this call was queued behind a slow callback."""
        if not lease.is_active():
            raise TimeoutError(f"the lease of epoch {lease.epoch} ended before it could be started")
        lease.activated = True
        self._on_active(lease)

    def _deactivate(self, lease: Lease) -> None:
        if lease.activated:
            self._on_passive(lease)

    def _end_lease(self, lease: Lease, lapse: int) -> None:
        def stopped() -> None:
            lease.stopped = True

        if not lease.ended:
            lease.ended, lease.lapse = True, lapse
            self._call(self._deactivate, lease, stopped, stopped)

    def _call(
        self, callback: Callable[[Lease], None], lease: Lease, done: Callable[[], None], failed: Callable[[], None]
    ) -> None:
        def on_done(error: Optional[BaseException]) -> None:
            if error:
                LOG.warning("a callback raised an exception", exc_info=error)
            (failed if error else done)()
            self._report()

        self._callbacks.submit(callback, lease).add_done_callback(
            lambda future: self._events.put(lambda: on_done(future.exception()))
        )

    def _apply_assignments(self, assignments: Sequence[pb.Assignment]) -> None:
        """Apply the assignments. They are complete, so any lease that they do not list is lost."""
        orders = {order.epoch: (each, order) for each in assignments for order in each.leases}
        for epoch in [epoch for epoch in self._leases if epoch not in orders]:
            self._end_lease(self._leases.pop(epoch), pb.LAPSE_CAUSE_LOST)
        present = [each.join_revision for each in assignments if not each.membership_ended]
        if self._join_revision not in present:
            self._join_revision, self._deadline = max(present, default=0), 0.0
        for epoch, (assignment, order) in orders.items():
            wanted = not order.revoked_at_revision and not assignment.membership_ended
            if epoch not in self._leases:
                deadline = 0.0 if assignment.after_promises else self._deadline
                self._add_lease(Lease(order.slot, epoch, assignment.join_revision, deadline), wanted)
            elif not wanted:
                self._end_lease(self._leases[epoch], 0)
        self._report()

    def _add_lease(self, lease: Lease, wanted: bool) -> None:
        self._leases[lease.epoch] = lease
        if wanted and lease.epoch > self._last_epoch and self._close_by is None and lease.is_active():
            self._last_epoch = lease.epoch
            self._start_lease(lease)
        else:
            lease.ended = lease.stopped = True
            lease.lapse = pb.LAPSE_CAUSE_DEADLINE if wanted else 0

    def _extend_leases(self, number: int, covered: pb.Coverage) -> None:
        sent = self._send_times.get(number)
        self._send_times = {later: at for later, at in self._send_times.items() if later > number}
        if sent is None or covered.join_revision != self._join_revision:
            return
        self._ttl = covered.ttl_millis / 1000
        self._deadline = max(self._deadline, sent + self._ttl * (1 - self._drift) - max(0.25, self._ttl / 10))
        for lease in self._leases.values():
            if lease.join_revision == covered.join_revision and lease.is_active():
                lease.deadline = self._deadline

    # ------------------------------------------------------------------ receiving

    def _on_message(self, stream: Stream, message: Optional[pb.CoordinatorMessage]) -> None:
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
            self._apply_assignments([])
            self._drop_stream()
        elif kind in ("complete_set", "assignment", "ack", "join_answer") and body.session == self._session:
            current = body.revision >= self._revision
            self._revision = max(self._revision, body.revision)
            getattr(self, "_on_" + kind)(body, current)

    def _on_complete_set(self, body: pb.CompleteSet, current: bool) -> None:
        self._synced, self._last_response, self._next_keepalive, self._next_join = True, now(), 0.0, 0.0
        if current:
            self._apply_assignments(body.assignments)

    def _on_assignment(self, body: pb.Assignment, current: bool) -> None:
        if current and body.join_revision >= self._join_revision:
            if self._join_revision == 0 and not body.membership_ended:
                # Defer it until the JoinAnswer arrives, because only that message has the TTL.
                self._deferred = body
            else:
                self._apply_assignments([body])

    def _on_join_answer(self, body: pb.JoinAnswer, _current: bool) -> None:
        deferred, self._deferred = self._deferred, None
        if body.HasField("refused"):
            LOG.warning("member %s cannot join group %s: %s", self._member, self._group, body.refused.message)
            self._next_join = now() + self._ttl / 5
            return
        self._join_revision = body.joined.join_revision
        self._extend_leases(body.join_id, body.joined)
        if deferred is not None:
            self._apply_assignments([deferred])

    def _on_ack(self, body: pb.Ack, _current: bool) -> None:
        self._last_response = now()
        for covered in body.covered:
            self._extend_leases(body.number, covered)

    # ------------------------------------------------------------------ sending

    def _send_due(self) -> None:
        """Reconnect if necessary, and send the leave, join or keepalive that is due."""
        interval = min(self._ttl / 5, 2)
        if self._stream and now() - self._last_response > 2 * interval:
            self._drop_stream()
        if not self._stream and now() >= self._next_stream and not self._close_sent:
            self._open_stream()
        if not (self._stream and self._synced) or self._close_sent:
            return
        if self._close_by is not None and all(lease.stopped for lease in self._leases.values()):
            self._report()
            if self._join_revision:
                self._stream.send(leave=pb.Leave(group=self._group, join_revision=self._join_revision))
            self._stream.send(close=pb.CloseSession())
            self._close_sent = True
        elif not self._join_revision and now() >= self._next_join:
            self._next_join = float("inf")
            self._stream.send(
                join=pb.Join(
                    join_id=self._start_renewal(),
                    group=self._group,
                    member=self._member,
                    incarnation=self._id,
                    site=types.Site(host=socket.gethostname()),
                    readiness=types.READINESS_READY,
                )
            )
        elif now() >= self._next_keepalive:
            self._next_keepalive = now() + interval
            self._stream.send(keep_alive=pb.KeepAlive(number=self._start_renewal()))
            self._report()

    def _start_renewal(self) -> int:
        """Return a new renewal number and record the time. The TTL counts from before the renewal is sent."""
        number = next(self._numbers)
        self._send_times[number] = now()
        return number

    def _report(self) -> None:
        for lease in self._leases.values() if self._stream and self._synced else ():
            slot_epochs = [pb.SlotEpoch(slot=lease.slot, epoch=lease.epoch)]
            self._stream.send(
                report=pb.Report(
                    group=self._group,
                    join_revision=lease.join_revision,
                    readiness=types.READINESS_READY,
                    started=slot_epochs if lease.started and not lease.ended else [],
                    lapsed=[pb.Lapse(slot=lease.slot, epoch=lease.epoch, cause=lease.lapse)] if lease.lapse else [],
                    stopped=slot_epochs if lease.stopped else [],
                )
            )

    def _open_stream(self) -> None:
        address = self._leader or next(self._endpoints)
        if address == self._last_address:
            address = next(self._endpoints)
        self._leader, self._last_address = "", address
        self._last_response = now()
        self._stream = Stream(
            address, lambda stream, message: self._events.put(lambda: self._on_message(stream, message))
        )
        self._stream.send(
            open=pb.Open(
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
        self._stream, self._synced, self._deferred, self._next_stream = None, False, None, now() + RECONNECT_SECONDS
        self._send_times.clear()
