package io.baton.coordinator.service.extension;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The sessions that were extended since their last renewal. Mutual exclusion does not rely on it.
 */
final class ExtendedSessions {
  private record Latest(VoterRequest.Extension request, long atNanos) {}

  private final Map<Long, Latest> bySession = new HashMap<>();

  void add(VoterRequest.Extension request, long nowNanos) {
    bySession.put(request.session(), new Latest(request, nowNanos));
  }

  void remove(long session) {
    bySession.remove(session);
  }

  boolean isMoreRecent(long session, long ageNanos, long nowNanos) {
    Latest latest = bySession.get(session);
    return latest != null && nowNanos - latest.atNanos() < ageNanos;
  }

  /** Leaves out the sessions whose last extension has run out. */
  Map<Long, Long> remainingMillis(long nowNanos) {
    Map<Long, Long> remaining = new HashMap<>();
    bySession.forEach((session, latest) -> {
      VoterRequest.Extension request = latest.request();
      long ageMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos - latest.atNanos());
      if (ageMillis < Math.min(request.ttlMillis(), request.remainingMillis())) {
        remaining.put(session, request.remainingMillis() - ageMillis);
      }
    });
    return remaining;
  }
}
