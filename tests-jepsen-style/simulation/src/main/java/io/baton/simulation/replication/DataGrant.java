package io.baton.simulation.replication;

import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.replica.ReplicaRecord;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.simulation.platform.SimScheduler;
import io.baton.testing.checks.KeepsWrites;
import java.util.Objects;

/**
 * A grant in a group with replication.
 *
 * @param group the group after the grant's round
 * @param record the holder's record after that round
 * @param synchronous whether the group was synchronous both before and after that round
 * @param lossAccepted whether an operator has overridden the replication rules for the holder
 * @param freeNanos for how long the slot had been free
 */
public record DataGrant(
    HistoryEvent event,
    Group group,
    SimDatabase holder,
    ReplicaRecord record,
    boolean synchronous,
    boolean lossAccepted,
    long freeNanos) {
  /** The tolerance for clocks, which run up to 0.5% fast. */
  private static final double CLOCK_TOLERANCE = 0.99;

  /** Returns whether the holder still has the data with which it was chosen. */
  boolean isIntact() {
    boolean hasBegun = records().lineages().latest().epoch() >= event.epoch();
    return record.lineage() == (hasBegun ? event.epoch() : chosen().lineage())
        && record.dataId().equals(holder.dataId())
        && !holder.isRollbackUnreported();
  }

  /** Returns the coordinators' records after the grant's round. */
  public ReplicatedData records() {
    return Objects.requireNonNull(group.replication());
  }

  /** Returns the holder's copy, with the number of the given writes that it lacks. */
  public KeepsWrites.Copy copyAgainst(WriteLog writes) {
    return new KeepsWrites.Copy(holder.member(), holder.log().countLacking(writes));
  }

  /** Returns the holder's entry among the candidates. */
  public Candidate chosen() {
    return event.candidates().stream()
        .filter(each -> each.member().equals(event.member()))
        .findFirst()
        .orElseThrow();
  }

  /** Returns whether the slot had been free for less than the duration of a setting. */
  public boolean isBefore(GroupSetting wait) {
    return freeNanos < group.info().spec().setting(wait) * SimScheduler.MILLI * CLOCK_TOLERANCE;
  }

  @Override
  public String toString() {
    return "epoch " + event.epoch() + " was granted to " + holder;
  }
}
