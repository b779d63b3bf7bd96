package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.GroupPlan;
import io.baton.jepsen.environment.GroupPlans;
import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.proto.v1.AcknowledgeRequest;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.FailoverPolicy;
import io.baton.proto.v1.FailoverRequest;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.MemberName;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.PauseRequest;
import io.baton.proto.v1.RevokeRequest;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.UpdateGroupRequest;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Nemeses that send operator commands while other faults are active. The commands move leases,
 * drain members, pause failover and change policies.
 */
final class PolicyActions {
  /** The modes in which an operator can move a lease to a named member. */
  private static final Set<Mode> BY_HAND = Set.of(Mode.MODE_ACTIVE_PASSIVE, Mode.MODE_N_ACTIVE);

  private static final Actor ACTOR =
      Actor.newBuilder().setName("operator").setReason("torture").build();
  private static final int LONGEST_MILLIS = 8_000;
  private static final int LONGEST_WAIT_MILLIS = 3_000;

  private PolicyActions() {}

  static List<Nemesis> all() {
    return List.of(
        new SimpleNemesis("switchover", BY_HAND, PolicyActions::switchover),
        new SimpleNemesis("revoke", PolicyActions::revoke),
        new SimpleNemesis("failover", PolicyActions::failover),
        new SimpleNemesis("acknowledge", PolicyActions::acknowledge),
        new SimpleNemesis("drain-member", PolicyActions::drainMember),
        new SimpleNemesis("drain-host", PolicyActions::drainHost),
        new SimpleNemesis("pause-group", PolicyActions::pauseGroup),
        new SimpleNemesis("pause-cluster", (s, r) -> pause(s, "", r)),
        new SimpleNemesis("edit-policy", PolicyActions::editPolicy));
  }

  private static long aWhile(RandomGenerator random) {
    return 500L + random.nextInt(LONGEST_MILLIS);
  }

  /** Returns a random slot that the member serves, or 0 if it serves none. */
  private static int slot(MemberProcess member, RandomGenerator random) {
    List<Integer> slots = List.copyOf(member.process().serving().keySet());
    return slots.isEmpty() ? 0 : VictimPicker.one(slots, random);
  }

  /**
   * Requests a switchover to the best candidate, or to a named member that may first have to become
   * a candidate.
   */
  private static ActiveFault switchover(TestEnvironment scene, RandomGenerator random) {
    MemberProcess from = VictimPicker.active(scene, BY_HAND, random);
    GroupPlan.Seat to = VictimPicker.one(from.team().seats(), random);
    boolean named = random.nextBoolean() && !to.member().equals(from.id());
    SwitchoverRequest.Builder request =
        SwitchoverRequest.newBuilder()
            .setActor(ACTOR)
            .setGroup(from.group())
            .setSlot(slot(from, random))
            .setForce(random.nextInt(4) == 0)
            .setTo(named ? to.member() : "")
            .setWaitMillis(named ? random.nextInt(LONGEST_WAIT_MILLIS) : 0);
    return TemporaryCommand.inBackground(
        scene,
        from.group() + " from " + from.id() + (named ? " to " + to.member() : ""),
        (stub, id) -> stub.switchover(request.setId(id).build()));
  }

  private static ActiveFault revoke(TestEnvironment scene, RandomGenerator random) {
    MemberProcess from = VictimPicker.active(scene, random);
    RevokeRequest.Builder request =
        RevokeRequest.newBuilder()
            .setActor(ACTOR)
            .setGroup(from.group())
            .setSlot(slot(from, random));
    return TemporaryCommand.inBackground(
        scene,
        from.group() + "/" + request.getSlot() + " of " + from.id(),
        (stub, id) -> stub.revoke(request.setId(id).build()));
  }

  /**
   * Requests a failover, whether or not the slot is waiting for one. The target is the best
   * candidate, or a named member that may be unhealthy or lagging.
   */
  private static ActiveFault failover(TestEnvironment scene, RandomGenerator random) {
    GroupPlan team = teamThatWaits(scene, GroupPlan::isDecidedByOperator, random);
    GroupPlan.Seat to = VictimPicker.one(team.seats(), random);
    boolean named = BY_HAND.contains(team.mode()) && random.nextInt(3) == 0;
    FailoverRequest.Builder request =
        FailoverRequest.newBuilder()
            .setActor(ACTOR)
            .setGroup(team.name())
            .setSlot(random.nextInt(Math.max(1, team.spec().getSlots())))
            .setTo(named ? to.member() : "");
    return TemporaryCommand.inBackground(
        scene,
        team.name() + "/" + request.getSlot() + (named ? " to " + to.member() : ""),
        (stub, id) -> stub.failover(request.setId(id).build()));
  }

  /** Acknowledges a group's failovers, whether or not its flap budget is exhausted. */
  private static ActiveFault acknowledge(TestEnvironment scene, RandomGenerator random) {
    GroupPlan team = teamThatWaits(scene, t -> t.spec().getFailover().getFlapBudget() > 0, random);
    AcknowledgeRequest.Builder request =
        AcknowledgeRequest.newBuilder().setActor(ACTOR).setGroup(team.name());
    return TemporaryCommand.inBackground(
        scene, team.name(), (stub, id) -> stub.acknowledge(request.setId(id).build()));
  }

  /**
   * Picks a group. Half of the time, it picks one that matches {@code mayWait}, if there is one.
   */
  private static GroupPlan teamThatWaits(
      TestEnvironment scene, Predicate<GroupPlan> mayWait, RandomGenerator random) {
    List<GroupPlan> waiting = scene.teams().stream().filter(mayWait).toList();
    return waiting.isEmpty() || random.nextBoolean()
        ? VictimPicker.team(scene, random)
        : VictimPicker.one(waiting, random);
  }

  private static ActiveFault drainMember(TestEnvironment scene, RandomGenerator random) {
    MemberProcess member = VictimPicker.activeOrOther(scene, random);
    return drain(
        scene,
        member.group() + "/" + member.id(),
        DrainRequest.newBuilder()
            .setActor(ACTOR)
            .setMember(MemberName.newBuilder().setGroup(member.group()).setMember(member.id()))
            .build(),
        random);
  }

  /** Drains a host, which affects one member of each group. */
  private static ActiveFault drainHost(TestEnvironment scene, RandomGenerator random) {
    String host = VictimPicker.activeOrOther(scene, random).machine();
    return drain(
        scene, host, DrainRequest.newBuilder().setActor(ACTOR).setHost(host).build(), random);
  }

  private static ActiveFault drain(
      TestEnvironment scene, String detail, DrainRequest request, RandomGenerator random) {
    return TemporaryCommand.takenBack(
        scene,
        detail,
        aWhile(random),
        (stub, id) -> stub.drain(request.toBuilder().setId(id).build()),
        (stub, id) -> stub.drain(request.toBuilder().setId(id).setUndrain(true).build()));
  }

  private static ActiveFault pauseGroup(TestEnvironment scene, RandomGenerator random) {
    return pause(scene, VictimPicker.team(scene, random).name(), random);
  }

  /**
   * Pauses a group, or the whole cluster if the name is empty. Half of the pauses have an expiry
   * time.
   */
  private static ActiveFault pause(TestEnvironment scene, String group, RandomGenerator random) {
    PauseRequest request =
        PauseRequest.newBuilder()
            .setActor(ACTOR)
            .setGroup(group)
            .setMillis(random.nextBoolean() ? aWhile(random) : 0)
            .build();
    return TemporaryCommand.takenBack(
        scene,
        group.isEmpty() ? "everything" : group,
        aWhile(random),
        (stub, id) -> stub.pause(request.toBuilder().setId(id).build()),
        (stub, id) ->
            stub.pause(request.toBuilder().setId(id).clearMillis().setResume(true).build()));
  }

  /** Changes a group's policy with a compare-and-set, as a tool would. */
  private static ActiveFault editPolicy(TestEnvironment scene, RandomGenerator random) {
    GroupPlan team = VictimPicker.team(scene, random);
    int lot = random.nextInt(4);
    GroupSpec.Builder edit = GroupSpec.newBuilder();
    String what =
        switch (lot) {
          case 0 -> {
            edit.setFailover(
                FailoverPolicy.newBuilder().setCoolDownMillis(GroupPlans.coolDown(random)));
            yield "cool-down";
          }
          case 1 -> {
            edit.setFailover(FailoverPolicy.newBuilder().setFailback(GroupPlans.failback(random)));
            yield "failback";
          }
          case 2 -> {
            edit.setMinActive(random.nextInt(2));
            yield "min-active";
          }
          default -> {
            edit.setPreference(GroupPlans.preference(team, random));
            yield "preference";
          }
        };
    return TemporaryCommand.done(
        scene, team.name() + " " + what, () -> edit(scene, team.name(), edit));
  }

  private static void edit(TestEnvironment scene, String group, GroupSpec.Builder edit) {
    GetGroupRequest read = GetGroupRequest.newBuilder().setName(group).build();
    long revision = scene.admin().read(stub -> stub.getGroup(read)).getGroup().getSpecRevision();
    var unused =
        scene
            .admin()
            .command(
                (stub, id) ->
                    stub.updateGroup(
                        UpdateGroupRequest.newBuilder()
                            .setId(id)
                            .setActor(ACTOR)
                            .setName(group)
                            .setSpec(edit)
                            .setIfRevision(revision)
                            .build()));
  }
}
