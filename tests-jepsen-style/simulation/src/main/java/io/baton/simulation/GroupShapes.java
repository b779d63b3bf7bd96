package io.baton.simulation;

import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.Preference;
import io.baton.simulation.node.BadSlots;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Determines the modes and policies of the groups in a scenario. */
public enum GroupShapes {
  /** Each group has one active member and the default policy. */
  PLAIN,
  /** Each group has a random mode and a random policy, which can change during the run. */
  ANY,
  /** Each group has one active member, replication, and a random policy that can change. */
  REPLICATED,
  /** The group is sharded, and has the default policy. */
  SHARDED,
  /** The group has two active members, and the default policy. */
  TWO_ACTIVE;

  private static final int MAX_SLOTS = 9;
  private static final long SHORT_KEEPALIVE_MILLIS = 200;

  /** Returns the spec of a new group. */
  public GroupSpec randomSpec(RandomGenerator random, List<String> members) {
    switch (this) {
      case PLAIN -> {
        return GroupSpec.DEFAULT;
      }
      case SHARDED -> {
        return GroupSpec.of(GroupMode.SHARDED, BadSlots.SLOTS);
      }
      case TWO_ACTIVE -> {
        return GroupSpec.of(GroupMode.N_ACTIVE, 2);
      }
      default -> {}
    }
    List<GroupMode> modes = List.of(GroupMode.values());
    GroupMode mode =
        this == REPLICATED ? GroupMode.ACTIVE_PASSIVE : modes.get(random.nextInt(modes.size()));
    int slots =
        switch (mode) {
          case ACTIVE_PASSIVE -> 1;
          case N_ACTIVE, SHARDED -> 1 + random.nextInt(MAX_SLOTS);
          case ALL_ACTIVE -> 0;
        };
    return withRandomPolicy(GroupSpec.of(mode, slots), random, members);
  }

  /** Returns a copy of the spec with a new random policy. */
  public GroupSpec withRandomPolicy(GroupSpec spec, RandomGenerator random, List<String> members) {
    int maxMinActive =
        switch (spec.mode()) {
          case ACTIVE_PASSIVE -> 1;
          case N_ACTIVE -> spec.slots();
          case SHARDED -> Math.min(2, spec.slots());
          case ALL_ACTIVE -> Math.min(2, members.size());
        };
    return new GroupSpec(
        spec.mode(),
        spec.slots(),
        random.nextInt(1 + maxMinActive),
        spec.ttlMillis(),
        random.nextInt(4) == 0 ? SHORT_KEEPALIVE_MILLIS : 0,
        spec.promoteMillis(),
        spec.demoteMillis(),
        1 + random.nextInt(4),
        failover(spec.mode(), random),
        preference(random, members),
        spec.checks(),
        Map.of(),
        "");
  }

  /** Returns the spec with {@code hold-if-peers-agree}, if its mode allows that. */
  public static GroupSpec holdingIfPeersAgree(GroupSpec spec) {
    FailoverPolicy old = spec.failover();
    return spec.mode() != GroupMode.ACTIVE_PASSIVE
        ? spec
        : spec.withFailover(
            new FailoverPolicy(
                old.kind(),
                0,
                old.lockDelayMillis(),
                old.coolDownMillis(),
                old.flapBudget(),
                old.flapWindowMillis(),
                old.failback(),
                FailoverPolicy.CoordinatorLoss.HOLD_IF_PEERS_AGREE));
  }

  private FailoverPolicy failover(GroupMode mode, RandomGenerator random) {
    FailoverPolicy.Kind kind =
        switch (random.nextInt(this == REPLICATED ? 16 : 6)) {
          case 0 -> FailoverPolicy.Kind.MANUAL;
          case 1 -> FailoverPolicy.Kind.OBSERVE;
          default -> FailoverPolicy.Kind.AUTOMATIC;
        };
    return new FailoverPolicy(
        kind,
        0,
        random.nextInt(3) == 0 ? 1 + random.nextInt(5_000) : 0,
        random.nextInt(10_000),
        random.nextInt(3) == 0 ? 1 + random.nextInt(3) : 0,
        5_000 + random.nextInt(60_000),
        random.nextBoolean() ? FailoverPolicy.Failback.PREFERRED : FailoverPolicy.Failback.STAY,
        randomLossPolicy(mode, random));
  }

  private static FailoverPolicy.CoordinatorLoss randomLossPolicy(
      GroupMode mode, RandomGenerator random) {
    if (mode == GroupMode.ACTIVE_PASSIVE && random.nextInt(3) != 0) {
      return FailoverPolicy.CoordinatorLoss.HOLD_IF_PEERS_AGREE;
    }
    return random.nextInt(4) == 0
        ? FailoverPolicy.CoordinatorLoss.HOLD_IF_FENCED
        : FailoverPolicy.CoordinatorLoss.STOP;
  }

  private Preference preference(RandomGenerator random, List<String> members) {
    Map<String, Preference.MemberPreference> byMember = new TreeMap<>();
    for (String member : members) {
      if (random.nextInt(3) == 0) {
        // A member that must never be active could have the only complete copy of the data.
        int priority = random.nextInt(6) - (this == REPLICATED ? 0 : 1);
        byMember.put(member, new Preference.MemberPreference(priority, random.nextInt(4)));
      }
    }
    return new Preference(
        random.nextBoolean() ? List.of("z1", "z2") : List.of(),
        random.nextInt(3) == 0 ? 50 + random.nextInt(200) : Preference.ANY_LAG,
        byMember);
  }
}
