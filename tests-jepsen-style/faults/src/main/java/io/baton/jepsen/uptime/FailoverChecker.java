package io.baton.jepsen.uptime;

import io.baton.jepsen.checker.ActiveIntervals;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Checks that while the log commits, a holder that is dead, unhealthy or revoked is replaced within
 * two TTLs and its time to stop (guarantee 9). A failover begins with the injected fault, and ends
 * with the successor's first write. The coordinators are only asked which of them leads. Not
 * thread-safe.
 */
public final class FailoverChecker {
  private static final String LATE = "late";
  private static final String ON_TIME = "on time";
  private static final String NO_FAILOVER = "needed no failover";

  private final ImpairmentLog log;
  private final FailureLog failures;
  private final LeaderSightings leaders;
  private final ActiveIntervals work;
  private final Function<String, Duration> longestTtl;
  private final Set<HolderFailure> closed = new HashSet<>();
  private final Map<String, Integer> outcomes = new TreeMap<>();

  /**
   * Creates a checker.
   *
   * @param longestTtl returns the longest TTL that a group has had
   */
  public FailoverChecker(
      ImpairmentLog log,
      FailureLog failures,
      LeaderSightings leaders,
      ActiveIntervals work,
      Function<String, Duration> longestTtl) {
    this.log = log;
    this.failures = failures;
    this.leaders = leaders;
    this.work = work;
    this.longestTtl = longestTtl;
  }

  /** Returns the verdicts on the failures that have ended or become late since the last call. */
  public List<Verdict> judge(long nowNanos) {
    return failures.all().stream()
        .filter(failure -> !closed.contains(failure))
        .flatMap(failure -> judge(failure, nowNanos - UptimeChecker.RECORDING_NANOS).stream())
        .toList();
  }

  /** Returns the number of failovers that were on time or late, and had no exemption. */
  public int judgedCount() {
    return outcomes.getOrDefault(ON_TIME, 0) + outcomes.getOrDefault(LATE, 0);
  }

  /** Returns the number of failovers, whether they were judged or exempt. */
  public int failoverCount() {
    return closed.size() - outcomes.getOrDefault(NO_FAILOVER, 0);
  }

  /** Returns the number of failures for each outcome or exemption. */
  public Map<String, Integer> outcomes() {
    return new TreeMap<>(outcomes);
  }

  private Optional<Verdict> judge(HolderFailure failure, long recordedUntil) {
    String group = failure.holder().group();
    FailoverClock clock =
        new FailoverClock(
            failure, longestTtl.apply(group), log, failures, leaders, leaseStarts(group));
    long replaced = failure.replacedNanos(work);
    long over = Math.min(replaced, failures.repairedNanos(failure));
    Optional<FailoverClock.Exemption> last = Optional.empty();
    for (long nanos = failure.nanos(); nanos < over; nanos += UptimeChecker.STEP_NANOS) {
      if (nanos > recordedUntil) {
        return Optional.empty();
      }
      last = clock.advance(nanos);
      if (clock.counted().compareTo(clock.limit()) > 0) {
        return Optional.of(close(failure, LATE, clock, nanos));
      }
    }
    String outcome =
        replaced <= failure.nanos() || replaced > over
            ? NO_FAILOVER
            : last.filter(exemption -> exemption.effect != FailoverClock.Effect.DELAYS)
                .map(FailoverChecker::words)
                .orElse(ON_TIME);
    return Optional.of(close(failure, outcome, clock, Math.max(over, failure.nanos())));
  }

  private List<Long> leaseStarts(String group) {
    return work.slots().stream()
        .filter(slot -> slot.group().equals(group))
        .flatMap(slot -> work.intervals(slot).stream())
        .map(ActiveIntervals.Interval::fromNanos)
        .toList();
  }

  private Verdict close(HolderFailure failure, String outcome, FailoverClock clock, long until) {
    closed.add(failure);
    outcomes.merge(outcome, 1, Integer::sum);
    return new Verdict(
        outcome.equals(LATE),
        failure.nanos(),
        "%s/%s was %s and held %s for %d ms, of which %d count against a limit of %d, under %s: %s"
            .formatted(
                failure.holder().group(),
                failure.holder().member(),
                words(failure.kind()),
                new TreeMap<>(failure.epochs()),
                Duration.ofNanos(until - failure.nanos()).toMillis(),
                clock.counted().toMillis(),
                clock.limit().toMillis(),
                log.between(failure.nanos(), until).describe(),
                outcome));
  }

  private static String words(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
