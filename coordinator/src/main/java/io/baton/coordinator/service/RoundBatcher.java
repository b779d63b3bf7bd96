package io.baton.coordinator.service;

import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.command.RoundResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Gathers what waits into rounds, proposes them, and answers once they are applied (rules 1 to 3).
 * While as many are in flight as may be ({@link InFlightLimit}), the next one fills, so that under
 * load rounds grow and don't multiply. A command or a read starts a round at once; renewals alone
 * wait a little for company.
 */
final class RoundBatcher {
  private static final long NEVER = Long.MAX_VALUE;

  static final int MAX_OPERATIONS = 500;
  static final int MAX_BYTES = 256 * 1024;
  static final int MAX_WAITING = 20_000;

  private final UUID proposer;
  private final ReplicatedLog log;
  private final LongSupplier wallMillis;
  private final InFlightLimit allowed;
  private final IntSupplier level;
  private final LinkedHashMap<RoundId, InFlight> inFlight = new LinkedHashMap<>();
  private final LinkedHashMap<Long, Renewal> renewals = new LinkedHashMap<>();
  private final List<Waiting> requests = new ArrayList<>();
  private final List<WaitingRead> reads = new ArrayList<>();
  private final PendingProgress progress = new PendingProgress();
  private long renewalsSinceNanos;
  private long lastProposedNanos;
  private long sequence;
  private long failingSince = NEVER;

  private record Waiting(CommandRequest request, ResponseHandler<Outcome> reply) {}

  private record WaitingRead(Runnable answer, Consumer<RequestFailure> refuse) {}

  private record InFlight(long proposedNanos, List<Waiting> requests, List<WaitingRead> reads) {}

  /**
   * Nothing waits.
   *
   * @param level the cluster's feature level
   */
  RoundBatcher(
      UUID proposer,
      ReplicatedLog log,
      LongSupplier wallMillis,
      InFlightLimit allowed,
      IntSupplier level) {
    this.level = level;
    this.proposer = proposer;
    this.log = log;
    this.wallMillis = wallMillis;
    this.allowed = allowed;
  }

  /** Puts a command into the next round. */
  void submit(CommandRequest request, ResponseHandler<Outcome> reply) {
    if (full()) {
      reply.refuse(new RequestFailure.Overloaded());
      return;
    }
    requests.add(new Waiting(request, reply));
  }

  /** Runs {@code answer} once a round proposed after this call is applied. */
  void read(Runnable answer, Consumer<RequestFailure> refuse) {
    if (full()) {
      refuse.accept(new RequestFailure.Overloaded());
      return;
    }
    reads.add(new WaitingRead(answer, refuse));
  }

  private boolean full() {
    return requests.size() + reads.size() >= MAX_WAITING;
  }

  /**
   * Puts a keepalive into the next round; a later one of the same session takes its place, and
   * keeps what only the earlier one said.
   */
  void renew(Renewal renewal, long nowNanos) {
    if (renewals.isEmpty()) {
      renewalsSinceNanos = nowNanos;
    }
    renewals.merge(
        renewal.session(),
        renewal,
        (before, after) -> PendingProgress.later(before.progress(), after));
  }

  /**
   * Proposes what waits, as far as rounds may be in flight.
   *
   * @param gatherNanos how long renewals alone may wait
   */
  void propose(long nowNanos, long gatherNanos) {
    while (earliestNanos(nowNanos) <= nowNanos && wanted(nowNanos, gatherNanos)) {
      proposeOne(nowNanos);
    }
  }

  /** When another round may go, as things are. */
  private long earliestNanos(long nowNanos) {
    if (inFlight.isEmpty()) {
      return nowNanos;
    }
    return inFlight.size() < allowed.most() ? lastProposedNanos + allowed.apartNanos() : NEVER;
  }

  /** Rule 3: proposes an empty round where there was none for a lease-clock tick. */
  void proposeIfIdle(long nowNanos, long idleNanos) {
    if (inFlight.isEmpty() && nowNanos - lastProposedNanos >= idleNanos) {
      proposeOne(nowNanos);
    }
  }

  private boolean wanted(long nowNanos, long gatherNanos) {
    return !requests.isEmpty()
        || !reads.isEmpty()
        || (!renewals.isEmpty() && nowNanos - renewalsSinceNanos >= gatherNanos);
  }

  private void proposeOne(long nowNanos) {
    RoundBudget room = new RoundBudget(MAX_OPERATIONS, MAX_BYTES);
    List<Waiting> packed = take(room.without(waitingRenewals()));
    packed.forEach(w -> room.take(RequestSize.of(w.request())));
    List<Renewal> packedRenewals = takeRenewals(room);
    Round round =
        new Round(
            new RoundId(proposer, ++sequence),
            wallMillis.getAsLong(),
            packedRenewals,
            packed.stream().map(Waiting::request).toList(),
            level.getAsInt());
    inFlight.put(round.id(), new InFlight(nowNanos, packed, List.copyOf(reads)));
    progress.sent(round.id(), packedRenewals);
    reads.clear();
    lastProposedNanos = nowNanos;
    log.propose(round);
  }

  /** Renewals keep half of a round's room, or sessions would lapse under a flood of commands. */
  private RoundBudget waitingRenewals() {
    RoundBudget half = new RoundBudget(MAX_OPERATIONS / 2, MAX_BYTES / 2);
    RoundBudget left = new RoundBudget(MAX_OPERATIONS / 2, MAX_BYTES / 2);
    for (Renewal renewal : renewals.values()) {
      int size = RequestSize.of(renewal);
      if (!left.fits(size)) {
        return half;
      }
      left.take(size);
    }
    return half.without(left);
  }

  /** The first goes whatever its size. */
  private List<Waiting> take(RoundBudget room) {
    int count = 0;
    while (count < requests.size()) {
      int size = RequestSize.of(requests.get(count).request());
      if (count > 0 && !room.fits(size)) {
        break;
      }
      room.take(size);
      count++;
    }
    List<Waiting> head = requests.subList(0, count);
    List<Waiting> packed = List.copyOf(head);
    head.clear();
    return packed;
  }

  /** Those that find no room have waited as long as the others, and are not made to wait anew. */
  private List<Renewal> takeRenewals(RoundBudget room) {
    List<Renewal> packed = new ArrayList<>();
    var next = renewals.values().iterator();
    while (next.hasNext()) {
      Renewal renewal = next.next();
      int size = RequestSize.of(renewal);
      if (!packed.isEmpty() && !room.fits(size)) {
        break;
      }
      room.take(size);
      packed.add(progress.complete(renewal));
      next.remove();
    }
    return packed;
  }

  /**
   * What waited for an applied round: its answers, in two steps, since orders go between them;
   * null: not ours.
   */
  @Nullable AppliedRound applied(RoundResult result) {
    InFlight flight = inFlight.remove(result.round().id());
    progress.arrived(result);
    if (flight != null) {
      failingSince = NEVER;
    }
    return flight == null ? null : new AppliedRound(flight, result);
  }

  /** The answers of one applied round. */
  static final class AppliedRound {
    private final InFlight flight;
    private final RoundResult result;

    private AppliedRound(InFlight flight, RoundResult result) {
      this.flight = flight;
      this.result = result;
    }

    void answerReads() {
      flight.reads().forEach(r -> r.answer().run());
    }

    void answerRequests() {
      for (int i = 0; i < flight.requests().size(); i++) {
        flight.requests().get(i).reply().answer(result.outcomes().get(i));
      }
    }
  }

  /**
   * A proposal was not taken, or nobody can tell. Reads have no effect, so they may be asked again.
   */
  void failed(RoundId id, LeaderHint hint) {
    InFlight flight = inFlight.remove(id);
    progress.failed(id);
    if (flight != null) {
      failingSince = Math.min(failingSince, flight.proposedNanos());
      refuse(flight, hint);
    }
  }

  /** Leadership is lost: what is in flight may yet happen, what waits was not tried. */
  void abandon(LeaderHint hint) {
    List<InFlight> flights = List.copyOf(inFlight.values());
    List<Waiting> untriedRequests = List.copyOf(requests);
    List<WaitingRead> untriedReads = List.copyOf(reads);
    inFlight.clear();
    failingSince = NEVER;
    requests.clear();
    reads.clear();
    renewals.clear();
    progress.clear();
    RequestFailure notLeader = new RequestFailure.NotLeader(hint);
    flights.forEach(f -> refuse(f, hint));
    untriedRequests.forEach(w -> w.reply().refuse(notLeader));
    untriedReads.forEach(r -> r.refuse().accept(notLeader));
  }

  private static void refuse(InFlight flight, LeaderHint hint) {
    flight.requests().forEach(w -> w.reply().refuse(new RequestFailure.OutcomeUnknown()));
    flight.reads().forEach(r -> r.refuse().accept(new RequestFailure.NotLeader(hint)));
  }

  /**
   * Age of the oldest round that should have been applied and was not: it is in flight, or it
   * failed and none was applied since; 0 where there is none.
   */
  long oldestUnappliedNanos(long nowNanos) {
    long since = inFlight.isEmpty() ? NEVER : inFlight.values().iterator().next().proposedNanos();
    long oldest = Math.min(since, failingSince);
    return oldest == NEVER ? 0 : nowNanos - oldest;
  }

  /**
   * When {@link #propose} should be called next for what waits; far away where nothing does, or
   * nothing may go before a round in flight is applied.
   */
  long nextProposeNanos(long nowNanos, long gatherNanos) {
    long earliest = earliestNanos(nowNanos);
    boolean atOnce = !requests.isEmpty() || !reads.isEmpty();
    if (earliest == NEVER || (renewals.isEmpty() && !atOnce)) {
      return NEVER;
    }
    return atOnce ? earliest : Math.max(earliest, renewalsSinceNanos + gatherNanos);
  }
}
