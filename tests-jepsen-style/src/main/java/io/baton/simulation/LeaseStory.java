package io.baton.simulation;

import io.baton.coordinator.state.Cause;
import io.baton.coordinator.state.HistoryEvent;
import org.jspecify.annotations.Nullable;

/** What the history has said about one lease so far. Only {@link ReleaseWatch} changes it. */
final class LeaseStory {
  final SimSlot slot;
  final String member;
  final long session;
  final long epoch;
  boolean started;
  boolean revoked;
  boolean ended;

  /** Whether its group's policy was ever {@code hold-if-fenced} while it was held. */
  boolean fenced;

  /** The cause of the pending release; null if there is none. */
  @Nullable Cause release;

  /** When the last release began or was withdrawn, in true time. */
  long changedAt;

  /** Whether its last release request was withdrawn, and nothing else has moved it since. */
  boolean aborted;

  /** The holder's work; null until onActive is called. */
  @Nullable Work work;

  LeaseStory(HistoryEvent grant) {
    this.slot = new SimSlot(grant.group(), grant.slot());
    this.member = grant.member();
    this.session = grant.session();
    this.epoch = grant.epoch();
  }

  /** Whether the coordinators still renew it. */
  boolean stands() {
    return !revoked && !ended;
  }

  @Override
  public String toString() {
    return "epoch " + epoch + " of " + member + " in " + slot;
  }
}
