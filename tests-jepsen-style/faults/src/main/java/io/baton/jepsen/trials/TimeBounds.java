package io.baton.jepsen.trials;

/**
 * Upper bounds for the measured times of an experiment. Each bound is the sum of a wait, which
 * follows from settings such as the TTL, and an allowance for work. The allowance is a multiple of
 * a baseline from the same run, so that it scales with the speed of the machine.
 *
 * @param medianWaitMillis the wait in the bound for the median
 * @param maximumWaitMillis the wait in the bound for every single trial
 * @param handovers the allowance, as a number of handovers
 */
public record TimeBounds(double medianWaitMillis, double maximumWaitMillis, int handovers) {
  /**
   * The allowance for one handover, as a multiple of the baseline. A handover takes a few commands,
   * so this is generous, but one that waits for the TTL exceeds it.
   */
  static final int BASELINES_PER_HANDOVER = 20;

  /** The lower end of the coordinators' default {@code timing.election-timeout}. */
  public static final long MIN_ELECTION_MILLIS = 300;

  /** The upper end of the coordinators' default {@code timing.election-timeout}. */
  public static final long MAX_ELECTION_MILLIS = 600;

  /**
   * The median failover time in TTLs. It includes clock drift and the interval of expiry checks.
   */
  public static final double MEDIAN_FAILOVER_TTLS = 1.1;

  /** The longest failover time in TTLs. A failover that waits for a second TTL exceeds it. */
  public static final double MAX_FAILOVER_TTLS = 1.5;

  private static final double UNBOUNDED = Double.POSITIVE_INFINITY;

  public static final TimeBounds NONE = new TimeBounds(UNBOUNDED, UNBOUNDED, 0);

  /** Bounds the median by the given wait and one handover. */
  public static TimeBounds median(double waitMillis) {
    return new TimeBounds(waitMillis, UNBOUNDED, 1);
  }

  /** Bounds every trial by the given wait and one handover. */
  public static TimeBounds maximum(double waitMillis) {
    return new TimeBounds(UNBOUNDED, waitMillis, 1);
  }

  /** Returns a copy whose allowance is the given number of handovers. */
  public TimeBounds withHandovers(int count) {
    return new TimeBounds(medianWaitMillis, maximumWaitMillis, count);
  }

  /** Returns the bound for the median, which is infinite if there is none. */
  double medianMillis(double baselineMillis) {
    return medianWaitMillis + allowanceMillis(baselineMillis);
  }

  /** Returns the bound for every single trial, which is infinite if there is none. */
  double maximumMillis(double baselineMillis) {
    return maximumWaitMillis + allowanceMillis(baselineMillis);
  }

  private double allowanceMillis(double baselineMillis) {
    return baselineMillis * BASELINES_PER_HANDOVER * handovers;
  }
}
