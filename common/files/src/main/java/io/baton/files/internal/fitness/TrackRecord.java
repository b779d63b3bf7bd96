package io.baton.files.internal.fitness;

/**
 * How a member, a slot or a rollout has done lately. It has the only definition of a crash loop,
 * and the only backoff. Its owner keeps the time.
 *
 * @param failures the failures since the work last proved itself
 * @param proven whether the latest start has succeeded, and then lasted for {@link #proofMillis}
 */
public record TrackRecord(int failures, boolean proven) {

  /** Nothing has been tried yet. */
  public static final TrackRecord NEW = new TrackRecord(0, false);

  public static final TrackRecord PROVEN = new TrackRecord(0, true);

  /** The number of failures that are no crash loop yet. */
  public static final int TOLERATED_FAILURES = 3;

  /** The limit of a start's allowance, unless {@code promote-deadline} is longer. */
  public static final long MAX_ALLOWANCE_MILLIS = 10 * 60_000;

  /** Returns how long work must last to prove itself. A hang takes {@code max-silence} to show. */
  public static long proofMillis(long maxSilenceMillis) {
    return 60_000 + maxSilenceMillis;
  }

  public TrackRecord afterFailure() {
    return new TrackRecord(failures + 1, false);
  }

  public boolean isLooping() {
    return failures > TOLERATED_FAILURES;
  }

  /** Returns the wait before a try that stops nothing, because nothing runs: 1 s to 4 s. */
  public long retryMillis() {
    return backoff(1_000, 4_000);
  }

  /** Returns the wait before a try that takes the role from another member: 10 to 60 minutes. */
  public long retryElsewhereMillis() {
    return backoff(10 * 60_000, 60 * 60_000);
  }

  private long backoff(long firstMillis, long maxMillis) {
    return failures == 0 ? 0 : Math.min(maxMillis, firstMillis << Math.min(failures - 1, 8));
  }
}
