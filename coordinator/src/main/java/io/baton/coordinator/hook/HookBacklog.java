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
 * Decides when a hook is called, and for which failovers. Performs no I/O. <p>Only the leader calls hooks. A follower cannot know which calls the leader has made, so it keeps each notification for one minute and delivers all that it still has if it becomes the leader. A hook may therefore be called twice for one failover, but a leader crash does not lose the call. The notifications of one group are delivered in order.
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

  /**
   * The pending calls, oldest first.
   */
  private final Map<FailoverNotification.Incident, PendingCall> waiting = new LinkedHashMap<>();

  /**
   * The most recently added failovers. They are remembered for deduplication, because more slots of a failover may be reported after its call has completed.
   */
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
      warnings.accept("skipped for " + notice.name() + ": the backlog is full (" + MOST + " pending calls)");
    } else {
      waiting.putIfAbsent(notice.incident(), new PendingCall(notice, nowNanos));
    }
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /**
   * Returns the calls to start now. The caller must report the result of each to {@link #succeeded} or {@link #failed}.
   */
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

  /**
   * Records a failed call. It is retried with exponential backoff, until one minute has passed since the first attempt.
   */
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
        "failed for " + notice.name() + (givesUp ? ", giving up: " : ": ") + why);
  }
}
