package io.baton.simulation.node;

import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.HandoverSelector;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.Lease;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;
import java.util.List;
import java.util.random.RandomGenerator;

/** Simulates an operator who forces and aborts planned handovers. */
public final class HandoverOperator {
  private static final int LONGEST_DELAY_MILLIS = 5_000;

  private final SimulatedCluster cluster;
  private final RandomGenerator random;

  HandoverOperator(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.random = cluster.random();
  }

  /** Forces or aborts a pending handover; if there is none, starts one and tries again later. */
  public void intervene(boolean force) {
    if (!interveneNow(force)) {
      cluster.operator().switchover();
      cluster
          .scheduler()
          .after(
              random.nextInt(LONGEST_DELAY_MILLIS) * SimScheduler.MILLI, () -> interveneNow(force));
    }
  }

  private boolean interveneNow(boolean force) {
    SimCoordinator leader = cluster.raft().leader();
    if (leader == null) {
      return false;
    }
    List<Lease> pending =
        leader.state().groups().values().stream()
            .flatMap(Group::leases)
            .filter(lease -> lease.pendingRelease() != null)
            .toList();
    if (!pending.isEmpty()) {
      sendCommand(pending.get(random.nextInt(pending.size())), force);
    }
    return !pending.isEmpty();
  }

  /**
   * Reviews a group periodically, and occasionally forces or aborts a pending release. Once the
   * faults have ended, unpins the leases of aborted handovers so that the group can rebalance.
   */
  void review(Group group) {
    for (Lease lease : group.leases().toList()) {
      if (lease.pendingRelease() != null && !cluster.isSettling() && random.nextInt(6) == 0) {
        sendCommand(lease, random.nextBoolean());
      } else if (lease.isPinned()
          && !lease.isLeaving()
          && cluster.isSettling()
          && !cluster.failingWork().isCalm()) {
        cluster.operator().drainAndUndrain(lease.group(), lease.member());
      }
    }
  }

  private void sendCommand(Lease lease, boolean force) {
    HandoverSelector selector =
        switch (random.nextInt(3)) {
          case 0 -> new HandoverSelector.OfSlot(lease.group(), lease.slot());
          case 1 -> new HandoverSelector.OfMember(lease.group(), lease.member());
          default -> new HandoverSelector.OfHost(cluster.agent(lease.member()).host());
        };
    cluster
        .operator()
        .sendWithRetries(
            force
                ? new OperatorCommand.ForceHandover(selector)
                : new OperatorCommand.AbortHandover(selector));
  }
}
