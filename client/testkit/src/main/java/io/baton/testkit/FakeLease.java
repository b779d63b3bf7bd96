package io.baton.testkit;

import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A fake {@link Lease} that stays valid until the test ends it. Create one directly, or get one
 * from {@link FakeAgent#activate}. This class is thread-safe.
 */
public final class FakeLease implements Lease {
  static final Duration DEFAULT_DEMOTE_DEADLINE = Duration.ofSeconds(10);
  private static final Duration REMAINING = Duration.ofSeconds(5);

  private final String group;
  private final int slot;
  private final long epoch;
  private volatile boolean confirmed = true;
  private volatile boolean ended;
  private volatile boolean releaseRequested;
  private volatile Duration demoteDeadline = DEFAULT_DEMOTE_DEADLINE;
  private volatile @Nullable Duration remainingToStop;

  /** Creates a valid, confirmed lease. */
  public FakeLease(String group, int slot, long epoch) {
    this.group = group;
    this.slot = slot;
    this.epoch = epoch;
  }

  /** Ends the lease permanently. */
  public void end() {
    ended = true;
  }

  /**
   * Sets whether a coordinator has confirmed the lease in time. An unconfirmed lease is held but
   * not active, as under {@code hold-if-fenced}.
   */
  public void confirmed(boolean inTime) {
    confirmed = inTime;
  }

  /**
   * Requests the release of the lease, or withdraws the request. The lease stays valid in both
   * cases.
   */
  public void releaseRequested(boolean requested) {
    releaseRequested = requested;
  }

  /**
   * Sets what {@link #remainingToStop()} returns from now on, also after the lease has ended. Until
   * this is called, it returns 5 s while the lease is held, and zero afterwards.
   */
  public void remainingToStop(Duration time) {
    remainingToStop = time;
  }

  @Override
  public Duration remainingToStop() {
    return Objects.requireNonNullElse(remainingToStop, isHeld() ? REMAINING : Duration.ZERO);
  }

  /** Sets the value that {@link #demoteDeadline()} returns. The default is 10 s. */
  public void demoteDeadline(Duration time) {
    demoteDeadline = time;
  }

  @Override
  public Duration demoteDeadline() {
    return demoteDeadline;
  }

  @Override
  public boolean isReleaseRequested() {
    return releaseRequested || ended;
  }

  @Override
  public String group() {
    return group;
  }

  @Override
  public int slot() {
    return slot;
  }

  @Override
  public long epoch() {
    return epoch;
  }

  @Override
  public void assertValid() {
    assertHeld();
    if (!confirmed) {
      throw NotActiveException.unconfirmed(group, slot, epoch);
    }
  }

  @Override
  public void assertHeld() {
    if (ended) {
      throw new NotActiveException(group, slot, epoch);
    }
  }

  @Override
  public boolean isValid() {
    return confirmed && !ended;
  }

  @Override
  public boolean isHeld() {
    return !ended;
  }

  @Override
  public Duration remaining() {
    return isValid() ? REMAINING : Duration.ZERO;
  }

  @Override
  public String toString() {
    return "group " + group + ", slot " + slot + ", epoch " + epoch;
  }
}
