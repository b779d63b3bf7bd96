package io.baton.jepsen.nemesis;

import io.baton.jepsen.checker.SentCommands;
import io.baton.jepsen.environment.GroupPlan;
import io.baton.jepsen.environment.GroupPlans;
import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.uptime.HolderFailure;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Nemeses that send operator commands while other faults are active. The commands move leases,
 * drain members, pause failover and change policies.
 */
final class PolicyActions {
  /** The modes in which an operator can move a lease to a named member. */
  private static final Set<Mode> SWITCHOVER_MODES =
      Set.of(Mode.MODE_ACTIVE_PASSIVE, Mode.MODE_N_ACTIVE);

  private static final Actor ACTOR =
      Actor.newBuilder().setName("operator").setReason("torture").build();
  private static final int MAX_DURATION_MILLIS = 8_000;
  private static final int MAX_WAIT_MILLIS = 3_000;

  private PolicyActions() {}

  static List<Nemesis> all() {
    return List.of(
        new SimpleNemesis("switchover", SWITCHOVER_MODES, PolicyActions::switchover),
        new SimpleNemesis("revoke", (s, r) -> revoke(s, VictimPicker.active(s, r), r)),
        new SimpleNemesis("failover", PolicyActions::failover),
        new SimpleNemesis("acknowledge", PolicyActions::acknowledge),
        new SimpleNemesis("drain-member", PolicyActions::drainMember),
        new SimpleNemesis("drain-host", PolicyActions::drainHost),
        new SimpleNemesis("pause-group", PolicyActions::pauseGroup),
        new SimpleNemesis("pause-cluster", (s, r) -> pause(s, "", r)),
        new SimpleNemesis("edit-policy", PolicyActions::editPolicy));
  }

  private static long randomDurationMillis(RandomGenerator random) {
    return 500L + random.nextInt(MAX_DURATION_MILLIS);
  }

  /** Returns a random slot that the member serves, or 0 if it serves none. */
  private static int slot(MemberProcess member, RandomGenerator random) {
    List<Integer> slots = List.copyOf(member.process().serving().keySet());
    return slots.isEmpty() ? 0 : VictimPicker.pick(slots, random);
  }

  /**
   * Requests a switchover to the best candidate, or to a named member that may first have to become
   * a candidate.
   */
  private static ActiveFault switchover(TestEnvironment env, RandomGenerator random) {
    MemberProcess from = VictimPicker.active(env, SWITCHOVER_MODES, random);
    GroupPlan.MemberPlan to = VictimPicker.pick(from.groupPlan().members(), random);
    boolean named = random.nextBoolean() && !to.member().equals(from.id());
    SwitchoverRequest.Builder request =
        SwitchoverRequest.newBuilder()
            .setActor(ACTOR)
            .setGroup(from.group())
            .setSlot(slot(from, random))
            .setForce(random.nextInt(4) == 0)
            .setTo(named ? to.member() : "")
            .setWaitMillis(named ? random.nextInt(MAX_WAIT_MILLIS) : 0);
    env.admin()
        .sentCommands()
        .record(SentCommands.Kind.SWITCHOVER, request.getGroup(), request.getSlot());
    return TemporaryCommand.inBackground(
        env,
        from.group() + " from " + from.id() + (named ? " to " + to.member() : ""),
        TemporaryCommand.revoking(
            env,
            from.group(),
            request.getSlot(),
            (stub, id) -> stub.switchover(request.setId(id).build())));
  }

  static ActiveFault revoke(TestEnvironment env, MemberProcess from, RandomGenerator random) {
    RevokeRequest.Builder request =
        RevokeRequest.newBuilder()
            .setActor(ACTOR)
            .setGroup(from.group())
            .setSlot(slot(from, random));
    env.admin()
        .sentCommands()
        .record(SentCommands.Kind.REVOKED, request.getGroup(), request.getSlot());
    Map<Integer, Long> epochs = new HashMap<>(from.service().epochs());
    epochs.keySet().retainAll(Set.of(request.getSlot()));
    return TemporaryCommand.inBackground(
        env,
        from.group() + "/" + request.getSlot() + " of " + from.id(),
        TemporaryCommand.revoking(
            env,
            from.group(),
            request.getSlot(),
            (stub, id) -> {
              Object response = stub.revoke(request.setId(id).build());
              env.onFailure(from, HolderFailure.Kind.REVOKED, epochs, () -> true);
              return response;
            }));
  }

  /**
   * Requests a failover, whether or not the slot is waiting for one. The target is the best
   * candidate, or a named member that may be unhealthy or lagging.
   */
  private static ActiveFault failover(TestEnvironment env, RandomGenerator random) {
    GroupPlan groupPlan = pickGroup(env, GroupPlan::isDecidedByOperator, random);
    GroupPlan.MemberPlan to = VictimPicker.pick(groupPlan.members(), random);
    boolean named = SWITCHOVER_MODES.contains(groupPlan.mode()) && random.nextInt(3) == 0;
    FailoverRequest.Builder request =
        FailoverRequest.newBuilder()
            .setActor(ACTOR)
            .setGroup(groupPlan.name())
            .setSlot(random.nextInt(Math.max(1, groupPlan.spec().getSlots())))
            .setTo(named ? to.member() : "");
    env.admin()
        .sentCommands()
        .record(SentCommands.Kind.FAILOVER, request.getGroup(), request.getSlot());
    return TemporaryCommand.inBackground(
        env,
        groupPlan.name() + "/" + request.getSlot() + (named ? " to " + to.member() : ""),
        (stub, id) -> stub.failover(request.setId(id).build()));
  }

  /** Acknowledges a group's failovers, whether or not its flap budget is exhausted. */
  private static ActiveFault acknowledge(TestEnvironment env, RandomGenerator random) {
    GroupPlan groupPlan = pickGroup(env, t -> t.spec().getFailover().getFlapBudget() > 0, random);
    AcknowledgeRequest.Builder request =
        AcknowledgeRequest.newBuilder().setActor(ACTOR).setGroup(groupPlan.name());
    return TemporaryCommand.inBackground(
        env, groupPlan.name(), (stub, id) -> stub.acknowledge(request.setId(id).build()));
  }

  /**
   * Picks a group. Half of the time, it picks one that matches {@code mayWait}, if there is one.
   */
  private static GroupPlan pickGroup(
      TestEnvironment env, Predicate<GroupPlan> mayWait, RandomGenerator random) {
    List<GroupPlan> waiting = env.groupPlans().stream().filter(mayWait).toList();
    return waiting.isEmpty() || random.nextBoolean()
        ? VictimPicker.group(env, random)
        : VictimPicker.pick(waiting, random);
  }

  private static ActiveFault drainMember(TestEnvironment env, RandomGenerator random) {
    MemberProcess member = VictimPicker.activeOrOther(env, random);
    return drain(
        env,
        member.group() + "/" + member.id(),
        DrainRequest.newBuilder()
            .setActor(ACTOR)
            .setMember(MemberName.newBuilder().setGroup(member.group()).setMember(member.id()))
            .build(),
        random);
  }

  /** Drains a host, which affects one member of each group. */
  private static ActiveFault drainHost(TestEnvironment env, RandomGenerator random) {
    String host = VictimPicker.activeOrOther(env, random).machine();
    return drain(
        env, host, DrainRequest.newBuilder().setActor(ACTOR).setHost(host).build(), random);
  }

  private static ActiveFault drain(
      TestEnvironment env, String detail, DrainRequest request, RandomGenerator random) {
    return TemporaryCommand.withUndo(
        env,
        request.getMember().getGroup(),
        detail,
        randomDurationMillis(random),
        (stub, id) -> stub.drain(request.toBuilder().setId(id).build()),
        (stub, id) -> stub.drain(request.toBuilder().setId(id).setUndrain(true).build()));
  }

  private static ActiveFault pauseGroup(TestEnvironment env, RandomGenerator random) {
    return pause(env, VictimPicker.group(env, random).name(), random);
  }

  /**
   * Pauses a group, or the whole cluster if the name is empty. Half of the pauses have an expiry
   * time.
   */
  private static ActiveFault pause(TestEnvironment env, String group, RandomGenerator random) {
    PauseRequest request =
        PauseRequest.newBuilder()
            .setActor(ACTOR)
            .setGroup(group)
            .setMillis(random.nextBoolean() ? randomDurationMillis(random) : 0)
            .build();
    return TemporaryCommand.withUndo(
        env,
        group,
        group.isEmpty() ? "everything" : group,
        randomDurationMillis(random),
        (stub, id) -> stub.pause(request.toBuilder().setId(id).build()),
        (stub, id) ->
            stub.pause(request.toBuilder().setId(id).clearMillis().setResume(true).build()));
  }

  /** Changes a group's policy with a compare-and-set, as a tool would. */
  private static ActiveFault editPolicy(TestEnvironment env, RandomGenerator random) {
    GroupPlan groupPlan = VictimPicker.group(env, random);
    int choice = random.nextInt(4);
    GroupSpec.Builder edit = GroupSpec.newBuilder();
    String setting =
        switch (choice) {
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
            edit.setPreference(GroupPlans.preference(groupPlan, random));
            yield "preference";
          }
        };
    return TemporaryCommand.runInBackground(
        env, groupPlan.name() + " " + setting, () -> edit(env, groupPlan.name(), edit));
  }

  private static void edit(TestEnvironment env, String group, GroupSpec.Builder edit) {
    GetGroupRequest read = GetGroupRequest.newBuilder().setName(group).build();
    long revision = env.admin().read(stub -> stub.getGroup(read)).getGroup().getSpecRevision();
    var _ =
        env.admin()
            .command((stub, id) ->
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
