package io.baton.simulation.platform;

import java.util.random.RandomGenerator;

/** The wall clocks of all machines. They show the true time unless they have been skewed. */
public final class WallClocks {
  /** An offset that keeps every skewed clock positive. */
  private static final long ORIGIN_MILLIS = 600_000;

  private static final long MAX_SKEW_MILLIS = 30_000;
  private static final long MAX_JUMP_MILLIS = 150_000;
  private static final int JUMPS = 6;

  private final SimScheduler scheduler;
  private final long[] offsetMillis;

  public WallClocks(SimScheduler scheduler, int machines) {
    this.scheduler = scheduler;
    this.offsetMillis = new long[machines];
  }

  /** Returns the wall-clock time of the machine with the given index. */
  public long millis(int machine) {
    return scheduler.now() / SimScheduler.MILLI + offsetMillis[machine];
  }

  /**
   * Sets the clocks up to 30 s apart, and lets a few of them be minutes off for a while. By {@code
   * endMillis}, the true time has caught up with every reading of a clock that jumped ahead.
   *
   * @param correct the number of machines, from index 0, whose clocks stay correct
   */
  public void skew(RandomGenerator random, long endMillis, int correct) {
    long spreadMillis = random.nextInt(3) == 0 ? 100 : MAX_SKEW_MILLIS;
    for (int i = 0; i < offsetMillis.length; i++) {
      offsetMillis[i] = ORIGIN_MILLIS + (i < correct ? 0 : random.nextLong(spreadMillis));
    }
    long intervalNanos = (endMillis - MAX_JUMP_MILLIS) * SimScheduler.MILLI / JUMPS;
    for (int i = 0; i < JUMPS && intervalNanos > 0; i++) {
      int machine = correct + random.nextInt(offsetMillis.length - correct);
      long jumpMillis =
          random.nextLong(MAX_JUMP_MILLIS / 2, MAX_JUMP_MILLIS) * (random.nextBoolean() ? 1 : -1);
      long correctedAt = (i + 1) * intervalNanos;
      scheduler.at(
          correctedAt - random.nextLong(intervalNanos), () -> offsetMillis[machine] += jumpMillis);
      scheduler.at(correctedAt, () -> offsetMillis[machine] -= jumpMillis);
    }
  }
}
