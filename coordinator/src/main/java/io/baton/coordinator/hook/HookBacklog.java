package io.baton.coordinator.hook;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Decides which failovers a hook is called for, and when. Pure.
 *
 * <p>Only the leader calls. A follower can't know how far the leader has got, so it keeps each
 * notice for a minute, and calls for all of these when it comes to lead: a hook may hear of a
 * failover twice, and the leader's death does not hide one. A group's notices go in their order.
 */
final class HookBacklog {
  static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(1);
  static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
  static final int AT_ONCE = 4;
  static final int MOST = 10_000;

  private static final class PendingCall {
    final FailoverNotification notice;
    final long sinceNanos;
    int attempts;
    long firstAttemptNanos;
    long dueNanos;
    boolean calling;

    PendingCall(FailoverNotification notice, long nowNanos) {
      this.notice = notice;
      this.sinceNanos = nowNanos;
      this.dueNanos = nowNanos;
    }
  }

  /** The oldest first. */
  private final Map<FailoverNotification.Incident, PendingCall> waiting = new LinkedHashMap<>();

  /** The newest that were added, since a failover's further slots may follow its call. */
  private final Map<FailoverNotification.Incident, Boolean> known =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(
            Map.Entry<FailoverNotification.Incident, Boolean> oldest) {
          return size() > MOST;
        }
      };

  private final Consumer<String> warnings;
  private int calling;

  HookBacklog(Consumer<String> warnings) {
    this.warnings = warnings;
  }

  void add(FailoverNotification notice, long nowNanos) {
    if (known.put(notice.incident(), true) != null) {
      return;
    }
    if (waiting.size() >= MOST) {
      warnings.accept("is not called for " + notice.name() + ": " + MOST + " others wait");
    } else {
      waiting.putIfAbsent(notice.incident(), new PendingCall(notice, nowNanos));
    }
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** The calls that begin now; each is to end in {@link #succeeded} or {@link #failed}. */
  List<FailoverNotification> begin(boolean leads, long nowNanos) {
    if (!leads) {
      waiting.values().removeIf(one -> !one.calling && nowNanos - one.sinceNanos > PATIENCE_NANOS);
      return List.of();
    }
    List<FailoverNotification> begun = new ArrayList<>();
    Set<String> groupsAhead = new HashSet<>();
    for (PendingCall one : waiting.values()) {
      if (calling == AT_ONCE) {
        break;
      }
      if (groupsAhead.add(one.notice.group()) && !one.calling && nowNanos - one.dueNanos >= 0) {
        one.firstAttemptNanos = one.attempts++ == 0 ? nowNanos : one.firstAttemptNanos;
        one.calling = true;
        calling++;
        begun.add(one.notice);
      }
    }
    return begun;
  }

  void succeeded(FailoverNotification notice) {
    calling--;
    waiting.remove(notice.incident());
  }

  /** The pause doubles each time, until a minute has passed since the first attempt. */
  void failed(FailoverNotification notice, String why, long nowNanos) {
    calling--;
    PendingCall one = Objects.requireNonNull(waiting.get(notice.incident()));
    one.calling = false;
    one.dueNanos = nowNanos + (FIRST_PAUSE_NANOS << (one.attempts - 1));
    boolean givesUp = nowNanos - one.firstAttemptNanos >= PATIENCE_NANOS;
    if (givesUp) {
      waiting.remove(notice.incident());
    }
    warnings.accept(
        "failed for " + notice.name() + (givesUp ? ", for the last time: " : ": ") + why);
  }
}
