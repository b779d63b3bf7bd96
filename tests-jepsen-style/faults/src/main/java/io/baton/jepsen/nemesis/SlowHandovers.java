package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.uptime.Impairment;
import io.baton.proto.v1.AbortHandoverRequest;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.ForceHandoverRequest;
import io.baton.proto.v1.HandoverSelector;
import io.baton.proto.v1.MemberName;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Planned handovers whose holder takes several TTLs to stop. The operator waits, forces or aborts,
 * or the holder resigns or closes its agent by itself.
 */
final class SlowHandovers {
  private static final Actor ACTOR =
      Actor.newBuilder().setName("operator").setReason("torture").build();
  private static final int MIN_STOP_MILLIS = 2_000;
  private static final int MAX_STOP_MILLIS = 14_000;
  private static final int MIN_STUBBORN_MILLIS = 11_000;
  private static final int MAX_STUBBORN_MILLIS = 26_000;

  private SlowHandovers() {}

  static List<Nemesis> all() {
    return List.of(
        new SimpleNemesis("slow-handover", SlowHandovers::await),
        new SimpleNemesis("force-handover", SlowHandovers::force),
        new SimpleNemesis("abort-handover", SlowHandovers::abort),
        new SimpleNemesis("stubborn-stop", (env, random) -> stubborn(env, random, true)),
        new SimpleNemesis("failing-stop", (env, random) -> stubborn(env, random, false)),
        new SimpleNemesis("slow-resign", SlowHandovers::resign),
        new SimpleNemesis("slow-close", SlowHandovers::close));
  }

  /** An active member whose next stop takes {@code millis}. */
  private record SlowHolder(MemberProcess member, long millis) {
    static SlowHolder pick(TestEnvironment env, RandomGenerator random) {
      MemberProcess member = VictimPicker.active(env, random);
      long millis = random.nextInt(MIN_STOP_MILLIS, MAX_STOP_MILLIS);
      // A task delays onPassive without an event that shows it.
      env.impairUntilRecovery(Impairment.BUSY.of(member.id()));
      if (member.groupPlan().isSharded() || random.nextBoolean()) {
        member.stopSlowly(millis);
      } else {
        member.startTask(millis);
      }
      return new SlowHolder(member, millis);
    }

    MemberName name() {
      return MemberName.newBuilder().setGroup(member.group()).setMember(member.id()).build();
    }

    HandoverSelector selector(RandomGenerator random) {
      HandoverSelector.Builder selector = HandoverSelector.newBuilder();
      return (random.nextBoolean()
              ? selector.setMember(name())
              : selector.setHost(member.machine()))
          .build();
    }

    /** Drains the member, and sends the given commands after {@code afterMillis}. */
    ActiveFault drain(TestEnvironment env, long afterMillis, TemporaryCommand.Command... then) {
      DrainRequest drain = DrainRequest.newBuilder().setActor(ACTOR).setMember(name()).build();
      List<TemporaryCommand.Command> later = new ArrayList<>(List.of(then));
      later.add((stub, id) -> stub.drain(drain.toBuilder().setId(id).setUndrain(true).build()));
      return TemporaryCommand.withUndo(
          env,
          member.group(),
          toString(),
          afterMillis,
          (stub, id) -> stub.drain(drain.toBuilder().setId(id).build()),
          later.toArray(TemporaryCommand.Command[]::new));
    }

    @Override
    public String toString() {
      return "%s/%s, which stops in %d ms".formatted(member.group(), member.id(), millis);
    }
  }

  /**
   * Drains the holder and waits. Either the stop finishes, or the group's {@code
   * on-demote-deadline} policy applies.
   */
  private static ActiveFault await(TestEnvironment env, RandomGenerator random) {
    SlowHolder holder = SlowHolder.pick(env, random);
    return holder.drain(env, holder.millis);
  }

  /** Drains a holder whose work ignores interrupts, and may outlast two deadlines and a TTL. */
  private static ActiveFault stubborn(TestEnvironment env, RandomGenerator random, boolean blocks) {
    MemberProcess member = VictimPicker.active(env, random);
    long millis = random.nextInt(MIN_STUBBORN_MILLIS, MAX_STUBBORN_MILLIS);
    env.impairUntilRecovery(Impairment.BUSY.of(member.id()));
    member.stopStubbornly(millis, blocks);
    return new SlowHolder(member, millis).drain(env, millis);
  }

  private static ActiveFault force(TestEnvironment env, RandomGenerator random) {
    SlowHolder holder = SlowHolder.pick(env, random);
    ForceHandoverRequest.Builder request =
        ForceHandoverRequest.newBuilder().setActor(ACTOR).setSelector(holder.selector(random));
    return holder.drain(
        env,
        random.nextLong(holder.millis),
        TemporaryCommand.revoking(
            env,
            holder.member::equals,
            (stub, id) -> stub.forceHandover(request.setId(id).build())));
  }

  private static ActiveFault abort(TestEnvironment env, RandomGenerator random) {
    SlowHolder holder = SlowHolder.pick(env, random);
    AbortHandoverRequest.Builder request =
        AbortHandoverRequest.newBuilder().setActor(ACTOR).setSelector(holder.selector(random));
    return holder.drain(
        env,
        random.nextLong(holder.millis),
        (stub, id) -> stub.abortHandover(request.setId(id).build()));
  }

  private static ActiveFault resign(TestEnvironment env, RandomGenerator random) {
    SlowHolder holder = SlowHolder.pick(env, random);
    holder.member.resign();
    return ActiveFault.instantaneous(holder.toString());
  }

  private static ActiveFault close(TestEnvironment env, RandomGenerator random) {
    SlowHolder holder = SlowHolder.pick(env, random);
    holder.member.close();
    return ActiveFault.until(holder.toString(), holder.member::ensureRunning);
  }
}
