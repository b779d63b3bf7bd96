package io.baton.simulation.platform;

/** A machine's monotonic clock: it starts anywhere and runs a little fast or slow. */
public final class DriftingClock {
  private final SimScheduler scheduler;
  private final double rate;
  private long origin;

  public DriftingClock(SimScheduler scheduler, long origin, double rate) {
    this.scheduler = scheduler;
    this.origin = origin;
    this.rate = rate;
  }

  /** What the clock shows now. */
  public long nanos() {
    return origin + (long) (scheduler.now() * rate);
  }

  /** The true time at which the clock will show {@code local}, or soon after. */
  public long trueTimeOf(long local) {
    return (long) Math.ceil((local - origin) / rate) + 1;
  }

  /** The machine has slept for so long, and the clock with it. */
  public void slept(long nanos) {
    origin -= (long) (nanos * rate);
  }
}
