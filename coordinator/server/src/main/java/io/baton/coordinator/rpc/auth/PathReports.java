package io.baton.coordinator.rpc.auth;

import io.baton.coordinator.service.Ticker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The coordinators that each session's agent cannot reach, according to its keepalives. Owned by
 * the core thread.
 *
 * <p>An agent cannot tell a broken path from a coordinator that is down, and retries only every 30
 * seconds. A report therefore counts once it has lasted longer than that while the coordinator was
 * in contact with the leader.
 */
public final class PathReports {
  private static final long CONFIRM_NANOS = TimeUnit.SECONDS.toNanos(40);
  private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** When each session first reported each coordinator. */
  private final Map<Long, Map<String, Long>> reportedSince = new HashMap<>();

  private List<String> runningIds = List.of();
  private final Ticker ticker;
  private long refreshedAt;

  PathReports(Ticker ticker) {
    this.ticker = ticker;
    this.refreshedAt = ticker.nanos() - REFRESH_NANOS;
  }

  /**
   * Replaces a session's report.
   *
   * @param running supplies the IDs of the leader and of the coordinators in contact with it
   */
  void onReport(long session, List<String> unreachable, Supplier<List<String>> running) {
    if (unreachable.isEmpty()) {
      forget(session);
      return;
    }
    long now = ticker.nanos();
    if (now - refreshedAt >= REFRESH_NANOS) {
      refreshedAt = now;
      runningIds = running.get();
    }
    List<String> broken = runningIds.stream().filter(unreachable::contains).toList();
    Map<String, Long> since = reportedSince.computeIfAbsent(session, id -> new TreeMap<>());
    since.keySet().retainAll(broken);
    broken.forEach(id -> since.putIfAbsent(id, now));
  }

  void forget(long session) {
    reportedSince.remove(session);
  }

  void retainSessions(Set<Long> sessions) {
    reportedSince.keySet().retainAll(sessions);
  }

  /** Returns the IDs of the running coordinators that the session's agent cannot reach. */
  public List<String> confirmed(long session) {
    return reportedSince.getOrDefault(session, Map.of()).entrySet().stream()
        .filter(each -> refreshedAt - each.getValue() >= CONFIRM_NANOS)
        .map(Map.Entry::getKey)
        .toList();
  }
}
