package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.CoordinatorSet;
import io.baton.jepsen.environment.GroupPlan;
import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.proto.v1.Mode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Picks random targets for faults. */
final class VictimPicker {
  private VictimPicker() {}

  /** Returns a random coordinator. */
  static int coordinator(TestEnvironment scene, RandomGenerator random) {
    return one(scene.coordinators().present(), random);
  }

  /** Returns the leader, or a random coordinator if there is no leader. */
  static int leader(TestEnvironment scene, RandomGenerator random) {
    CoordinatorSet all = scene.coordinators();
    int leader = all.leader().orElse(-1);
    return all.present().contains(leader) ? leader : coordinator(scene, random);
  }

  /** Returns a random follower. */
  static int follower(TestEnvironment scene, RandomGenerator random) {
    int leader = leader(scene, random);
    return one(scene.coordinators().present().stream().filter(i -> i != leader).toList(), random);
  }

  /** Returns the leader half of the time, and a random coordinator otherwise. */
  static int leaderOrOther(TestEnvironment scene, RandomGenerator random) {
    return random.nextBoolean() ? leader(scene, random) : coordinator(scene, random);
  }

  /**
   * Picks a coordinator like {@link #leaderOrOther}, and requires it to be running.
   *
   * @throws IllegalStateException if another fault has already stopped the coordinator
   */
  static int running(TestEnvironment scene, RandomGenerator random) {
    int victim = leaderOrOther(scene, random);
    if (!scene.cluster().isRunning(victim)) {
      throw new IllegalStateException(scene.cluster().id(victim) + " is not running");
    }
    return victim;
  }

  /** Returns a random running member, or any member if none is running. */
  static MemberProcess member(TestEnvironment scene, RandomGenerator random) {
    List<MemberProcess> running =
        scene.members().stream().filter(MemberProcess::isRunning).toList();
    return one(running.isEmpty() ? scene.members() : running, random);
  }

  /** Returns a random active member, or another member if none is active. */
  static MemberProcess active(TestEnvironment scene, RandomGenerator random) {
    List<MemberProcess> active = scene.members().stream().filter(MemberProcess::isActive).toList();
    return active.isEmpty() ? member(scene, random) : one(active, random);
  }

  /** Returns an active member half of the time, and a random member otherwise. */
  static MemberProcess activeOrOther(TestEnvironment scene, RandomGenerator random) {
    return random.nextBoolean() ? active(scene, random) : member(scene, random);
  }

  /**
   * Returns a random active member of a group that has one of the given modes.
   *
   * @throws IllegalStateException if there is no such member
   */
  static MemberProcess active(TestEnvironment scene, Set<Mode> modes, RandomGenerator random) {
    List<MemberProcess> active =
        scene.members().stream()
            .filter(member -> modes.contains(member.team().mode()) && member.isActive())
            .toList();
    if (active.isEmpty()) {
      throw new IllegalStateException("no member is active");
    }
    return one(active, random);
  }

  /** Returns a random group. */
  static GroupPlan team(TestEnvironment scene, RandomGenerator random) {
    return one(scene.teams(), random);
  }

  /** Returns all coordinators in random order. */
  static List<Integer> shuffled(TestEnvironment scene, RandomGenerator random) {
    List<Integer> all = new ArrayList<>(scene.coordinators().present());
    Collections.shuffle(all, new Random(random.nextLong()));
    return all;
  }

  /** Returns the host names of the given coordinators. */
  static List<String> names(TestEnvironment scene, List<Integer> coordinators) {
    return coordinators.stream().map(scene.cluster()::id).toList();
  }

  static <T> T one(List<T> all, RandomGenerator random) {
    return all.get(random.nextInt(all.size()));
  }
}
