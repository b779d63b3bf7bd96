package io.baton.jepsen.operations.conditions;

import static io.baton.jepsen.operations.conditions.Condition.condition;
import static io.baton.jepsen.operations.conditions.Level.DOWN;
import static io.baton.jepsen.operations.conditions.Level.WARNING;

import java.util.List;

/** The conditions that an operator has caused, or that wait for an operator. */
final class OperatorConditions {
  private OperatorConditions() {}

  static List<Condition> all() {
    return List.of(
        condition("a paused group")
            .given(scene -> scene.service("orders", 2))
            .when(scene -> scene.run("baton pause orders --reason 'schema change'"))
            .shows(WARNING, "group-paused", "orders is paused", "schema change")
            .prints("baton resume orders"),
        condition("a paused cluster")
            .when(scene -> scene.run("baton pause --cluster --reason 'switch upgrade'"))
            .shows(WARNING, "paused", "the cluster is paused", "switch upgrade")
            .prints("baton resume --cluster"),
        condition("a drained member")
            .given(scene -> scene.service("media", 3))
            .when(scene -> scene.operator().drain("media", "media-2"))
            .shows(WARNING, "member-drained", "media-2", "is drained")
            .prints("baton undrain media media-2"),
        condition("a drained host")
            .given(scene -> scene.service("files", 3))
            .when(scene -> scene.run("baton drain --host host-files-1"))
            .shows(WARNING, "member-drained", "host-files-1 is drained")
            .prints("baton undrain --host host-files-1"),
        condition("a manual failover")
            .given(scene -> scene.service("ledger", 3, "failover: manual"))
            .when(scene -> crash(scene, "ledger", "ledger-1"))
            .shows(WARNING, "manual-failover", "ledger is waiting for a manual failover")
            .overall(DOWN, DOWN.exitCode)
            .prints("baton failover ledger"),
        condition("an exhausted flap budget")
            .given(scene -> scene.service("queue", 4, "flap-budget: 1"))
            .when(scene -> {
              crash(scene, "queue", "queue-1");
              scene.group("queue").awaitActive("queue-2");
              crash(scene, "queue", "queue-2");
            })
            .shows(WARNING, "flapping", "queue has exhausted its flap budget")
            .overall(DOWN, DOWN.exitCode)
            .prints("baton ack queue"),
        condition("a handover that hangs")
            .given(scene -> scene.service("export", 2, "demote-deadline: 1h"))
            .when(scene -> {
              scene.member("export-1").hangsWhenStopping = true;
              scene.group("export").switchoverTo("export-2");
            })
            .shows(WARNING, "handover-pending", "export-1", "is finishing its work")
            .prints("--force"));
  }

  /** Lets the active member fail for good. A member that recovered would get its role back. */
  private static void crash(Scene scene, String group, String member) {
    scene.member(member).group().unhealthy("out of memory");
    scene.member(member).group().fail("out of memory");
    scene.waitUntil(
        member + " has lost its lease",
        () ->
            scene.operator().groups().get(group).getLeasesList().stream()
                .noneMatch(lease -> lease.getMember().equals(member)));
    scene.stop(member);
  }
}
