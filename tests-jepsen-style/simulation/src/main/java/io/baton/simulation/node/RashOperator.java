package io.baton.simulation.node;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Peer;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.policy.ClaimRules;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Simulates an operator who resumes restored groups and declares holders dead, without checking
 * that anything has stopped (protocol rules 38 and 39).
 *
 * <p>The guarantees have one exception for this: a holder none of whose peers is a member when its
 * slot is granted. In exactly that case, the simulation kills the holder at the grant. No invariant
 * therefore needs an exemption.
 */
public final class RashOperator {
  private static final long DOWN_NANOS = SimScheduler.SECOND;

  private final SimulatedCluster cluster;

  /** The last agreement with peers of each group. It outlives a restore, as its holder does. */
  private final Map<String, PeerAgreement> agreements = new HashMap<>();

  private final Set<String> givenUp = new HashSet<>();

  public RashOperator(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Gives up the holder of each group that waits for one. */
  public void giveUpHolders() {
    SimCoordinator leader = cluster.raft().leader();
    if (leader == null) {
      return;
    }
    ClusterState state = leader.state();
    state
        .groups()
        .forEach((name, group) -> {
          PeerAgreement agreement = state.agreement(name);
          if (ClaimRules.isAwaitedAfterRestore(state, name)) {
            cluster.operator().sendRashly(new OperatorCommand.Resume(name));
          } else if (agreement != null && agreement.mayBeRunningWithoutLease(group)) {
            cluster.operator().sendRashly(new OperatorCommand.Failover(name, 0, "", true, false));
          }
        });
  }

  /**
   * Gives up the holders at some time during or after a restore's wait. Most of them are cut off
   * from the coordinators until later, because they would otherwise claim their leases first.
   */
  void followRestore(long downNanos) {
    long waitNanos = Restores.MAX_TTL_MILLIS * SimScheduler.MILLI;
    long orderNanos = downNanos + cluster.random().nextLong(2 * waitNanos);
    for (String group : cluster.groups()) {
      SimAgent holder = holderOf(agreements.get(group));
      if (holder != null && cluster.random().nextInt(4) != 0) {
        cutOff(holder, orderNanos + cluster.random().nextLong(2 * waitNanos));
      }
    }
    cluster
        .scheduler()
        .after(
            orderNanos,
            () -> {
              if (!cluster.isSettling()) {
                giveUpHolders();
              }
            });
  }

  private void cutOff(SimAgent holder, long nanos) {
    boolean hold = cluster.random().nextBoolean();
    for (SimCoordinator each : cluster.coordinators()) {
      cluster.links().cut(holder.index(), each.index(), nanos, hold);
      cluster.links().cut(each.index(), holder.index(), nanos, hold);
    }
  }

  /** Handles a history event when it is first applied. */
  public void onEvent(HistoryEvent event, ClusterState state) {
    String name = event.group();
    Group group = state.group(name);
    if (event.type() == HistoryEvent.Type.HOLDER_GIVEN_UP
        || (event.type() == HistoryEvent.Type.AGREEMENT_ENDED
            && event.cause() == ChangeCause.FAILOVER)) {
      givenUp.add(name);
      PeerAgreement last = agreements.get(name);
      SimAgent holder = holderOf(last);
      cluster.recordCase(
          CoverageCase.WORKING_HOLDER_GIVEN_UP,
          last != null && holder != null && holder.isActiveUnder(last.epoch()));
    } else if (event.type() == HistoryEvent.Type.LEASE_GRANTED && givenUp.remove(name)) {
      killIfNoPeerIsMember(agreements.get(name), group);
    }
    PeerAgreement agreement = state.agreement(name);
    if (agreement != null && agreement.hasAcknowledgedPeers()) {
      agreements.put(name, agreement);
    }
  }

  private void killIfNoPeerIsMember(@Nullable PeerAgreement agreement, @Nullable Group group) {
    SimAgent holder = holderOf(agreement);
    if (agreement == null
        || holder == null
        || isMember(agreement.holder(), group)
        || agreement.acknowledged().peers().stream().anyMatch(peer -> isMember(peer, group))) {
      return;
    }
    cluster.trace("fault", () -> "kill " + holder.id() + ", of which no member knows");
    cluster.scheduler().after(0, holder::crash);
    if (!cluster.isTwin(holder)) {
      cluster.scheduler().after(DOWN_NANOS, holder::restart);
    }
  }

  private @Nullable SimAgent holderOf(@Nullable PeerAgreement agreement) {
    return cluster.agents().stream()
        .filter(agent -> agreement != null && agent.isAlive(agreement.holder().incarnation()))
        .findFirst()
        .orElse(null);
  }

  private static boolean isMember(Peer peer, @Nullable Group group) {
    Member member = group == null ? null : group.member(peer.member());
    return member != null && peer.is(member);
  }
}
