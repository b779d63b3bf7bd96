package io.baton.jepsen.nemesis;

import io.baton.jepsen.scene.Member;
import io.baton.jepsen.scene.Scene;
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
  private static final int SHORTEST_STOP_MILLIS = 2_000;
  private static final int LONGEST_STOP_MILLIS = 14_000;

  private SlowHandovers() {}

  static List<Nemesis> all() {
    return List.of(
        new Named("slow-handover", SlowHandovers::await),
        new Named("force-handover", SlowHandovers::force),
        new Named("abort-handover", SlowHandovers::abort),
        new Named("slow-resign", SlowHandovers::resign),
        new Named("slow-close", SlowHandovers::close));
  }

  /** An active member whose next stop takes {@code millis}. */
  private record SlowHolder(Member member, long millis) {
    static SlowHolder draw(Scene scene, RandomGenerator random) {
      Member member = Pick.active(scene, random);
      long millis = random.nextInt(SHORTEST_STOP_MILLIS, LONGEST_STOP_MILLIS);
      if (member.team().isShared() || random.nextBoolean()) {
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
    Stroke drain(Scene scene, long afterMillis, Order.Command... then) {
      DrainRequest drain = DrainRequest.newBuilder().setActor(ACTOR).setMember(name()).build();
      List<Order.Command> later = new ArrayList<>(List.of(then));
      later.add((stub, id) -> stub.drain(drain.toBuilder().setId(id).setUndrain(true).build()));
      return Order.takenBack(
          scene,
          toString(),
          afterMillis,
          (stub, id) -> stub.drain(drain.toBuilder().setId(id).build()),
          later.toArray(Order.Command[]::new));
    }

    @Override
    public String toString() {
      return "%s/%s, which stops in %d ms".formatted(member.group(), member.id(), millis);
    }
  }

  /** The stop finishes, or the group's {@code on-demote-deadline} policy applies. */
  private static Stroke await(Scene scene, RandomGenerator random) {
    SlowHolder holder = SlowHolder.draw(scene, random);
    return holder.drain(scene, holder.millis);
  }

  private static Stroke force(Scene scene, RandomGenerator random) {
    SlowHolder holder = SlowHolder.draw(scene, random);
    ForceHandoverRequest.Builder request =
        ForceHandoverRequest.newBuilder().setActor(ACTOR).setSelector(holder.selector(random));
    return holder.drain(
        scene,
        random.nextLong(holder.millis),
        (stub, id) -> stub.forceHandover(request.setId(id).build()));
  }

  private static Stroke abort(Scene scene, RandomGenerator random) {
    SlowHolder holder = SlowHolder.draw(scene, random);
    AbortHandoverRequest.Builder request =
        AbortHandoverRequest.newBuilder().setActor(ACTOR).setSelector(holder.selector(random));
    return holder.drain(
        scene,
        random.nextLong(holder.millis),
        (stub, id) -> stub.abortHandover(request.setId(id).build()));
  }

  private static Stroke resign(Scene scene, RandomGenerator random) {
    SlowHolder holder = SlowHolder.draw(scene, random);
    holder.member.resign();
    return Stroke.moment(holder.toString());
  }

  private static Stroke close(Scene scene, RandomGenerator random) {
    SlowHolder holder = SlowHolder.draw(scene, random);
    holder.member.close();
    return Stroke.until(holder.toString(), holder.member::ensureRunning);
  }
}
