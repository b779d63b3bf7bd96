package io.baton.coordinator.state.invariants;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.replica.AbsentCopies;
import io.baton.coordinator.state.replica.InSyncSet;
import io.baton.coordinator.state.replica.Lineage;
import io.baton.coordinator.state.replica.ReplicaActivity;
import io.baton.coordinator.state.replica.ReplicaDetails;
import io.baton.coordinator.state.replica.ReplicaRecord;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.replica.ReplicaTask;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Generates a random command about a member's copy of the data in a group with replication. */
final class LikelyReplicationCommand {
  private LikelyReplicationCommand() {}

  static Command draw(ClusterState state, SeededRandom dice, Member member) {
    String name = member.group();
    Group group = state.requireGroup(name);
    ReplicatedData data = Objects.requireNonNull(group.replication());
    Lease lease = group.lease(0);
    if (lease != null && data.isIntact(lease) && !lease.started() && dice.oneIn(2)) {
      return new AgentCommand.Started(lease.session(), name, 0, lease.epoch(), false);
    }
    if (lease != null && dice.oneIn(4)) {
      Map<String, String> members = new TreeMap<>();
      data.replicas()
          .forEach((id, replica) -> members.put(id, dice.oneIn(6) ? "other" : replica.dataId()));
      return new AgentCommand.ProposeInSync(
          lease.session(),
          name,
          new InSyncSet(
              dice.maybeOffByOne(lease.epoch()),
              dice.maybeOffByOne(data.inSync().sequence() + 1),
              members,
              0));
    }
    PendingDelay delay =
        state.pendingDelay(
            PendingDelay.keyOf(
                name, dice.pick(PendingDelay.Kind.POSITIONS, PendingDelay.Kind.CATCH_UP), 0));
    if (delay != null && dice.oneIn(3)) {
      return new LeaderCommand.WaitOver(name, delay.kind(), 0, delay.revision());
    }
    if (state.cluster().has(ReplayRule.DATA_BEFORE_POLICY)
        && dice.oneIn(lease != null && lease.started() ? 2 : 10)) {
      String copy =
          data.replicas().keySet().stream()
              .filter(id -> group.member(id) == null)
              .findFirst()
              .orElse(member.id());
      PendingDelay absence = state.pendingDelay(AbsentCopies.delayKey(name, data.replica(copy)));
      return absence != null && dice.oneIn(2)
          ? new LeaderCommand.WaitOver(name, absence.kind(), absence.number(), absence.revision())
          : dice.<Command>pick(
              new OperatorCommand.ForgetReplica(name, copy),
              new OperatorCommand.StartReplicaTask(
                  name, member.id(), dice.pick(ReplicaTask.Kind.values())));
    }
    return dice.oneIn(20)
        ? new OperatorCommand.Failover(name, 0, member.id(), false, true)
        : new AgentCommand.ReportReplica(
            member.session(),
            name,
            member.joinRevision(),
            report(data, lease, dice, member),
            dice.oneIn(2) ? null : MemberReadiness.READY,
            "");
  }

  private static ReplicaReport report(
      ReplicatedData data, Lease lease, SeededRandom dice, Member member) {
    ReplicaRecord known = data.replica(member.id());
    Lineage latest = data.lineages().latest();
    long offset = dice.oneIn(30) ? 0 : dice.pick(known.offset() + 1, latest.highestOffset());
    return new ReplicaReport(
        known.reportOf(member).sequence() + 1,
        !known.hasData() || dice.oneIn(20) ? dice.pick("", "x", "y", "z") : known.dataId(),
        offset,
        latest.epoch(),
        dice.oneIn(8) ? 0 : data.succession().positionRequest(),
        dice.oneIn(4) ? 0 : known.lineage(),
        offset,
        Map.of(),
        true,
        dice.oneIn(8)
            ? null
            : new ReplicaDetails(
                dice.oneIn(2) ? OptionalLong.empty() : OptionalLong.of(offset),
                dice.oneIn(10) ? "paused" : "",
                "",
                "",
                !dice.oneIn(4),
                lease == null || dice.oneIn(4) ? 0 : lease.epoch(),
                lease == null ? 0 : lease.epoch(),
                List.of(ReplicaTask.Kind.values()),
                known.task() == null || dice.oneIn(2) ? 0 : known.task().revision(),
                "",
                new ReplicaActivity(
                    "step " + offset, known.reportOf(member).sequence() % 2 == 0, 0)));
  }
}
