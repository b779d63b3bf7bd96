package io.baton.simulation.platform;

/** The monotonic clock of a machine. It has an arbitrary origin and runs slightly fast or slow. */
public final class DriftingClock {
  private final SimScheduler scheduler;
  private final double rate;
  private long origin;

  public DriftingClock(SimScheduler scheduler, long origin, double rate) {
    this.scheduler = scheduler;
    this.origin = origin;
    this.rate = rate;
  }

  /** Returns the current reading of the clock. */
  public long nanos() {
    return origin + (long) (scheduler.now() * rate);
  }

  /** Returns the true time at which the clock reaches {@code local}, rounded up. */
  public long trueTimeOf(long local) {
    return (long) Math.ceil((local - origin) / rate) + 1;
  }

  /**
   * Adjusts the clock for a machine suspension of the given duration, during which the clock did
   * not advance.
   */
  public void onSuspended(long nanos) {
    origin -= (long) (nanos * rate);
  }
}
