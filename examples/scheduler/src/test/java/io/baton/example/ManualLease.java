package io.baton.example;

import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import java.time.Duration;

/** A lease that is valid until the test ends it. */
final class ManualLease implements Lease {
  private final int slot;
  private final long epoch;
  private volatile boolean held = true;
  private volatile boolean confirmed = true;
  private volatile boolean broken;

  ManualLease(long epoch) {
    this(0, epoch);
  }

  ManualLease(int slot, long epoch) {
    this.slot = slot;
    this.epoch = epoch;
  }

  void end() {
    held = false;
  }

  /**
   * Simulates a lease that no coordinator confirms any more, in a group whose policy lets the
   * member continue working.
   */
  void loseConfirmation() {
    confirmed = false;
  }

  /** Makes every later check of the lease throw an unexpected exception. */
  void failChecks() {
    broken = true;
  }

  @Override
  public String group() {
    return "jobs";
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
    if (!isValid()) {
      throw new NotActiveException("jobs", slot, epoch);
    }
  }

  @Override
  public void assertHeld() {
    if (!isHeld()) {
      throw new NotActiveException("jobs", slot, epoch);
    }
  }

  @Override
  public boolean isHeld() {
    if (broken) {
      throw new IllegalStateException("injected failure");
    }
    return held;
  }

  @Override
  public boolean isValid() {
    return isHeld() && confirmed;
  }

  @Override
  public Duration remaining() {
    return isValid() ? Duration.ofSeconds(1) : Duration.ZERO;
  }
}
