package io.baton.coordinator.state.command;

import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.replica.ReplicaTask;

/** A command issued by an operator. */
public sealed interface OperatorCommand extends Command {
  /**
   * Moves a lease between two healthy members.
   *
   * @param from the expected holder, or empty for any holder
   * @param to the next holder, or empty for the best candidate
   * @param waitMillis how long to wait for {@code to} to become a candidate, or 0 if it must be one
   *     already
   * @param force whether to revoke the lease instead of requesting a release; available from
   *     feature level 3
   */
  record Switchover(String group, int slot, String from, String to, long waitMillis, boolean force)
      implements OperatorCommand {
    /**
     * Creates a switchover that waits for the holder, if the cluster and the holder's agent support
     * that.
     */
    public Switchover(String group, int slot, String from, String to, long waitMillis) {
      this(group, slot, from, to, waitMillis, false);
    }

    @Override
    public int textLength() {
      return from.length() + to.length();
    }
  }

  /**
   * Fails over a slot that is waiting for an operator, or whose holder is unhealthy.
   *
   * @param to the next holder, or empty for the best candidate
   * @param holderIsDead whether the operator asserts that the last holder has stopped, although it
   *     could still be running under a {@link PeerAgreement}
   * @param acceptDataLoss whether to promote {@code to} despite the replication rules; available
   *     from feature level 3
   */
  record Failover(String group, int slot, String to, boolean holderIsDead, boolean acceptDataLoss)
      implements OperatorCommand {}

  /**
   * Revokes a lease, even if no other member can take over.
   *
   * @param from the expected holder, or empty for any holder
   */
  record Revoke(String group, int slot, String from) implements OperatorCommand {}

  /**
   * Drains or undrains a member. A drained member gives up its leases and gets no new ones.
   *
   * @param millis the time after which the drain ends, or 0 for no end; available from feature
   *     level 4
   */
  record DrainMember(String group, String member, boolean drained, long millis)
      implements OperatorCommand {}

  /**
   * Drains or undrains all members on a host.
   *
   * @param parallel how many groups may move at once, or 0 for one
   */
  record DrainHost(String host, boolean drained, long millis, int parallel)
      implements OperatorCommand {
    @Override
    public int textLength() {
      return host.length();
    }
  }

  /**
   * Drains or undrains all members in a zone.
   *
   * @param parallel how many groups may move at once, or 0 for one
   */
  record DrainZone(String zone, boolean drained, long millis, int parallel)
      implements OperatorCommand {
    @Override
    public int textLength() {
      return zone.length();
    }
  }

  /**
   * Pauses automatic failover and other automatic moves.
   *
   * @param group the group to pause, or empty for all groups
   * @param millis the time after which the pause ends automatically, or 0 for no limit
   */
  record Pause(String group, long millis) implements OperatorCommand {}

  /** Ends the pause of a group, or the pause of the cluster if {@code group} is empty. */
  record Resume(String group) implements OperatorCommand {}

  /**
   * Acknowledges that a group has exhausted its flap budget (the number of failovers allowed within
   * the flap window) or that its data was rolled back, so that the group can continue.
   */
  record Acknowledge(String group) implements OperatorCommand {}

  /**
   * Asks a member of a group with replication to restart its service, or to copy its data again.
   */
  record StartReplicaTask(String group, String member, ReplicaTask.Kind kind)
      implements OperatorCommand {}

  /** Deletes the record of an absent member's copy. */
  record ForgetReplica(String group, String member) implements OperatorCommand {}

  /**
   * Forgets the records of names that are not in use, without waiting for them to expire.
   *
   * @param group a group, or empty for all groups, hosts and zones
   * @param minAbsentMillis how long the sweeps must have found a name unused
   */
  record ForgetAbsent(String group, long minAbsentMillis) implements OperatorCommand {}

  /** Stops waiting for the selected holders to release their leases, and revokes those leases. */
  record ForceHandover(HandoverSelector selector) implements OperatorCommand {
    @Override
    public int textLength() {
      return selector.toString().length();
    }
  }

  /** Withdraws the release requests of the selected leases. */
  record AbortHandover(HandoverSelector selector) implements OperatorCommand {
    @Override
    public int textLength() {
      return selector.toString().length();
    }
  }
}
