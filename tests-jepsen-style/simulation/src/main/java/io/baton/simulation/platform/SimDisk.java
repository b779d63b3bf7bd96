package io.baton.simulation.platform;

import java.util.random.RandomGenerator;

/** Simulates the sync latency of one machine's disk. */
public final class SimDisk {
  private final SimScheduler scheduler;
  private final RandomGenerator random;
  private boolean spikes = true;
  private long stalledUntil;

  public SimDisk(SimScheduler scheduler, RandomGenerator random) {
    this.scheduler = scheduler;
    this.random = random;
  }

  /** Prevents syncs from completing for the given duration. */
  public void stall(long nanos) {
    stalledUntil = Math.max(stalledUntil, scheduler.now() + nanos);
  }

  /** Ends any stall and makes all later syncs fast. */
  public void repair() {
    stalledUntil = 0;
    spikes = false;
  }

  public boolean isStalled() {
    return scheduler.now() < stalledUntil;
  }

  /**
   * Returns the time at which a sync that starts now completes. A few syncs take much longer than
   * usual.
   */
  public long nextSyncDoneAt() {
    long latency = 100_000L + random.nextInt(1_200_000);
    if (spikes && random.nextInt(200) == 0) {
      latency += random.nextInt(200) * SimScheduler.MILLI;
    }
    return Math.max(scheduler.now(), stalledUntil) + latency;
  }
}
