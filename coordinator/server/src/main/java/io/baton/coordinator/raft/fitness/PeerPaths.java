package io.baton.coordinator.raft.fitness;

import io.baton.coordinator.service.Ticker;
import io.baton.coordinator.service.port.LogStatus;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Records which ports of the other coordinators this one cannot reach. A cluster works without the
 * paths between its followers, until the next election needs them.
 *
 * <p>A follower cannot tell a broken path from a stopped peer. The leader can, so it also records
 * since when it has had contact with each. Thread-safe.
 */
public final class PeerPaths {
  private static final long BROKEN_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Enough for a test that began during an outage to time out, and for the next one to succeed. */
  private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(20);

  private static final long CONTACT_MILLIS = 3_000;

  /** A busy machine delays some round trips, but a long path delays all of them. */
  private static final int ROUND_TRIPS = 4;

  /** The ports at which coordinators call each other. */
  public enum Port {
    API,
    RAFT
  }

  private record Path(String peer, Port port) {}

  private record Failures(long firstNanos, long lastNanos) {}

  private final String self;
  private final Ticker ticker;
  private final Map<Path, Failures> failing = new HashMap<>();
  private final Map<String, Long> contactSinceNanos = new HashMap<>();
  private final Map<String, Deque<Long>> roundTripNanos = new HashMap<>();

  public PeerPaths(String self, Ticker ticker) {
    this.self = self;
    this.ticker = ticker;
  }

  public synchronized void onTested(String peer, Port port, boolean works) {
    long now = ticker.nanos();
    if (works) {
      failing.remove(new Path(peer, port));
    } else {
      roundTripNanos.remove(peer);
      failing.merge(
          new Path(peer, port),
          new Failures(now, now),
          (old, fresh) -> new Failures(old.firstNanos(), now));
    }
  }

  /** Records the duration of a successful test of a peer's API port. */
  public synchronized void onRoundTrip(String peer, long nanos) {
    Deque<Long> latest = roundTripNanos.computeIfAbsent(peer, any -> new ArrayDeque<>());
    latest.addLast(nanos);
    if (latest.size() > ROUND_TRIPS) {
      latest.removeFirst();
    }
  }

  /** Returns the shortest recent round trip to each peer that has had enough of them. */
  public synchronized Map<String, Long> roundTripMicros() {
    return roundTripNanos.entrySet().stream()
        .filter(each -> each.getValue().size() == ROUND_TRIPS)
        .collect(
            Collectors.toMap(
                Map.Entry::getKey,
                each -> TimeUnit.NANOSECONDS.toMicros(Collections.min(each.getValue()))));
  }

  /** Returns whether the latest test has failed. */
  public synchronized boolean isFailing(String peer, Port port) {
    return failing.containsKey(new Path(peer, port));
  }

  /** Returns the peers for which every test has failed for some time. */
  public synchronized List<String> unreachable(Port port) {
    return failing.entrySet().stream()
        .filter(each -> each.getKey().port() == port)
        .filter(each -> each.getValue().lastNanos() - each.getValue().firstNanos() >= BROKEN_NANOS)
        .map(each -> each.getKey().peer())
        .sorted()
        .toList();
  }

  /** Must be called every few seconds. */
  public synchronized void observe(LogStatus log) {
    Set<String> inContact = new HashSet<>();
    if (log.role() == LogStatus.RaftRole.LEADER) {
      // A leader does not test its Raft connections, because it uses them.
      failing.keySet().removeIf(path -> path.port() == Port.RAFT);
      inContact.add(self);
      log.peers().stream()
          .filter(peer -> peer.silentMillis() >= 0 && peer.silentMillis() < CONTACT_MILLIS)
          .forEach(peer -> inContact.add(peer.id()));
    }
    roundTripNanos
        .keySet()
        .removeIf(id -> log.peers().stream().noneMatch(peer -> peer.id().equals(id)));
    contactSinceNanos.keySet().retainAll(inContact);
    inContact.forEach(id -> contactSinceNanos.putIfAbsent(id, ticker.nanos()));
    failing
        .keySet()
        .removeIf(path -> log.peers().stream().noneMatch(peer -> peer.id().equals(path.peer())));
  }

  /**
   * Returns those of a reporter's unreachable peers that no outage of either end explains. Only a
   * leader confirms any.
   */
  public synchronized List<String> confirmed(
      String reporter, List<String> unreachable, long reportedNanos) {
    return unreachable.stream()
        .filter(peer -> wasSettled(reporter, reportedNanos) && wasSettled(peer, reportedNanos))
        .toList();
  }

  private boolean wasSettled(String id, long atNanos) {
    return atNanos - contactSinceNanos.getOrDefault(id, atNanos) >= SETTLE_NANOS;
  }
}
