package io.baton.cli.command.failover;

import io.baton.operator.FailoverAdmin;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Polling;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.ExplainResponse;
import java.util.Optional;

/** Waits for the grant that follows a failover, which says how much the promotion discards. */
final class FailoverGrant {
  private FailoverGrant() {}

  /**
   * Returns the LEASE_GRANTED event. It is empty if the group has no replication, or if the event
   * cannot be read in time, which does not make the accepted failover fail.
   */
  static Optional<Event> await(FailoverAdmin failovers, String group, Polling polling) {
    try {
      ExplainResponse slot = failovers.explain(group);
      while (slot.hasReplication()
          && !isGranted(slot)
          && polling.pause("the promotion of a standby")) {
        slot = failovers.explain(group);
      }
      if (!slot.hasReplication() || !isGranted(slot)) {
        return Optional.empty();
      }
      ExplainRequest grant =
          ExplainRequest.newBuilder().setGroup(group).setAtRevision(slot.getEpoch()).build();
      return Optional.of(failovers.explain(grant).getEvent());
    } catch (CommandFailure unknown) {
      return Optional.empty();
    }
  }

  /** The failover has revoked the former lease, if there was one. */
  private static boolean isGranted(ExplainResponse slot) {
    return slot.hasLease() && slot.getLease().getRevokedAtRevision() == 0;
  }
}
