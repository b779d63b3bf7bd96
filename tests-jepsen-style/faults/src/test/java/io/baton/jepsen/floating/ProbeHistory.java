package io.baton.jepsen.floating;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * The probes of a {@link ProbedNetwork}, and the machines that answered each one. Times are those
 * of {@link System#nanoTime}. Thread-safe.
 */
final class ProbeHistory {
  private static final long INTERVAL_NANOS = Duration.ofMillis(20).toNanos();

  private final List<Probe> probes = new ArrayList<>();

  private static final class Probe {
    final long nanos;

    /** A bit set of machines for each address family. */
    final int[] replies = new int[AddressFamily.values().length];

    Probe(long nanos) {
      this.nanos = nanos;
    }

    boolean anyAddress(IntPredicate machines) {
      return Arrays.stream(replies).anyMatch(machines);
    }
  }

  synchronized void addProbe(long nanos) {
    probes.add(new Probe(nanos));
  }

  synchronized void addReply(int number, AddressFamily family, int machine) {
    probes.get(number).replies[family == AddressFamily.IPV4 ? 0 : 1] |= 1 << machine;
  }

  /** Returns the machine that alone answered every probe since then, for both addresses. */
  synchronized Optional<Integer> soleHolderSince(long from) {
    int[] sets =
        between(from, Long.MAX_VALUE).stream()
            .flatMapToInt(probe -> Arrays.stream(probe.replies))
            .distinct()
            .toArray();
    return sets.length == 1 && Integer.bitCount(sets[0]) == 1
        ? Optional.of(Integer.numberOfTrailingZeros(sets[0]))
        : Optional.empty();
  }

  /**
   * Returns how long it took until both addresses answered from a machine other than the holder.
   */
  synchronized Optional<Duration> failover(int holder, long from) {
    return between(from, Long.MAX_VALUE).stream()
        .filter(probe -> !probe.anyAddress(machines -> (machines & ~(1 << holder)) == 0))
        .findFirst()
        .map(probe -> Duration.ofNanos(probe.nanos - from));
  }

  /** Returns the periods in which an address answered from several machines. */
  synchronized List<Duration> overlaps(long from, long to) {
    return periods(from, to, machines -> Integer.bitCount(machines) > 1);
  }

  /** Returns the periods in which an address did not answer. */
  synchronized List<Duration> outages(long from, long to) {
    return periods(from, to, machines -> machines == 0);
  }

  /** Returns the longest time between two consecutive probes. */
  synchronized Duration longestGap() {
    long longest = 0;
    for (int i = 1; i < probes.size(); i++) {
      longest = Math.max(longest, probes.get(i).nanos - probes.get(i - 1).nanos);
    }
    return Duration.ofNanos(longest);
  }

  synchronized int size() {
    return probes.size();
  }

  synchronized boolean hasProbeSince(long from) {
    return !between(from, Long.MAX_VALUE).isEmpty();
  }

  private List<Duration> periods(long from, long to, IntPredicate machines) {
    List<Duration> periods = new ArrayList<>();
    Probe first = null;
    for (Probe probe : between(from, to)) {
      if (!probe.anyAddress(machines)) {
        first = null;
      } else if (first == null) {
        first = probe;
        periods.add(Duration.ofNanos(INTERVAL_NANOS));
      } else {
        periods.set(
            periods.size() - 1, Duration.ofNanos(probe.nanos - first.nanos + INTERVAL_NANOS));
      }
    }
    return periods;
  }

  /** Omits the newest probe, whose replies may not have been read yet. */
  private List<Probe> between(long from, long to) {
    int end = Math.max(0, probes.size() - 1);
    while (end > 0 && probes.get(end - 1).nanos >= to) {
      end--;
    }
    int start = end;
    while (start > 0 && probes.get(start - 1).nanos >= from) {
      start--;
    }
    return probes.subList(start, end);
  }
}
