package io.baton.jepsen.uptime;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Records the failures of holders, and their ends. Thread-safe. */
public final class FailureLog {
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

  /** Returns when the holder was well again, or {@link Long#MAX_VALUE}. */
  synchronized long repairedNanos(HolderFailure failure) {
    return repairedNanos.getOrDefault(failure, Long.MAX_VALUE);
  }
}
