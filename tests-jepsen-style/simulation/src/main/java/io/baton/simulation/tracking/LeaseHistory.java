package io.baton.simulation.tracking;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.node.LeaseWork;
import io.baton.simulation.node.SimSlot;
import io.baton.testing.checks.RunsOnce;
import org.jspecify.annotations.Nullable;

/**
 * The state of one lease, reconstructed from the history. Only {@link ReleaseTracker} modifies it.
 */
public final class LeaseHistory {
  public final SimSlot slot;
  final String member;
  public final long session;
  public final long epoch;
  public boolean started;
  boolean revoked;
  public boolean ended;
  public RunsOnce.Revocation revocation = RunsOnce.Revocation.NONE;

  /** Whether its group's policy was ever {@code hold-if-fenced} while it was held. */
  public boolean fenced;

  /** The cause of the pending release; null if there is none. */
  public @Nullable ChangeCause release;

  /** When the last release began, made progress or was withdrawn, in true time. */
  public long changedAt;

  /** The holder's work; null until onActive is called. */
  public @Nullable LeaseWork work;

  LeaseHistory(HistoryEvent grant) {
    this.slot = new SimSlot(grant.group(), grant.slot());
    this.member = grant.member();
    this.session = grant.session();
    this.epoch = grant.epoch();
  }

  /** Returns whether the coordinators still renew the lease. */
  public boolean isInForce() {
    return !revoked && !ended;
  }

  /** Returns the history of the same lease under the session that has resumed it. */
  LeaseHistory resumedBy(HistoryEvent event) {
    LeaseHistory resumed = new LeaseHistory(event);
    resumed.started = true;
    resumed.fenced = fenced;
    resumed.changedAt = changedAt;
    resumed.work = work;
    return resumed;
  }

  @Override
  public String toString() {
    return "epoch " + epoch + " of " + member + " in " + slot;
  }
}
