package io.baton.coordinator.condition;

import io.baton.proto.v1.ResourceUsage;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Averages the CPU usage over two minutes, so that a start or a burst of work causes no warning.
 * Reads no clock, and is not thread-safe.
 */
final class CpuWindow {
  static final int INTERVAL_SECONDS = 10;
  private static final int INTERVALS = 120 / INTERVAL_SECONDS;

  /**
   * One reading.
   *
   * @param processors the CPUs that the process may use, with a container's quota rounded up
   * @param load the JVM's own estimate of its recent share of the CPUs, or a negative number. It
   *     knows a quota exactly, but not whether the process is pinned to some of the CPUs
   */
  record Sample(
      long atNanos, long processCpuNanos, int processors, double load, long coreCpuNanos) {}

  private final Deque<Sample> samples = new ArrayDeque<>();

  /** Returns the CPU fields of the usage, which are 0 until the window is full. */
  ResourceUsage add(Sample newest) {
    samples.addLast(newest);
    if (samples.size() <= INTERVALS) {
      return ResourceUsage.getDefaultInstance();
    }
    Sample oldest = samples.removeFirst();
    double nanos = newest.atNanos() - oldest.atNanos();
    double cpus = (newest.processCpuNanos() - oldest.processCpuNanos()) / nanos;
    double load = samples.stream().mapToDouble(Sample::load).sum() / INTERVALS;
    return ResourceUsage.newBuilder()
        .setProcessCpuPercent(percent(Math.max(load, cpus / newest.processors())))
        .setCoreThreadPercent(percent((newest.coreCpuNanos() - oldest.coreCpuNanos()) / nanos))
        .build();
  }

  private static int percent(double share) {
    return (int) Math.round(100 * Math.max(0, share));
  }
}
