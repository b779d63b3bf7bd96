package io.baton.coordinator.state.invariants;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.JoinBuilder;
import io.baton.coordinator.state.ScenarioWords;
import io.baton.coordinator.state.SpecWords;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.LeaseClaim;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.incident.WorkTimes;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Peer;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.policy.PromiseRules;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.List;

/** Draws the commands of an outage for one group with hold-if-peers-agree. */
final class LikelyClaimCommand {
  private static final String GROUP = "held";

  private LikelyClaimCommand() {}

  /** Returns a command that leads towards an expired lease, or one that follows it. */
  static Command draw(ClusterState state, SeededRandom dice) {
    Group group = state.group(GROUP);
    if (group == null) {
      return new GroupCommand.CreateGroup(
          GROUP,
          SpecWords.spec(
              new ScenarioWords("create " + GROUP + " on-loss=hold-if-peers-agree"),
              GroupSpec.DEFAULT));
    }
    if (state.sessions().size() < 2) {
      return TestCommands.openSession("agent");
    }
    long session = dice.pick(List.copyOf(state.sessions())).id();
    PeerAgreement agreement = state.agreement(GROUP);
    Lease lease = group.lease(0);
    if (agreement != null && agreement.mayBeRunningWithoutLease(group)) {
      Peer peer = dice.pick(agreement.acknowledged().peers());
      if (agreement.expiry() == null && dice.oneIn(2)) {
        return new OperatorCommand.Failover(GROUP, 0, "", true, false);
      }
      return dice.oneIn(3)
          ? new AgentCommand.ReportPromises(
              GROUP, peer.member(), peer.incarnation(), !dice.oneIn(4))
          : new AgentCommand.ClaimLease(
              join(session, agreement.holder().member()).build(),
              new LeaseClaim(
                  dice.maybeOffByOne(agreement.epoch()), List.of(peer), state.revision(), null));
    }
    List<Member> awaited = PromiseRules.awaitedPeers(state, group);
    if (!awaited.isEmpty()) {
      Member peer = dice.pick(awaited);
      return new AgentCommand.EndPromises(peer.session(), GROUP, peer.joinRevision());
    }
    PendingDelay.Kind kind = PendingDelay.Kind.LAST_PROMISE;
    PendingDelay lastPromise = state.pendingDelay(PendingDelay.keyOf(GROUP, kind, 0));
    if (lastPromise != null) {
      return new LeaderCommand.WaitOver(GROUP, kind, 0, lastPromise.revision());
    }
    if (lease == null || group.members().size() < 2) {
      return join(session, dice.pick("a", "b", "c")).build();
    }
    if (dice.oneIn(20)) {
      long epoch = dice.maybeOffByOne(lease.epoch());
      return new AgentCommand.ReportWorkTimes(
          GROUP, lease.member(), new WorkTimes(epoch, 1_000, 2_000, lease.epoch(), 3_000, 0));
    }
    if (!lease.started()) {
      return new AgentCommand.Started(lease.session(), GROUP, 0, lease.epoch(), false);
    }
    if (agreement != null && !agreement.offered().equals(agreement.acknowledged())) {
      return new AgentCommand.AcknowledgePeers(
          agreement.session(), GROUP, agreement.epoch(), agreement.offered().revision());
    }
    return new LeaderCommand.Expire(
        lease.session(),
        GROUP,
        state.requireSession(lease.session()).renewalNumber(),
        group.info().specRevision(),
        0);
  }

  private static JoinBuilder join(long session, String member) {
    return JoinBuilder.of(session, GROUP, member)
        .as(member + "-1")
        .withReadiness(MemberReadiness.READY)
        .on(new MemberLocation("", "", 1, member + ":7100"));
  }
}
