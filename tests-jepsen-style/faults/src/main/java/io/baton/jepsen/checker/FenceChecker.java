package io.baton.jepsen.checker;

import io.baton.testing.checks.RunsOnce;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks guarantee 2 at a database's fence: once a slot has seen a write, it accepts no write with
 * an older epoch. Also counts the stale writes that a database without a fence would have accepted.
 * Thread-safe.
 */
public final class FenceChecker {
  private record Newest(long epoch, long nanos) {}

  private final Map<SlotName, Newest> newest = new HashMap<>();
  private final List<String> acceptedStaleWrites = new ArrayList<>();
  private long staleWrites;
  private long longestNanos;

  /** Records a write attempt and its outcome. */
  public synchronized void recordWrite(SlotName slot, long epoch, long nanos, boolean accepted) {
    Newest before = newest.get(slot);
    if (before == null || epoch > before.epoch) {
      newest.put(slot, new Newest(epoch, nanos));
    } else if (epoch < before.epoch) {
      staleWrites++;
      longestNanos = Math.max(longestNanos, nanos - before.nanos);
      if (accepted) {
        RunsOnce.checkAcceptedWrite(slot, epoch, before.epoch).ifPresent(acceptedStaleWrites::add);
      }
    }
  }

  /** Describes each stale write that was accepted. */
  public synchronized List<String> acceptedStaleWrites() {
    return List.copyOf(acceptedStaleWrites);
  }

  /** Returns the number of stale writes, whether or not they were accepted. */
  public synchronized long staleWrites() {
    return staleWrites;
  }

  /** Describes how many stale writes arrived, and how late. */
  public synchronized String describe() {
    return staleWrites == 0
        ? "0"
        : "%d, up to %.0f ms after the successor's first write"
            .formatted(staleWrites, longestNanos / 1e6);
  }
}
