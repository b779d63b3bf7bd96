package io.baton.bridge;

import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import io.baton.bridge.OldElection.Candidacy;
import java.time.Duration;

/**
 * A lease that also ends, permanently, as soon as a check finds that the old election is lost. This
 * class is thread-safe.
 */
final class BridgedLease implements Lease {
  private final Lease lease;
  private final Candidacy candidacy;
  private volatile boolean lost;

  BridgedLease(Lease lease, Candidacy candidacy) {
    this.lease = lease;
    this.candidacy = candidacy;
  }

  boolean isLeader() {
    if (!candidacy.leads()) {
      lost = true;
    }
    return !lost;
  }

  private void assertLeader() {
    if (!isLeader()) {
      throw new NotActiveException(group(), slot(), epoch());
    }
  }

  @Override
  public String group() {
    return lease.group();
  }

  @Override
  public int slot() {
    return lease.slot();
  }

  @Override
  public long epoch() {
    return lease.epoch();
  }

  @Override
  public void assertValid() {
    assertLeader();
    lease.assertValid();
  }

  @Override
  public void assertHeld() {
    assertLeader();
    lease.assertHeld();
  }

  @Override
  public boolean isValid() {
    return isLeader() && lease.isValid();
  }

  @Override
  public boolean isHeld() {
    return isLeader() && lease.isHeld();
  }

  @Override
  public Duration remaining() {
    return isLeader() ? lease.remaining() : Duration.ZERO;
  }

  @Override
  public boolean isReleaseRequested() {
    return !isLeader() || lease.isReleaseRequested();
  }

  @Override
  public Duration remainingToStop() {
    return isLeader() ? lease.remainingToStop() : Duration.ZERO;
  }

  @Override
  public Duration demoteDeadline() {
    return lease.demoteDeadline();
  }
}
