package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.GroupPlan;
import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.UpdateGroupRequest;
import java.util.List;
import java.util.random.RandomGenerator;

/** Nemeses that perform ordinary operator and service actions while other faults are active. */
final class OperatorActions {
  private OperatorActions() {}

  static List<Nemesis> all() {
    return List.of(
        new SimpleNemesis("change-ttl", OperatorActions::changeTtl),
        new SimpleNemesis("recreate-group", OperatorActions::recreateGroup),
        new SimpleNemesis("resign", OperatorActions::resign),
        new SimpleNemesis("fail-member", OperatorActions::fail),
        new SimpleNemesis("close-member", OperatorActions::close),
        new SimpleNemesis("transfer-leader", OperatorActions::transfer));
  }

  private static ActiveFault changeTtl(TestEnvironment scene, RandomGenerator random) {
    String group = VictimPicker.team(scene, random).name();
    long ttl = 2_000 + 500L * random.nextInt(10);
    return TemporaryCommand.inBackground(
        scene,
        group + " " + ttl + " ms",
        (stub, id) ->
            stub.updateGroup(
                UpdateGroupRequest.newBuilder()
                    .setId(id)
                    .setName(group)
                    .setSpec(GroupSpec.newBuilder().setTtlMillis(ttl))
                    .build()));
  }

  /** Deletes and recreates a group. Its members must rejoin on their own. */
  private static ActiveFault recreateGroup(TestEnvironment scene, RandomGenerator random) {
    GroupPlan team = VictimPicker.team(scene, random);
    GroupRecreation recreation = new GroupRecreation(scene, team);
    BackgroundTask work = BackgroundTask.start("operator", stop -> recreation.run());
    return ActiveFault.settling(team.name(), work::close);
  }

  private static ActiveFault resign(TestEnvironment scene, RandomGenerator random) {
    MemberProcess member = VictimPicker.active(scene, random);
    member.resign();
    return ActiveFault.moment(member.id());
  }

  private static ActiveFault fail(TestEnvironment scene, RandomGenerator random) {
    MemberProcess member = VictimPicker.active(scene, random);
    member.fail();
    return ActiveFault.moment(member.id());
  }

  private static ActiveFault close(TestEnvironment scene, RandomGenerator random) {
    MemberProcess member = VictimPicker.active(scene, random);
    member.close();
    return ActiveFault.until(member.id(), member::ensureRunning);
  }

  /** Stops the leader with SIGTERM, which makes it transfer leadership. */
  private static ActiveFault transfer(TestEnvironment scene, RandomGenerator random) {
    int leader = VictimPicker.leader(scene, random);
    scene.coordinators().terminate(leader);
    return ActiveFault.until(
        scene.cluster().id(leader), () -> scene.coordinators().ensureRunning(leader));
  }
}
