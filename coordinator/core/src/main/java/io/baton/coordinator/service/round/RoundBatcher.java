package io.baton.coordinator.service.round;

import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.port.ReplicatedLog;
import io.baton.coordinator.state.command.Command;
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
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Batches commands, renewals and linearizable reads into rounds, proposes the rounds, and responds
 * only after a round has been applied (protocol rules 1 to 3).
 *
 * <p>While the {@link InFlightLimit} is reached, new work accumulates for the next round, so load
 * makes rounds larger instead of more frequent. A command or a read starts a round immediately.
 * Renewals on their own wait briefly, so that they can be batched, and so do commands that are in
 * no hurry.
 *
 * <p>A round ends with the command that exhausts its {@link CommandCost}, and expensive commands
 * count against the rounds in flight. So a renewal never waits behind many of them.
 *
 * <p>No command is refused here, so each source limits its own: a stream by backpressure, and
 * operators by the {@link OperatorQueue}.
 */
public final class RoundBatcher {
  private static final long NEVER = Long.MAX_VALUE;

  public static final int MAX_OPERATIONS = 500;
  static final int MAX_BYTES = 256 * 1024;
  static final int MAX_WAITING = 20_000;

  private final UUID proposer;
  private final ReplicatedLog log;
  private final LongSupplier wallMillis;
  private final InFlightLimit limit;
  private final IntSupplier featureLevel;
  private final ToLongFunction<Command> costs;
  private final LinkedHashMap<RoundId, InFlight> inFlight = new LinkedHashMap<>();
  private final LinkedHashMap<Long, Renewal> renewals = new LinkedHashMap<>();
  private final List<Waiting> requests = new ArrayList<>();
  private final List<WaitingRead> reads = new ArrayList<>();
  private final LinkedHashMap<String, WaitingRead> resumptionsByAgent = new LinkedHashMap<>();
  private final PendingProgress progress = new PendingProgress();
  private final CommitTime commitTime = new CommitTime();

  /** When the renewals and the commands that are in no hurry need a round of their own. */
  private long batchDueNanos = NEVER;

  private boolean hasUrgentRequest;
  private long lastProposedNanos;
  private long sequence;
  private long failingSinceNanos = NEVER;

  private record Waiting(CommandRequest request, ResponseHandler<Outcome> reply) {}

  private record WaitingRead(Runnable answer, Consumer<RequestFailure> refuse) {}

  /** A proposed round. {@code extraCost} is what its commands cost beyond one operation each. */
  private record InFlight(
      long proposedNanos, List<Waiting> requests, List<WaitingRead> reads, long extraCost) {}

  /**
   * Creates an empty batcher.
   *
   * @param featureLevel supplies the cluster's feature level
   * @param costs returns a command's {@link CommandCost}
   */
  public RoundBatcher(
      UUID proposer,
      ReplicatedLog log,
      LongSupplier wallMillis,
      InFlightLimit limit,
      IntSupplier featureLevel,
      ToLongFunction<Command> costs) {
    this.costs = costs;
    this.featureLevel = featureLevel;
    this.proposer = proposer;
    this.log = log;
    this.wallMillis = wallMillis;
    this.limit = limit;
  }

  /** Adds a command to the next round. */
  public void submit(CommandRequest request, ResponseHandler<Outcome> reply) {
    requests.add(new Waiting(request, reply));
    hasUrgentRequest = true;
  }

  /**
   * Adds a command to the next round, but does not start one.
   *
   * @param dueNanos the time until which the command may wait if nothing else is queued
   */
  public void submitBy(CommandRequest request, ResponseHandler<Outcome> reply, long dueNanos) {
    requests.add(new Waiting(request, reply));
    batchBy(dueNanos);
  }

  private void batchBy(long dueNanos) {
    batchDueNanos = Math.min(batchDueNanos, dueNanos);
  }

  /**
   * Runs {@code answer} after a round that was proposed after this call has been applied. Refuses
   * the read before it could keep out a new session.
   */
  public void read(Runnable answer, Consumer<RequestFailure> refuse) {
    if (reads.size() >= MAX_WAITING / 2) {
      refuse.accept(new RequestFailure.Overloaded());
    } else {
      reads.add(new WaitingRead(answer, refuse));
    }
  }

  /**
   * Like {@link #read}, for an agent that resumes its session. No load refuses this read, because
   * it only takes the place of the agent's earlier one.
   */
  public void readForAgent(String agent, Runnable answer, Consumer<RequestFailure> refuse) {
    WaitingRead earlier = resumptionsByAgent.put(agent, new WaitingRead(answer, refuse));
    if (earlier != null) {
      earlier.refuse().accept(new RequestFailure.Replaced("the agent has opened a newer stream"));
    }
  }

  private List<WaitingRead> takeReads() {
    List<WaitingRead> taken = new ArrayList<>(resumptionsByAgent.values());
    taken.addAll(reads);
    resumptionsByAgent.clear();
    reads.clear();
    return taken;
  }

  private int waitingReads() {
    return reads.size() + resumptionsByAgent.size();
  }

  long costOf(CommandRequest request) {
    return costs.applyAsLong(request.command());
  }

  /** Counts the half of a round that is not reserved for renewals. */
  public boolean hasRoomInNextRound() {
    return requests.size() < MAX_OPERATIONS / 2;
  }

  /** Returns whether so much is waiting that no further session may add to it. */
  public boolean isFull() {
    return requests.size() + waitingReads() >= MAX_WAITING;
  }

  /**
   * Adds a renewal to the next round. It replaces a queued renewal of the same session, but keeps
   * any progress that only the earlier renewal reported.
   *
   * @param dueNanos the time until which the renewal may wait if nothing else is queued
   */
  public void renew(Renewal renewal, long dueNanos) {
    batchBy(dueNanos);
    renewals.merge(
        renewal.session(),
        renewal,
        (before, after) -> PendingProgress.merge(before.progress(), after));
  }

  /** Proposes the queued work, as far as the in-flight limit allows. */
  public void propose(long nowNanos) {
    while (earliestNanos(nowNanos) <= nowNanos && hasWorkDue(nowNanos)) {
      proposeOne(nowNanos);
    }
  }

  /**
   * Returns the earliest time at which the in-flight limit allows another round, or {@code NEVER}
   * if a round must complete first.
   */
  private long earliestNanos(long nowNanos) {
    if (inFlight.isEmpty()) {
      return nowNanos;
    }
    long extraCost = 0;
    for (InFlight flight : inFlight.values()) {
      extraCost += flight.extraCost();
    }
    return inFlight.size() < limit.maxRounds() && extraCost < MAX_OPERATIONS
        ? lastProposedNanos + limit.minIntervalNanos()
        : NEVER;
  }

  /**
   * Proposes a round, even an empty one, if none is in flight and none has been proposed for {@code
   * idleNanos}. A healthy leader thus commits regularly, and a gap indicates a fault (protocol rule
   * 3).
   */
  public void proposeIfIdle(long nowNanos, long idleNanos) {
    if (isIdle(nowNanos, idleNanos)) {
      proposeOne(nowNanos);
    }
  }

  public boolean isIdle(long nowNanos, long idleNanos) {
    return inFlight.isEmpty() && nowNanos - lastProposedNanos >= idleNanos;
  }

  private boolean hasWorkDue(long nowNanos) {
    return isUrgent() || nowNanos >= batchDueNanos;
  }

  /**
   * Returns whether a request is waiting, or as many renewals as are certain to fit into one round.
   */
  private boolean isUrgent() {
    return hasUrgentRequest || waitingReads() > 0 || renewals.size() >= MAX_OPERATIONS / 2;
  }

  private void proposeOne(long nowNanos) {
    RoundBudget budget = new RoundBudget(MAX_OPERATIONS, MAX_BYTES);
    List<Waiting> packed = takeCommands(budget.without(renewalReserve()));
    packed.forEach(w -> budget.take(RequestSize.of(w.request())));
    List<Renewal> packedRenewals = takeRenewals(budget);
    Round round =
        new Round(
            new RoundId(proposer, ++sequence),
            wallMillis.getAsLong(),
            packedRenewals,
            packed.stream().map(Waiting::request).toList(),
            featureLevel.getAsInt());
    long extraCost = packed.stream().mapToLong(each -> costOf(each.request()) - 1).sum();
    inFlight.put(round.id(), new InFlight(nowNanos, packed, takeReads(), extraCost));
    progress.sent(round.id(), packedRenewals);
    if (renewals.isEmpty()) {
      batchDueNanos = NEVER;
    }
    lastProposedNanos = nowNanos;
    log.propose(round);
  }

  /**
   * Returns the budget to reserve for the queued renewals, which is at most half of a round.
   * Without it, a flood of commands could make sessions expire.
   */
  private RoundBudget renewalReserve() {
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

  /**
   * Removes and returns the queued commands that fit into the budget. The first command is always
   * taken, regardless of its size.
   */
  private List<Waiting> takeCommands(RoundBudget budget) {
    int count = 0;
    long cost = 0;
    while (count < requests.size() && cost < MAX_OPERATIONS) {
      CommandRequest next = requests.get(count).request();
      int size = RequestSize.of(next);
      if (count > 0 && !budget.fits(size)) {
        break;
      }
      budget.take(size);
      cost += costOf(next);
      count++;
    }
    List<Waiting> head = requests.subList(0, count);
    List<Waiting> packed = List.copyOf(head);
    head.clear();
    hasUrgentRequest = !requests.isEmpty();
    return packed;
  }

  /**
   * Removes and returns the queued renewals that fit into the budget. The remaining renewals keep
   * their waiting time, so they are not delayed for batching again.
   */
  private List<Renewal> takeRenewals(RoundBudget budget) {
    List<Renewal> packed = new ArrayList<>();
    var next = renewals.values().iterator();
    while (next.hasNext()) {
      Renewal renewal = next.next();
      int size = RequestSize.of(renewal);
      if (!packed.isEmpty() && !budget.fits(size)) {
        break;
      }
      budget.take(size);
      packed.add(progress.withLostProgress(renewal));
      next.remove();
    }
    return packed;
  }

  /**
   * Completes an applied round. The caller sends the responses in two steps, because assignments
   * must be sent between them.
   *
   * @return the pending responses, or null if this batcher has no such round in flight
   */
  public @Nullable AppliedRound applied(RoundResult result, long nowNanos) {
    InFlight flight = inFlight.remove(result.round().id());
    progress.applied(result);
    if (flight != null) {
      failingSinceNanos = NEVER;
      commitTime.onApplied(flight.proposedNanos(), nowNanos);
    }
    return flight == null ? null : new AppliedRound(flight, result);
  }

  /** The pending responses of one applied round. */
  public static final class AppliedRound {
    private final InFlight flight;
    private final RoundResult result;

    private AppliedRound(InFlight flight, RoundResult result) {
      this.flight = flight;
      this.result = result;
    }

    public void respondToReads() {
      flight.reads().forEach(r -> r.answer().run());
    }

    public void respondToCommands() {
      for (int i = 0; i < flight.requests().size(); i++) {
        flight.requests().get(i).reply().onResponse(result.outcomes().get(i));
      }
    }
  }

  /**
   * Fails the requests of a round that was rejected or whose outcome is unknown. Reads have no side
   * effects, so they fail with a retryable error.
   */
  public void failed(RoundId id, LeaderHint hint) {
    InFlight flight = inFlight.remove(id);
    progress.failed(id);
    if (flight != null) {
      failingSinceNanos = Math.min(failingSinceNanos, flight.proposedNanos());
      commitTime.reset();
      refuse(flight, hint);
    }
  }

  /**
   * Fails all requests after the loss of leadership. Commands in flight fail with an unknown
   * outcome, since they may still be applied. Queued commands and all reads fail as not executed.
   */
  public void abandon(LeaderHint hint) {
    List<InFlight> flights = List.copyOf(inFlight.values());
    List<Waiting> untriedRequests = List.copyOf(requests);
    List<WaitingRead> untriedReads = takeReads();
    inFlight.clear();
    commitTime.reset();
    failingSinceNanos = NEVER;
    requests.clear();
    hasUrgentRequest = false;
    renewals.clear();
    batchDueNanos = NEVER;
    progress.clear();
    RequestFailure notLeader = new RequestFailure.NotLeader(hint);
    flights.forEach(f -> refuse(f, hint));
    untriedRequests.forEach(w -> w.reply().onFailure(notLeader));
    untriedReads.forEach(r -> r.refuse().accept(notLeader));
  }

  private static void refuse(InFlight flight, LeaderHint hint) {
    flight.requests().forEach(w -> w.reply().onFailure(new RequestFailure.OutcomeUnknown()));
    flight.reads().forEach(r -> r.refuse().accept(new RequestFailure.NotLeader(hint)));
  }

  /**
   * Returns the age of the oldest round that has not been applied, or 0 if there is none. This
   * includes rounds in flight, and failed rounds if no round has been applied since.
   */
  public long oldestUnappliedNanos(long nowNanos) {
    long since = inFlight.isEmpty() ? NEVER : inFlight.values().iterator().next().proposedNanos();
    long oldest = Math.min(since, failingSinceNanos);
    return oldest == NEVER ? 0 : nowNanos - oldest;
  }

  /** Returns the age of the round in flight that has so many older ones, or 0 if there is none. */
  long ageInFlightNanos(long olderRounds, long nowNanos) {
    return inFlight.values().stream()
        .skip(olderRounds)
        .mapToLong(flight -> nowNanos - flight.proposedNanos())
        .findFirst()
        .orElse(0);
  }

  /** Returns the longest time that a round takes at the log's present pace, or 0 if unknown. */
  public long commitBoundNanos() {
    return commitTime.boundNanos();
  }

  /**
   * Returns when {@link #propose} should next be called. Returns {@code NEVER} if nothing is
   * queued, or if a round in flight must be applied first.
   */
  public long nextProposeNanos(long nowNanos) {
    long earliest = earliestNanos(nowNanos);
    boolean urgent = isUrgent();
    return urgent ? earliest : Math.max(earliest, batchDueNanos);
  }
}
