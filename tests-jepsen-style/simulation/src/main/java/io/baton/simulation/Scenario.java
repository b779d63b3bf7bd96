package io.baton.simulation;

import static io.baton.simulation.Feature.DISK_LOSS;
import static io.baton.simulation.Feature.MINIMAL_AGENTS;
import static io.baton.simulation.Feature.MODES;
import static io.baton.simulation.Feature.WITNESSES;

import io.baton.coordinator.service.round.InFlightLimit;
import io.baton.simulation.fault.FaultMix;
import io.baton.simulation.single.Layout;
import io.baton.simulation.single.SingleFault;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a simulated cluster and of the faults that are injected into it. It is
 * either drawn by a {@link FeatureMix}, or one of the named scenarios.
 *
 * @param option the command-line option that selects a named scenario, or empty for a drawn one
 * @param rounds the maximum number of rounds in flight, or 0 to derive it from the seed
 * @param singleFault the only fault of a run and its time bound, or null if faults are mixed
 */
public record Scenario(
    String option,
    Setup setup,
    Set<Feature> features,
    int rounds,
    @Nullable SingleFault singleFault) {
  /**
   * The clock drift that Baton is guaranteed to tolerate, in permille: the rates of two clocks
   * differ by at most 1%.
   */
  private static final int DRIFT_BOUND = 10;

  /**
   * The part of a scenario that does not depend on its features.
   *
   * @param driftPermille the maximum difference between the rates of two clocks, in permille
   * @param meanFaultMillis the mean time between faults
   * @param faults the kinds of fault, to which the features add their own
   */
  public record Setup(
      int coordinators,
      int agents,
      int groups,
      long ttlMillis,
      int driftPermille,
      long meanFaultMillis,
      FaultMix faults) {
    static Setup of(int agents, int groups, long meanFaultMillis) {
      return new Setup(3, agents, groups, 3_000, DRIFT_BOUND, meanFaultMillis, FaultMix.ALL);
    }
  }

  /** Three coordinators and three agents in one group, with a TTL of 3 s and a fault every 10 s. */
  public static final Scenario STANDARD = named("--basic", Setup.of(3, 1, 10_000));

  /** Five coordinators and twelve agents in two groups, with a fault every 2 s. */
  public static final Scenario STORMY =
      named("--stormy", new Setup(5, 12, 2, 2_000, DRIFT_BOUND, 2_000, FaultMix.ALL));

  /**
   * Uses the safe TTL and injects faults only into coordinators, either one at a time or all at
   * once. Tests that losing a coordinator changes no role (guarantee 5, and protocol rules 6, 9 and
   * 10).
   */
  public static final Scenario AGENTS_WELL =
      named("--agents-well", new Setup(3, 3, 1, 3_500, DRIFT_BOUND, 10_000, FaultMix.COORDINATORS));

  /**
   * Occasionally cuts the leader off from all twelve agents, while the other coordinators remain
   * reachable. Tests that the leader transfers leadership instead of expiring every session
   * (protocol rule 10).
   */
  public static final Scenario AGENTS_UNHEARD =
      named(
          "--agents-unheard",
          new Setup(3, 12, 2, 3_500, DRIFT_BOUND, 20_000, FaultMix.LEADERS_LINKS));

  /** Loses two thirds of the agents at once, which the leader may suspect (protocol rule 10). */
  public static final Scenario SITE_LOSS =
      named("--site-loss", new Setup(3, 18, 3, 10_000, DRIFT_BOUND, 60_000, FaultMix.SITES));

  /**
   * Lets clocks drift far beyond the supported bound. Several members may consider themselves
   * active at once, and only fencing is guaranteed to hold.
   */
  public static final Scenario BEYOND_DRIFT =
      named("--beyond-drift", new Setup(3, 3, 1, 3_000, 600, 10_000, FaultMix.ALL));

  public static final Scenario EVERY_MODE = named("--every-mode", Setup.of(7, 2, 5_000), MODES);
  public static final Scenario LOCKS =
      named("--locks", Setup.of(7, 2, 5_000), MODES, Feature.LOCKS);
  public static final Scenario HANDOVERS =
      named("--handovers", Setup.of(7, 2, 4_000), MODES, Feature.HANDOVERS);
  public static final Scenario JOBS =
      named("--jobs", Setup.of(4, 1, 5_000), MODES, Feature.LOCKS, Feature.JOBS);
  public static final Scenario REPLICATION =
      named("--replication", Setup.of(5, 2, 3_000), Feature.REPLICATION);
  public static final Scenario ZONES =
      named("--zones", Setup.of(7, 2, 5_000), MODES, Feature.ZONES);
  public static final Scenario REPLICATED_ZONES =
      named("--replicated-zones", Setup.of(5, 2, 3_000), Feature.REPLICATION, Feature.ZONES);
  public static final Scenario REJOIN = named("--rejoin", Setup.of(3, 1, 4_000), DISK_LOSS);

  /** One coordinator, whose members survive its outages, and which loses its disk (rule 40). */
  public static final Scenario LONE =
      named(
          "--lone",
          new Setup(1, 3, 1, 3_000, DRIFT_BOUND, 8_000, FaultMix.LONE),
          Feature.OUTAGES,
          Feature.RESTORES);

  /** The shortest TTL, at which leases and locks often live on extensions. */
  public static final Scenario SHORT_TTL =
      named(
          "--short-ttl",
          new Setup(3, 3, 1, 1_000, DRIFT_BOUND, 3_000, FaultMix.ALL),
          Feature.LOCKS,
          Feature.GRAY_FAILURES);

  /** Mixes extensions with changes of the voters, and with restores. */
  public static final Scenario EXTENSIONS =
      named(
          "--extensions",
          Setup.of(3, 1, 4_000),
          DISK_LOSS,
          Feature.RESTORES,
          Feature.GRAY_FAILURES);

  /**
   * Has rolling deployments and no other faults, so every slot that can be opened must be served.
   */
  public static final Scenario BAD_SLOTS =
      new Scenario(
          "--bad-slots",
          new Setup(3, 4, 1, 3_500, DRIFT_BOUND, 60_000, FaultMix.NONE),
          Set.of(Feature.BAD_SLOTS),
          0);

  static final List<Scenario> NAMED =
      List.of(
          STANDARD,
          STORMY,
          AGENTS_WELL,
          AGENTS_UNHEARD,
          SITE_LOSS,
          BEYOND_DRIFT,
          EVERY_MODE,
          LOCKS,
          HANDOVERS,
          JOBS,
          REPLICATION,
          ZONES,
          REPLICATED_ZONES,
          REJOIN,
          LONE,
          SHORT_TTL,
          EXTENSIONS,
          BAD_SLOTS);

  public Scenario {
    features = Set.copyOf(features);
  }

  public Scenario(String option, Setup setup, Set<Feature> features, int rounds) {
    this(option, setup, features, rounds, null);
  }

  /** Returns the scenario in which nothing but the given fault disturbs the cluster. */
  static Scenario of(SingleFault fault) {
    Layout layout = fault.layout();
    Setup setup =
        new Setup(3, layout.members(), 1, layout.spec().ttlMillis(), DRIFT_BOUND, 0, FaultMix.NONE);
    return new Scenario("--single-fault " + fault.name(), setup, layout.features(), 0, fault);
  }

  /** Creates a named scenario. All of them have minimal agents. */
  private static Scenario named(String option, Setup setup, Feature... features) {
    return new Scenario(option, setup, EnumSet.of(MINIMAL_AGENTS, features), 0);
  }

  /** Returns a scenario with two groups, a fault every 4 s, and exactly the given features. */
  static Scenario mixed(Set<Feature> features) {
    boolean five = features.contains(Feature.FIVE_COORDINATORS) && !features.contains(DISK_LOSS);
    int agents = features.contains(MODES) ? 7 : 5;
    Setup setup = new Setup(five ? 5 : 3, agents, 2, 3_000, DRIFT_BOUND, 4_000, FaultMix.ALL);
    return new Scenario("", setup, features, 0);
  }

  /** Returns the scenario that a command-line option selects. */
  static Scenario of(String option) {
    return NAMED.stream()
        .filter(each -> each.option.equals(option))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unknown option " + option));
  }

  /** Returns a copy with the given limit on rounds in flight, or with the seed's if that is 0. */
  Scenario withRounds(int maxRounds) {
    return new Scenario(option, setup, features, maxRounds, singleFault);
  }

  /** Returns a copy in which the members have crash witnesses. */
  Scenario withWitnesses() {
    Set<Feature> more = EnumSet.of(WITNESSES);
    more.addAll(features);
    return new Scenario(option, setup, more, rounds, singleFault);
  }

  /**
   * Returns the limit on rounds in flight. A separate random generator is used, so that a seed
   * produces the same faults under any limit.
   */
  InFlightLimit roundsInFlight(long seed) {
    return rounds > 0
        ? new InFlightLimit(rounds, 0)
        : switch (new SplittableRandom(~seed).nextInt(4)) {
          case 0 -> new InFlightLimit(1, 0);
          case 1 -> new InFlightLimit(2, 0);
          case 2 -> new InFlightLimit(8, 0);
          default -> InFlightLimit.DEFAULT;
        };
  }

  public boolean has(Feature feature) {
    return features.contains(feature);
  }

  /** Returns whether an administrator looks after the groups, which some features require. */
  public boolean hasAdministrator() {
    return has(MODES)
        || has(Feature.HANDOVERS)
        || has(Feature.REPLICATION)
        || has(Feature.ZONES)
        || has(Feature.RESTORES)
        || has(Feature.FAILING_WORK);
  }

  /** Returns the number of groups: the main groups of the setup, and possibly an extra one. */
  int groupCount() {
    return setup.groups + (has(Feature.SEVERAL_GROUPS) ? 1 : 0);
  }

  /** Returns the modes and policies of the group with the given index. */
  GroupShapes shapes(int group) {
    if (group == setup.groups) {
      return has(MODES) ? GroupShapes.ANY : GroupShapes.TWO_ACTIVE;
    }
    if (has(Feature.REPLICATION) && (group == 0 || !has(MODES))) {
      return GroupShapes.REPLICATED;
    }
    if (singleFault != null && singleFault.layout().spec().mode().isSharded()) {
      return GroupShapes.SHARDED;
    }
    if (has(MODES)) {
      return GroupShapes.ANY;
    }
    return has(Feature.BAD_SLOTS) && group == setup.groups - 1
        ? GroupShapes.SHARDED
        : GroupShapes.PLAIN;
  }

  /** Returns the kinds of fault, including those of the features. */
  public FaultMix mix() {
    return setup.faults.with(features);
  }

  /** Returns whether clock drift stays within the bound that guarantee 1 assumes. */
  boolean isWithinDriftBound() {
    return setup.driftPermille <= DRIFT_BOUND;
  }

  /**
   * Returns whether faults target agents. If not, each fault ends, and the cluster has time to
   * recover, before the next fault starts.
   */
  public boolean hasAgentFaults() {
    return setup.faults.hasAgentFaults() || has(Feature.BAD_SLOTS) || singleFault != null;
  }

  /** Returns whether nothing but the features disturbs the cluster, not even a slow callback. */
  boolean isOtherwiseHealthy() {
    return setup.faults.equals(FaultMix.NONE);
  }

  /** Returns the options of {@code scripts/simulate} that select this scenario for any seed. */
  @Override
  public String toString() {
    Set<Feature> absent = EnumSet.allOf(Feature.class);
    absent.removeAll(features);
    String selection =
        option.isEmpty()
            ? (features.isEmpty() ? "" : "--with " + Feature.keywords(features))
                + (absent.isEmpty() ? "" : " --without " + Feature.keywords(absent))
            : option + (has(WITNESSES) && singleFault == null ? " --witnesses" : "");
    return selection.strip() + (rounds == 0 ? "" : " --rounds " + rounds);
  }
}
