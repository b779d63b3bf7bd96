package io.baton.jepsen.uptime;

import io.baton.testing.checks.KeepsRunning;
import io.baton.testing.checks.KeepsRunning.Exemption;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Checks that a healthy holder keeps its role while it reaches a coordinator that reaches a running
 * majority. It judges by the injected faults and by measured starvation, and never by what the
 * coordinators report. Not thread-safe.
 */
public final class UptimeChecker {

  static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** The time to reconnect after a repair. TCP repeats a lost SYN only after a second. */
  static final long RECONNECT_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** The time without faults in which the cluster must elect a leader, and renew a lease. */
  private static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** How much later than its start an impairment may be recorded. */
  static final long RECORDING_NANOS = TimeUnit.MILLISECONDS.toNanos(1_250);

  /** Nearly the default of {@code lease.max-ttl}. */
  private static final long LONGEST_STALL_NANOS = TimeUnit.SECONDS.toNanos(55);

  private final ImpairmentLog log;
  private final Set<Long> judgedEpochs = new HashSet<>();
  private final Map<String, Integer> verdicts = new TreeMap<>();

  public UptimeChecker(ImpairmentLog log) {
    this.log = log;
  }

  /** Judges a lost role. Returns empty if that was done before, or if the loss is too recent. */
  public Optional<Verdict> judge(LostRole lost, long nowNanos) {
    long until = lost.nanos() + RECORDING_NANOS;
    if (nowNanos < until || !judgedEpochs.add(lost.epoch())) {
      return Optional.empty();
    }
    Optional<Exemption> exemption = findExemption(lost);
    String name =
        exemption
            .map(found -> found.name().toLowerCase(Locale.ROOT).replace('_', ' '))
            .orElse("no exemption");
    verdicts.merge(name, 1, Integer::sum);
    LostRole.Holder holder = lost.holder();
    List<String> impairments = log.between(lost.nanos() - holder.ttl().toNanos(), until).describe();
    return Optional.of(
        new Verdict(
            exemption.isEmpty(),
            lost.nanos(),
            "%s/%s lost epoch %d (%s) under %s: %s"
                .formatted(
                    holder.group(),
                    holder.member(),
                    lost.epoch(),
                    lost.cause(),
                    impairments,
                    name)));
  }

  /** Returns the number of lost roles for each exemption. */
  public Map<String, Integer> verdicts() {
    return new TreeMap<>(verdicts);
  }

  Optional<Exemption> findExemption(LostRole lost) {
    LostRole.Holder holder = lost.holder();
    String member = holder.member();
    long until = lost.nanos() + RECORDING_NANOS;
    long lastTtl = lost.nanos() - holder.ttl().toNanos();
    long renewed = lastCertainRenewal(member, lastTtl);
    // A holder that its peers kept active learns of an expiry only when the stall is over.
    long from = holder.heldByPeers() ? renewed : lastTtl;
    Conditions recent = log.between(from, until);
    Conditions stall = log.between(renewed - RECONNECT_NANOS, until);
    // A coordinator that has restarted cannot extend a lease that was last renewed before that.
    Set<String> restarted = stall.subjectsOf(Impairment.DOWN);

    Set<Exemption> observed = circumstancesOfStall(lost, stall, renewed);
    // One starved coordinator is a stall too, because it may be the leader.
    boolean starvedInStall =
        !observed.isEmpty()
            && recent.voters().stream().anyMatch(voter -> recent.has(Impairment.STARVED, voter));
    if (starvedInStall
        || lacksPath(
            member, from, until, now -> union(restarted, now.subjectsOf(Impairment.STARVED)))) {
      observed.add(Exemption.STARVED_BY_THE_MACHINE);
    }
    if (recent.has(Impairment.FROZEN, member) || recent.has(Impairment.UNHEALTHY, member)) {
      observed.add(Exemption.UNHEALTHY_HOLDER);
    }
    if (lacksPath(member, from, until, now -> Set.of())) {
      observed.add(Exemption.NO_PATH_TO_A_MAJORITY);
    }
    if (lacksPath(member, from, until, now -> restarted)) {
      observed.add(Exemption.STALL_WITH_RESTARTS);
    }
    return KeepsRunning.findExemption(
        observed, steps(renewed, until).anyMatch(now -> now.mayStall(member)));
  }

  private static Set<Exemption> circumstancesOfStall(
      LostRole lost, Conditions stall, long renewed) {
    Set<Exemption> observed = EnumSet.noneOf(Exemption.class);
    if (!stall.subjectsOf(Impairment.CHANGING_VOTER).isEmpty()) {
      observed.add(Exemption.STALL_WITH_VOTER_CHANGE);
    }
    if (stall.has(Impairment.TTL_CHANGE, lost.holder().group())) {
      observed.add(Exemption.STALL_WITH_TTL_CHANGE);
    }
    if (stall.has(Impairment.REVOCATION, lost.holder().member())
        || lost.otherStopNanos() >= renewed - RECONNECT_NANOS) {
      observed.add(Exemption.STALL_WITH_REVOCATION);
    }
    if (lost.nanos() - renewed >= LONGEST_STALL_NANOS) {
      observed.add(Exemption.STALL_OF_MAX_TTL);
    }
    return observed;
  }

  /** Returns the end of the last calm period before the given time. */
  private long lastCertainRenewal(String member, long before) {
    long nanos = before;
    while (log.between(nanos - RENEWAL_NANOS, nanos).mayStall(member)) {
      nanos -= STEP_NANOS;
    }
    return nanos;
  }

  private boolean lacksPath(
      String member, long from, long until, Function<Conditions, Set<String>> excluded) {
    return steps(from, until).anyMatch(now -> !now.reachesMajority(member, excluded.apply(now)));
  }

  /** Returns the conditions at each moment, including the faults that have just been repaired. */
  private Stream<Conditions> steps(long from, long until) {
    return LongStream.iterate(until, nanos -> nanos >= from, nanos -> nanos - STEP_NANOS)
        .mapToObj(nanos -> log.between(nanos - RECONNECT_NANOS, nanos))
        .filter(recorded -> !recorded.voters().isEmpty());
  }

  private static Set<String> union(Set<String> some, Set<String> others) {
    return Stream.concat(some.stream(), others.stream()).collect(Collectors.toSet());
  }
}
