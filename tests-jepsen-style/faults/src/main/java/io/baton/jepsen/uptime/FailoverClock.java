package io.baton.jepsen.uptime;

import static io.baton.jepsen.uptime.UptimeChecker.RECONNECT_NANOS;
import static io.baton.jepsen.uptime.UptimeChecker.RECORDING_NANOS;
import static io.baton.jepsen.uptime.UptimeChecker.STEP_NANOS;

import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.checks.ComesBack;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Counts the time for which one failed holder has kept its successor waiting, and knows the limit.
 * "The longest failover" in {@code docs/reference/timing.md} has each exemption and each addition
 * to the limit. Not thread-safe.
 */
final class FailoverClock {
  /** What an exemption does to the time. */
  enum Effect {
    BEGINS_AGAIN,
    /** The time does not count, and a failover is not expected to end in it. */
    SUSPENDS,
    /** The time does not count, although the failover is under way. */
    DELAYS
  }

  /** Why a moment does not count. */
  enum Exemption {
    RULE_MAY_FORBID(Effect.BEGINS_AGAIN),
    CHANGE_OF_VOTERS_OR_TTL(Effect.BEGINS_AGAIN),
    /** This includes the return of a coordinator, which may have restarted or need a snapshot. */
    DELAYED_REQUESTS(Effect.BEGINS_AGAIN),
    SUCCESSOR_NOT_READY(Effect.BEGINS_AGAIN),
    /** A holder whose check fails is not stopped for a member that has failed too. */
    SUCCESSORS_WERE_TRIED(Effect.BEGINS_AGAIN),
    LOG_MAY_STALL(Effect.SUSPENDS),
    HEALTH_CHECK(Effect.DELAYS),
    COOL_DOWN(Effect.DELAYS),
    TIME_TO_STOP(Effect.DELAYS),
    SHORT_OF_CPU(Effect.DELAYS);

    final Effect effect;

    Exemption(Effect effect) {
      this.effect = effect;
    }
  }

  /** The margin for clock drift, messages, commits and the successor's first write. */
  private static final Duration MARGIN = Duration.ofSeconds(2);

  /** The duration of a promise under {@code hold-if-peers-agree}. */
  private static final Duration PROMISE = Duration.ofSeconds(2);

  /** The longest time for which a simulated replica falls behind. */
  private static final Duration LAG = Duration.ofSeconds(8);

  /** The longest wait of a holder that has failed, and tries again itself. */
  private static final Duration RETRY = Duration.ofSeconds(4);

  /** The longest cool-down that the test sets. */
  private static final long COOL_DOWN_NANOS = TimeUnit.SECONDS.toNanos(4);

  private final HolderFailure failure;
  private final HolderFailure.Holder holder;
  private final Duration ttl;
  private final ImpairmentLog log;
  private final FailureLog failures;
  private final LeaderSightings leaders;
  private final List<Long> leaseStarts;
  private final Set<Long> terms = new HashSet<>();
  private Set<Impairment.Instance> lastDelays = Set.of();
  private long countedNanos;

  /**
   * Creates a clock at zero.
   *
   * @param leaseStarts when each lease of the group was first used
   */
  FailoverClock(
      HolderFailure failure,
      Duration ttl,
      ImpairmentLog log,
      FailureLog failures,
      LeaderSightings leaders,
      List<Long> leaseStarts) {
    this.failure = failure;
    this.holder = failure.holder();
    this.ttl = ttl;
    this.log = log;
    this.failures = failures;
    this.leaders = leaders;
    this.leaseStarts = leaseStarts;
  }

  /** Accounts for the step that begins at the given time, and returns its exemption. */
  Optional<Exemption> advance(long nanos) {
    Optional<LeaderSightings.Leader> leader = leaders.at(nanos);
    Optional<Exemption> exemption = findExemption(nanos, leader.map(LeaderSightings.Leader::id));
    if (exemption.isEmpty()) {
      countedNanos += STEP_NANOS;
    } else if (exemption.get().effect == Effect.BEGINS_AGAIN) {
      countedNanos = 0;
      terms.clear();
    }
    leader.ifPresent(seen -> terms.add(seen.term()));
    return exemption;
  }

  Duration counted() {
    return Duration.ofNanos(countedNanos);
  }

  Duration limit() {
    GroupSpec spec = holder.spec();
    Duration grace = ComesBack.gracePeriod(ttl, ttl.dividedBy(5));
    return ComesBack.failoverLimit(ttl, grace, Math.max(0, terms.size() - 1))
        .plus(MARGIN)
        .plusMillis(spec.getFailover().getLockDelayMillis())
        .plus(
            failure.kind() == HolderFailure.Kind.FAILED && wereOthersTried(failure.nanos())
                ? RETRY
                : Duration.ZERO)
        .plus(isHeldByPeers() ? PROMISE : Duration.ZERO)
        .plus(spec.getPreference().hasMaxLag() ? LAG : Duration.ZERO);
  }

  private Optional<Exemption> findExemption(long nanos, Optional<String> leader) {
    Conditions now = log.between(nanos, nanos + RECORDING_NANOS);
    Conditions recent = log.between(nanos - RECONNECT_NANOS, nanos);
    Set<Impairment.Instance> delays = now.delaysOf(holder.member());
    boolean repaired = !delays.containsAll(lastDelays);
    lastDelays = delays;
    if (recent.has(Impairment.OVERRIDE, holder.group())) {
      return Optional.of(Exemption.RULE_MAY_FORBID);
    } else if (recent.has(Impairment.TTL_CHANGE, holder.group())
        || !recent.subjectsOf(Impairment.CHANGING_VOTER).isEmpty()) {
      return Optional.of(Exemption.CHANGE_OF_VOTERS_OR_TTL);
    } else if (repaired
        || delays.stream().anyMatch(each -> each.impairment() == Impairment.LOSSY)) {
      return Optional.of(Exemption.DELAYED_REQUESTS);
    } else if (failure.kind() == HolderFailure.Kind.ILL && wereOthersTried(nanos)) {
      return Optional.of(Exemption.SUCCESSORS_WERE_TRIED);
    }
    return leader.isEmpty()
        ? Optional.of(Exemption.LOG_MAY_STALL)
        : exemptionUnder(leader.get(), recent, nanos)
            .or(() -> delay(leader.get(), now, recent, nanos));
  }

  private Optional<Exemption> exemptionUnder(String leader, Conditions recent, long nanos) {
    // The records of the previous storm end a little after the recovery.
    Conditions sinceRecovery =
        log.between(Math.min(failure.recoveredNanos() + RECONNECT_NANOS, nanos), nanos);
    // Any member may be chosen first, even if it has just failed too.
    if (!areOthersPresent(recent, leader)
        || holder.others().stream().anyMatch(other -> recent.has(Impairment.BUSY, other))) {
      return Optional.of(Exemption.SUCCESSOR_NOT_READY);
    }
    // A member that was absent may be missing from the holder's list of peers.
    if (isHeldByPeers() && !areOthersPresent(sinceRecovery, leader)) {
      return Optional.of(Exemption.RULE_MAY_FORBID);
    }
    // A coordinator that was absent cannot fetch a snapshot through a blocked API port.
    Conditions ofLog = recent.subjectsOf(Impairment.API_BLOCKED).isEmpty() ? recent : sinceRecovery;
    return ofLog.commits(leader, Set.of())
        ? Optional.empty()
        : Optional.of(Exemption.LOG_MAY_STALL);
  }

  private Optional<Exemption> delay(String leader, Conditions now, Conditions recent, long nanos) {
    Set<String> starved = now.subjectsOf(Impairment.STARVED);
    boolean reports = failure.kind().needsReport();
    if (nanos - failure.nanos() < failure.kind().verdictNanos()) {
      return Optional.of(Exemption.HEALTH_CHECK);
    } else if (failure.kind().isUnhealthy()
        && leaseStarts.stream()
            .anyMatch(start -> start <= nanos && nanos < start + COOL_DOWN_NANOS)) {
      return Optional.of(Exemption.COOL_DOWN);
    } else if (reports && now.has(Impairment.BUSY, holder.member())) {
      return Optional.of(Exemption.TIME_TO_STOP);
    }
    boolean holderIsSlow =
        starved.contains(holder.member()) || now.has(Impairment.FROZEN, holder.member());
    return (reports && holderIsSlow)
            || holder.others().stream().anyMatch(starved::contains)
            || !recent.commits(leader, starved)
        ? Optional.of(Exemption.SHORT_OF_CPU)
        : Optional.empty();
  }

  private boolean areOthersPresent(Conditions conditions, String leader) {
    return holder.others().stream().allMatch(other -> conditions.isPresent(other, leader));
  }

  private boolean wereOthersTried(long nanos) {
    return holder.others().stream()
        .allMatch(other -> failures.mayBeMarked(holder.group(), other, nanos));
  }

  private boolean isHeldByPeers() {
    return holder.spec().getFailover().getOnCoordinatorLoss()
        == CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE;
  }
}
