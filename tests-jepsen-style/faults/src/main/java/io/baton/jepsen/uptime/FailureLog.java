package io.baton.jepsen.uptime;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Records the failures of holders, and their ends. Thread-safe. */
public final class FailureLog {
  /** The mark after a second failure, or after a failed planned move. */
  private static final long MARK_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** The manual's 15 s, and the time that the check needs to pass. */
  private static final long RECOVERY_GRACE_NANOS = TimeUnit.SECONDS.toNanos(17);

  private final Map<HolderFailure, BooleanSupplier> lasts = new LinkedHashMap<>();
  private final Map<HolderFailure, Long> repairedNanos = new HashMap<>();

  /** Records a failure, which is repaired at the first {@link #poll} that finds it over. */
  public synchronized void record(HolderFailure failure, BooleanSupplier stillLasts) {
    lasts.put(failure, stillLasts);
  }

  public synchronized void poll(long nowNanos) {
    lasts.forEach((failure, stillLasts) -> {
      if (!repairedNanos.containsKey(failure) && !stillLasts.getAsBoolean()) {
        repairedNanos.put(failure, nowNanos);
      }
    });
  }

  /** Returns all failures, oldest first. */
  public synchronized List<HolderFailure> all() {
    return List.copyOf(lasts.keySet());
  }

  /**
   * Returns whether the member may be marked as tried at the given time, by a failure of its work.
   * A failed check marks it until soon after the check has passed.
   */
  synchronized boolean mayBeMarked(String group, String member, long nanos) {
    return lasts.keySet().stream()
        .filter(
            each -> each.holder().group().equals(group) && each.holder().member().equals(member))
        .filter(each -> each.kind().needsReport() && each.nanos() <= nanos)
        .anyMatch(each ->
            each.kind() == HolderFailure.Kind.ILL
                ? nanos - RECOVERY_GRACE_NANOS < repairedNanos(each)
                : nanos - MARK_NANOS < each.nanos());
  }

  /** Returns when the holder was well again, or {@link Long#MAX_VALUE}. */
  synchronized long repairedNanos(HolderFailure failure) {
    return repairedNanos.getOrDefault(failure, Long.MAX_VALUE);
  }
}
