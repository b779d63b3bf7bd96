package io.baton.jepsen.environment;

import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.Failback;
import io.baton.proto.v1.FailoverKind;
import io.baton.proto.v1.FailoverPolicy;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.MemberPreference;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.OnDemoteDeadline;
import io.baton.proto.v1.Preference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Generates the random groups of a run, with their specs and members. Every second group has a TTL
 * below the safe TTL. The policies are chosen so that each group recovers after a storm, on its own
 * or through an operator's commands, and can then be checked.
 */
public final class GroupPlans {
  private static final long SHORT_TTL_MILLIS = 3_000;
  private static final long LONG_TTL_MILLIS = 5_000;
  private static final long SHORT_DEMOTE_MILLIS = 5_000;
  private static final long LONG_DEMOTE_MILLIS = 12_000;
  private static final int SHARDED_SLOTS = 12;
  private static final int MIN_N_ACTIVE_MEMBERS = 3;
  private static final int MAX_FLAP_BUDGET = 2;
  private static final long FLAP_WINDOW_MILLIS = 60_000;
  private static final long MAX_LAG = 2_000;
  private static final Set<Mode> ROLE_MODES = Set.of(Mode.MODE_ACTIVE_PASSIVE, Mode.MODE_N_ACTIVE);
  private static final List<String> ZONES = List.of("za", "zb");

  /** Determines who decides on a group's failovers. */
  private enum Decider {
    /** The cluster decides, without a flap budget. */
    CLUSTER,
    /** The cluster decides until a small flap budget is exhausted. */
    CLUSTER_FOR_A_WHILE,
    /** An operator decides. */
    OPERATOR,
    /** An operator decides, and the history records what the cluster would have done. */
    OBSERVER
  }

  private final int members;
  private final RandomGenerator random;
  private final List<GroupPlan> plans = new ArrayList<>();
  private int seats;

  private GroupPlans(int members, RandomGenerator random) {
    this.members = members;
    this.random = random;
  }

  /**
   * Generates one group per mode, plus a second group of the first mode.
   *
   * <p>With all modes, leases move between members in four groups. Three of those fail over
   * automatically, so that most failovers can be judged for their time. The fourth has a flap
   * budget, manual failover or observe mode. At least one group has a lag limit. With a single mode
   * there are two groups, at least one of which fails over automatically.
   *
   * @param members the number of members per group
   */
  public static List<GroupPlan> generate(List<Mode> modes, int members, RandomGenerator random) {
    GroupPlans plans = new GroupPlans(members, random);
    List<Mode> all = new ArrayList<>(modes);
    all.add(modes.get(0));
    List<Decider> deciders = plans.deciders(modes.size() > 1);
    int lagLimited = random.nextInt(all.size());
    while (modes.size() > 1 && !ROLE_MODES.contains(all.get(lagLimited))) {
      lagLimited = random.nextInt(all.size());
    }
    boolean shortTtl = random.nextBoolean();
    for (int i = 0; i < all.size(); i++) {
      Decider decider =
          all.get(i) == Mode.MODE_ALL_ACTIVE && modes.size() > 1
              ? Decider.values()[random.nextInt(Decider.values().length)]
              : deciders.remove(0);
      plans.add(all.get(i), shortTtl, decider, i == lagLimited || random.nextInt(4) == 0);
      shortTtl = !shortTtl;
    }
    return plans.plans;
  }

  /** Returns, in random order, four values if there are several modes, and otherwise two. */
  private List<Decider> deciders(boolean severalModes) {
    List<Decider> deciders =
        new ArrayList<>(Collections.nCopies(severalModes ? 3 : 1, Decider.CLUSTER));
    Decider[] all = Decider.values();
    deciders.add(all[random.nextInt(severalModes ? 1 : 0, all.length)]);
    Collections.shuffle(deciders, new Random(random.nextLong()));
    return deciders;
  }

  private void add(Mode mode, boolean shortTtl, Decider decider, boolean lagLimited) {
    int count = mode == Mode.MODE_N_ACTIVE ? Math.max(MIN_N_ACTIVE_MEMBERS, members) : members;
    List<GroupPlan.MemberPlan> plan = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      seats++;
      int weight = mode == Mode.MODE_SHARDED ? random.nextInt(1, 4) : 1;
      plan.add(new GroupPlan.MemberPlan("m" + seats, "h" + i, ZONES.get(i % 2), weight));
    }
    GroupSpec.Builder spec =
        GroupSpec.newBuilder()
            .setMode(mode)
            .setTtlMillis(shortTtl ? SHORT_TTL_MILLIS : LONG_TTL_MILLIS)
            .setPromoteMillis(10_000)
            .setDemoteMillis(random.nextBoolean() ? SHORT_DEMOTE_MILLIS : LONG_DEMOTE_MILLIS)
            .setOnDemoteDeadline(
                random.nextBoolean()
                    ? OnDemoteDeadline.ON_DEMOTE_DEADLINE_FORCE
                    : OnDemoteDeadline.ON_DEMOTE_DEADLINE_ABORT)
            .setSlots(
                switch (mode) {
                  case MODE_N_ACTIVE -> count - 1;
                  case MODE_SHARDED -> SHARDED_SLOTS;
                  default -> 0;
                })
            .setFailover(failover(mode, decider))
            .setPreference(preference(plan, lagLimited, random));
    if (mode == Mode.MODE_ALL_ACTIVE) {
      spec.setMinActive(random.nextInt(1, Math.max(2, count)));
    }
    if (mode == Mode.MODE_SHARDED) {
      spec.setMaxMoves(random.nextInt(1, SHARDED_SLOTS));
    }
    plans.add(new GroupPlan("g" + (plans.size() + 1), spec.build(), plan));
  }

  private FailoverPolicy.Builder failover(Mode mode, Decider decider) {
    return FailoverPolicy.newBuilder()
        .setKind(
            switch (decider) {
              case CLUSTER, CLUSTER_FOR_A_WHILE -> FailoverKind.FAILOVER_KIND_AUTOMATIC;
              case OPERATOR -> FailoverKind.FAILOVER_KIND_MANUAL;
              case OBSERVER -> FailoverKind.FAILOVER_KIND_OBSERVE;
            })
        .setCoolDownMillis(coolDown(random))
        .setLockDelayMillis(random.nextInt(3) == 0 ? 1_000 : 0)
        .setFlapBudget(
            decider == Decider.CLUSTER_FOR_A_WHILE ? random.nextInt(1, MAX_FLAP_BUDGET + 1) : 0)
        .setFlapWindowMillis(FLAP_WINDOW_MILLIS)
        .setFailback(failback(random))
        .setOnCoordinatorLoss(coordinatorLoss(mode));
  }

  private CoordinatorLoss coordinatorLoss(Mode mode) {
    if (mode == Mode.MODE_ACTIVE_PASSIVE && random.nextInt(3) != 0) {
      return CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE;
    }
    return random.nextBoolean()
        ? CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_FENCED
        : CoordinatorLoss.COORDINATOR_LOSS_STOP;
  }

  /** Returns a random cool-down in milliseconds. */
  public static long coolDown(RandomGenerator random) {
    return 1_000 + 500L * random.nextInt(7);
  }

  /** Returns a random failback policy. */
  public static Failback failback(RandomGenerator random) {
    return random.nextBoolean() ? Failback.FAILBACK_PREFERRED : Failback.FAILBACK_STAY;
  }

  /** Returns a new random preference for the group, with the same lag limit. */
  public static Preference preference(GroupPlan plan, RandomGenerator random) {
    return preference(plan.members(), plan.hasPositions(), random);
  }

  /** Returns a random preference with zones, priorities and weights. */
  private static Preference preference(
      List<GroupPlan.MemberPlan> seats, boolean lagLimited, RandomGenerator random) {
    Preference.Builder preference = Preference.newBuilder();
    if (lagLimited) {
      preference.setMaxLag(MAX_LAG);
    }
    if (random.nextBoolean()) {
      preference.addZones(ZONES.get(random.nextInt(ZONES.size())));
    }
    for (GroupPlan.MemberPlan memberPlan : seats) {
      if (random.nextBoolean()) {
        preference.putMembers(
            memberPlan.member(),
            MemberPreference.newBuilder()
                .setPriority(random.nextInt(3))
                .setWeight(random.nextInt(4))
                .build());
      }
    }
    return preference.build();
  }

  /** Returns the mode's name as used in specs and in {@code --mode}. */
  public static String name(Mode mode) {
    return mode.name().substring("MODE_".length()).toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Describes the groups for the report. */
  public static String describe(List<GroupPlan> plans) {
    return plans.stream().map(GroupPlans::describe).collect(Collectors.joining("; "));
  }

  private static String describe(GroupPlan plan) {
    GroupSpec spec = plan.spec();
    FailoverPolicy failover = spec.getFailover();
    StringBuilder text = new StringBuilder(plan.name()).append(' ').append(name(plan.mode()));
    if (spec.getSlots() > 0) {
      text.append(" of ").append(spec.getSlots());
    }
    text.append(", TTL ").append(spec.getTtlMillis()).append(" ms");
    text.append(", cool-down ").append(failover.getCoolDownMillis()).append(" ms");
    text.append(", demote deadline ").append(spec.getDemoteMillis()).append(" ms");
    if (spec.getOnDemoteDeadline() == OnDemoteDeadline.ON_DEMOTE_DEADLINE_ABORT) {
      text.append(" then abort");
    }
    switch (failover.getKind()) {
      case FAILOVER_KIND_MANUAL -> text.append(", manual failover");
      case FAILOVER_KIND_OBSERVE -> text.append(", failover in observe mode");
      default -> {}
    }
    if (failover.getFlapBudget() > 0) {
      text.append(", flap budget ").append(failover.getFlapBudget());
    }
    if (spec.getPreference().hasMaxLag()) {
      text.append(", max lag ").append(spec.getPreference().getMaxLag());
    }
    if (failover.getLockDelayMillis() > 0) {
      text.append(", lock delay ").append(failover.getLockDelayMillis()).append(" ms");
    }
    if (failover.getFailback() == Failback.FAILBACK_PREFERRED) {
      text.append(", failback");
    }
    if (failover.getOnCoordinatorLoss() == CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_FENCED) {
      text.append(", hold-if-fenced");
    }
    if (failover.getOnCoordinatorLoss() == CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE) {
      text.append(", hold-if-peers-agree");
    }
    return text.toString();
  }
}
