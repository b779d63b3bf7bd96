package io.baton.simulation;

import io.baton.coordinator.service.InFlightLimit;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.simulation.fault.Fault;
import io.baton.simulation.fault.FaultMix;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The configuration of a simulated cluster and of the faults that are injected into it.
 *
 * @param option the command-line option that selects the scenario, or empty for the default
 *     scenario
 * @param driftPermille the maximum difference between the rates of two clocks, in permille
 * @param meanFaultMillis the mean time between faults
 * @param oneAtATime whether each fault ends, and the cluster has time to recover, before the next
 *     fault starts
 * @param shapes the modes and policies of the groups
 * @param rounds the maximum number of rounds in flight, or 0 to derive it from the seed
 * @param level the feature level of the newest release that takes part
 * @param witnesses whether the members have crash witnesses
 */
public record Scenario(
    String option,
    int coordinators,
    int agents,
    int groups,
    long ttlMillis,
    int driftPermille,
    long meanFaultMillis,
    boolean oneAtATime,
    FaultMix mix,
    GroupShapes shapes,
    int rounds,
    int level,
    boolean witnesses) {
  /**
   * The clock drift that Baton is guaranteed to tolerate, in permille: the rates of two clocks
   * differ by at most 1%.
   */
  private static final int DRIFT_BOUND_PERMILLE = 10;

  /** Three coordinators and three agents in one group, with a TTL of 3 s and a fault every 10 s. */
  public static final Scenario STANDARD =
      new Scenario(
          "",
          3,
          3,
          1,
          3_000,
          DRIFT_BOUND_PERMILLE,
          10_000,
          false,
          FaultMix.ALL,
          GroupShapes.PLAIN,
          0,
          FeatureLevel.LATEST,
          false);

  /** Five coordinators and twelve agents in two groups, with a fault every 2 s. */
  public static final Scenario STORMY =
      new Scenario(
          "--stormy",
          5,
          12,
          2,
          2_000,
          DRIFT_BOUND_PERMILLE,
          2_000,
          false,
          FaultMix.ALL,
          GroupShapes.PLAIN,
          0,
          FeatureLevel.LATEST,
          false);

  /**
   * Uses the safe TTL and injects faults only into coordinators, either one at a time or all at
   * once. Tests that losing a coordinator changes no role (guarantee 5, and protocol rules 6, 9 and
   * 10).
   */
  public static final Scenario AGENTS_WELL =
      new Scenario(
          "--agents-well",
          3,
          3,
          1,
          3_500,
          DRIFT_BOUND_PERMILLE,
          10_000,
          true,
          FaultMix.COORDINATORS,
          GroupShapes.PLAIN,
          0,
          FeatureLevel.LATEST,
          false);

  /**
   * Occasionally cuts the leader off from all twelve agents, while the other coordinators remain
   * reachable. Tests that the leader transfers leadership instead of expiring every session
   * (protocol rule 10).
   */
  public static final Scenario AGENTS_UNHEARD =
      new Scenario(
          "--agents-unheard",
          3,
          12,
          2,
          3_500,
          DRIFT_BOUND_PERMILLE,
          20_000,
          true,
          FaultMix.LEADERS_LINKS,
          GroupShapes.PLAIN,
          0,
          FeatureLevel.LATEST,
          false);

  /**
   * Lets clocks drift far beyond the supported bound. Several members may consider themselves
   * active at once, and only fencing is guaranteed to hold.
   */
  public static final Scenario BEYOND_DRIFT =
      new Scenario(
          "--beyond-drift",
          3,
          3,
          1,
          3_000,
          600,
          10_000,
          false,
          FaultMix.ALL,
          GroupShapes.PLAIN,
          0,
          FeatureLevel.LATEST,
          false);

  /**
   * Seven agents in two groups with random modes and policies, and operators who issue commands.
   */
  public static final Scenario EVERY_MODE =
      new Scenario(
          "--every-mode",
          3,
          7,
          2,
          3_000,
          DRIFT_BOUND_PERMILLE,
          5_000,
          false,
          FaultMix.OPERATED,
          GroupShapes.ANY,
          0,
          FeatureLevel.LATEST,
          false);

  /** Like {@link #EVERY_MODE}, but every member also acquires and releases a few named locks. */
  public static final Scenario LOCKS =
      new Scenario(
          "--locks",
          3,
          7,
          2,
          3_000,
          DRIFT_BOUND_PERMILLE,
          5_000,
          false,
          FaultMix.OPERATED,
          GroupShapes.ANY,
          0,
          FeatureLevel.LATEST,
          false);

  /** Like {@link #EVERY_MODE}, with many planned handovers that operators force or abort. */
  public static final Scenario HANDOVERS =
      new Scenario(
          "--handovers",
          3,
          7,
          2,
          3_000,
          DRIFT_BOUND_PERMILLE,
          4_000,
          false,
          FaultMix.HANDOVERS,
          GroupShapes.ANY,
          0,
          FeatureLevel.LATEST,
          false);

  /**
   * Like {@link #LOCKS}, with four agents in one group, scheduled jobs, skewed wall clocks and
   * operators who release locks.
   */
  public static final Scenario JOBS =
      new Scenario(
          "--jobs",
          3,
          4,
          1,
          3_000,
          DRIFT_BOUND_PERMILLE,
          5_000,
          false,
          FaultMix.OPERATED,
          GroupShapes.ANY,
          0,
          FeatureLevel.LATEST,
          false);

  /** A group of three and a group of two members, each with a replicated model database. */
  public static final Scenario REPLICATION =
      new Scenario(
          "--replication",
          3,
          5,
          2,
          3_000,
          DRIFT_BOUND_PERMILLE,
          3_000,
          false,
          FaultMix.REPLICATION,
          GroupShapes.REPLICATED,
          0,
          FeatureLevel.LATEST,
          false);

  /** Like {@link #EVERY_MODE}, with zone drains, and mostly with manual cross-zone failover. */
  public static final Scenario ZONES = EVERY_MODE.withZones("--zones");

  /** Like {@link #REPLICATION}, with zone drains, and mostly with manual cross-zone failover. */
  public static final Scenario REPLICATED_ZONES = REPLICATION.withZones("--replicated-zones");

  /** Like {@link #STANDARD}, with coordinators that lose their disks and get old disks back. */
  public static final Scenario REJOIN =
      new Scenario(
          "--rejoin",
          3,
          3,
          1,
          3_000,
          DRIFT_BOUND_PERMILLE,
          4_000,
          false,
          FaultMix.DISK_LOSS,
          GroupShapes.PLAIN,
          0,
          FeatureLevel.LATEST,
          false);

  /** Returns the scenario that a command-line option selects. */
  static Scenario of(String option) {
    for (Scenario each :
        List.of(
            STORMY,
            AGENTS_WELL,
            AGENTS_UNHEARD,
            BEYOND_DRIFT,
            EVERY_MODE,
            LOCKS,
            HANDOVERS,
            JOBS,
            ZONES,
            REPLICATED_ZONES,
            REJOIN,
            REPLICATION)) {
      if (each.option.equals(option)) {
        return each;
      }
    }
    throw new IllegalArgumentException("unknown option " + option);
  }

  /**
   * Returns a copy with a fixed limit on the rounds in flight, instead of a limit derived from the
   * seed.
   */
  Scenario withRounds(int maxRounds) {
    return with(maxRounds, level, witnesses);
  }

  /** Returns a copy that excludes releases newer than the given feature level. */
  Scenario withLevel(int maxLevel) {
    int minLevel =
        isHandoverScenario() || usesZones() || usesJobs() || usesReplication() || losesDisks()
            ? FeatureLevel.THIRD
            : usesLocks() ? FeatureLevel.SECOND : FeatureLevel.FIRST;
    if (maxLevel < minLevel || maxLevel > FeatureLevel.LATEST) {
      throw new IllegalArgumentException(
          "this scenario needs a level from %d to %d, not %d"
              .formatted(minLevel, FeatureLevel.LATEST, maxLevel));
    }
    return with(rounds, maxLevel, witnesses);
  }

  /** Returns a copy in which the members have crash witnesses. */
  Scenario withWitnesses() {
    if (level < FeatureLevel.THIRD) {
      throw new IllegalArgumentException("--witnesses has no effect below level 3");
    }
    return with(rounds, level, true);
  }

  private Scenario withZones(String newOption) {
    return new Scenario(
        newOption,
        coordinators,
        agents,
        groups,
        ttlMillis,
        driftPermille,
        meanFaultMillis,
        oneAtATime,
        mix.withZoneDrains(),
        shapes,
        rounds,
        level,
        witnesses);
  }

  private Scenario with(int maxRounds, int maxLevel, boolean withWitnesses) {
    return new Scenario(
        option,
        coordinators,
        agents,
        groups,
        ttlMillis,
        driftPermille,
        meanFaultMillis,
        oneAtATime,
        mix,
        shapes,
        maxRounds,
        maxLevel,
        withWitnesses);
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

  /**
   * Returns whether clock drift stays within the bound that guarantee 1 (at most one holder)
   * assumes.
   */
  boolean isWithinDriftBound() {
    return driftPermille <= DRIFT_BOUND_PERMILLE;
  }

  public boolean usesLocks() {
    return option.equals(LOCKS.option) || usesJobs();
  }

  public boolean usesZones() {
    return mix.kinds().contains(Fault.Kind.DRAIN_ZONE);
  }

  public boolean usesJobs() {
    return option.equals(JOBS.option);
  }

  public boolean usesReplication() {
    return shapes == GroupShapes.REPLICATED;
  }

  public boolean losesDisks() {
    return option.equals(REJOIN.option);
  }

  public boolean isHandoverScenario() {
    return option.equals(HANDOVERS.option);
  }

  public boolean hasAgentFaults() {
    return mix.hasAgentFaults();
  }
}
