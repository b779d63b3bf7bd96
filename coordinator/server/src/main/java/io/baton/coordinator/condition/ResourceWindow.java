package io.baton.coordinator.condition;

import io.baton.proto.v1.ResourceUsage;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Summarizes the samples of the last two minutes, so that a start or a burst of work causes no
 * warning. Reads no clock, and is not thread-safe.
 */
final class ResourceWindow {
  static final int INTERVAL_SECONDS = 10;
  private static final int SAMPLES = 120 / INTERVAL_SECONDS + 1;

  /** A concurrent collector needs several collections to remove the garbage. */
  private static final int HEAP_SAMPLES = 2;

  /**
   * One reading.
   *
   * @param processLoad the share of its CPUs that the process has used since the last reading, or a
   *     negative number if that is unknown
   */
  record Sample(
      long atNanos, long liveBytes, long maxBytes, double processLoad, long coreCpuNanos) {}

  private final Deque<Sample> newestFirst = new ArrayDeque<>();

  ResourceUsage add(Sample sample) {
    newestFirst.addFirst(sample);
    if (newestFirst.size() > SAMPLES) {
      newestFirst.removeLast();
    }
    ResourceUsage.Builder usage =
        ResourceUsage.newBuilder()
            .setMaxHeapBytes(sample.maxBytes())
            .setLiveHeapBytes(
                newestFirst.stream()
                    .limit(HEAP_SAMPLES)
                    .mapToLong(Sample::liveBytes)
                    .min()
                    .orElse(0));
    if (newestFirst.size() == SAMPLES) {
      Sample oldest = newestFirst.getLast();
      double coreNanos = sample.coreCpuNanos() - oldest.coreCpuNanos();
      double load =
          newestFirst.stream()
              .limit(SAMPLES - 1)
              .mapToDouble(Sample::processLoad)
              .average()
              .orElse(0);
      usage
          .setProcessCpuPercent(percent(load))
          .setCoreThreadPercent(percent(coreNanos / (sample.atNanos() - oldest.atNanos())));
    }
    return usage.build();
  }

  private static int percent(double share) {
    return (int) Math.round(100 * Math.max(0, share));
  }
}
