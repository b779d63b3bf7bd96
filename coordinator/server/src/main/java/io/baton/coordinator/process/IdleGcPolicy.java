package io.baton.coordinator.process;

import java.util.concurrent.TimeUnit;

/**
 * Decides when a full GC is worthwhile and unlikely to delay a request, based on one CPU time
 * sample per second. Does no I/O and reads no clock. Not thread-safe.
 */
final class IdleGcPolicy {
  /**
   * The CPU time per second up to which the process counts as idle. Hundreds of idle members stay
   * below it.
   */
  static final long IDLE_CPU_NANOS = TimeUnit.MILLISECONDS.toNanos(60);

  /** The minimum amount of garbage that is worth a pause. */
  static final long MIN_GARBAGE_BYTES = 24L << 20;

  static final int IDLE_SAMPLES = 2;

  /**
   * A leader must be idle for longer, because a pause may cost it the leadership and more requests
   * may be about to arrive.
   */
  static final int LEADER_IDLE_SAMPLES = 10;

  /**
   * The minimum number of samples between two collections. Objects that survived the last one are
   * probably still live.
   */
  static final int MIN_SAMPLES_BETWEEN_GCS = 60;

  private long lastCpuNanos;
  private int idleSamples;
  private int samplesSinceGc = MIN_SAMPLES_BETWEEN_GCS;

  /** Records the process's total CPU time. Must be called once per second. */
  void recordSample(long cpuNanos) {
    idleSamples = cpuNanos - lastCpuNanos <= IDLE_CPU_NANOS ? idleSamples + 1 : 0;
    lastCpuNanos = cpuNanos;
    samplesSinceGc++;
  }

  /**
   * Returns whether a full GC should run now.
   *
   * @param usedBytes the bytes used in the old generation
   * @param liveBytes the bytes of the old generation that survived the last collection
   */
  boolean isTimeToCollect(long usedBytes, long liveBytes, boolean isLeader) {
    return idleSamples >= (isLeader ? LEADER_IDLE_SAMPLES : IDLE_SAMPLES)
        && samplesSinceGc >= MIN_SAMPLES_BETWEEN_GCS
        && usedBytes - liveBytes >= Math.max(MIN_GARBAGE_BYTES, liveBytes / 2);
  }

  /**
   * Returns whether only a collection can tell if the heap is running out. The status warns once
   * half of it is live, but a heap that starts at its full size is first collected when it is full.
   */
  static boolean isLiveDataInDoubt(long usedBytes, long liveBytes, long maxBytes) {
    return usedBytes > maxBytes / 4 * 3 && liveBytes <= maxBytes / 2;
  }

  /** Records that a collection has finished. Its CPU time does not count as activity. */
  void recordCollection(long cpuNanos) {
    lastCpuNanos = cpuNanos;
    samplesSinceGc = 0;
  }
}
