package io.baton.testkit;

import io.baton.agent.job.JobRun;
import java.time.Duration;
import java.time.Instant;

/**
 * A {@link JobRun} for a unit test that calls a job's method itself. Immutable.
 *
 * <pre>{@code
 * new InvoiceJob(invoices).create(FakeJobRun.dueAt(Instant.parse("2030-01-01T06:00:00Z")));
 * }</pre>
 */
public final class FakeJobRun implements JobRun {
  private static final Duration TTL = Duration.ofSeconds(5);

  private final Instant dueTime;
  private final int attempt;
  private final Duration remaining;

  private FakeJobRun(Instant dueTime, int attempt, Duration remaining) {
    this.dueTime = dueTime;
    this.attempt = attempt;
    this.remaining = remaining;
  }

  /** Returns the first attempt at a due time, which stays valid. Its job's name is "test". */
  public static FakeJobRun dueAt(Instant dueTime) {
    return new FakeJobRun(dueTime, 1, TTL);
  }

  /** Returns the next attempt at the same due time, which has the next epoch. */
  public FakeJobRun retry() {
    return new FakeJobRun(dueTime, attempt + 1, TTL);
  }

  /** Returns this attempt after it has lost the job's lock, so that {@link #assertValid} throws. */
  public FakeJobRun lost() {
    return new FakeJobRun(dueTime, attempt, Duration.ZERO);
  }

  @Override
  public String name() {
    return "test";
  }

  @Override
  public String resource() {
    return FakeLocks.NAME + "/locks/" + name();
  }

  @Override
  public Instant dueTime() {
    return dueTime;
  }

  @Override
  public int attempt() {
    return attempt;
  }

  @Override
  public long epoch() {
    return attempt;
  }

  @Override
  public Duration remaining() {
    return remaining;
  }

  @Override
  public String toString() {
    return "job " + name() + " (due " + dueTime + ", attempt " + attempt + ")";
  }
}
