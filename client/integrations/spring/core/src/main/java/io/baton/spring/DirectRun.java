package io.baton.spring;

import io.baton.agent.job.JobRun;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The argument for a direct call of a {@link RunOnce} method that takes its run. It only carries
 * the due time: once the call has the job's lock, the method receives a valid run with that due
 * time instead. Immutable.
 *
 * <pre>{@code
 * invoiceJob.create(DirectRun.now());
 * }</pre>
 *
 * <p>In a unit test without Spring, pass the test kit's {@code FakeJobRun}.
 */
public final class DirectRun implements JobRun {
  private final Instant dueTime;

  private DirectRun(Instant dueTime) {
    this.dueTime = dueTime.truncatedTo(ChronoUnit.MILLIS);
  }

  /** Returns the argument for an extra run that is due now. */
  public static DirectRun now() {
    return new DirectRun(Instant.now());
  }

  /** Returns the argument for an extra run with the given due time, even if that has run before. */
  public static DirectRun dueAt(Instant dueTime) {
    return new DirectRun(dueTime);
  }

  @Override
  public Instant dueTime() {
    return dueTime;
  }

  @Override
  public boolean isRequested() {
    return true;
  }

  @Override
  public int attempt() {
    return 1;
  }

  /** Returns zero, because this object holds no lock. */
  @Override
  public Duration remaining() {
    return Duration.ZERO;
  }

  /** Throws {@code IllegalStateException}, because this object belongs to no job. */
  @Override
  public String name() {
    throw notGranted();
  }

  /** Throws {@code IllegalStateException}, because this object holds no lock. */
  @Override
  public String resource() {
    throw notGranted();
  }

  /** Throws {@code IllegalStateException}, because this object holds no lock. */
  @Override
  public long epoch() {
    throw notGranted();
  }

  private static IllegalStateException notGranted() {
    return new IllegalStateException(
        "a DirectRun has no lock until it is passed to a @RunOnce method of a Spring bean; in a unit test, pass a FakeJobRun");
  }

  @Override
  public String toString() {
    return "direct run (due " + dueTime + ")";
  }
}
