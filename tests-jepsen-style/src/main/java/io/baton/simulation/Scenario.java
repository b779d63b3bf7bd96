package io.baton.simulation;

import io.baton.coordinator.service.InFlightLimit;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.simulation.fault.FaultMix;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A simulated cluster, and what befalls it.
 *
 * @param option how the command line names it
 * @param driftPermille the rates of two clocks differ by at most this
 * @param meanFaultMillis time between faults, on average
 * @param oneAtATime a fault is over, and the cluster recovered, before the next
 * @param shapes what the groups are like
 * @param rounds how many may be in flight; 0: the seed draws it
 * @param level the feature level of the newest release that takes part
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
    int level) {
  /** What Baton promises to cope with: two clocks' rates differ by 1 %. */
  private static final int DRIFT_BOUND = 10;

  /** Three coordinators, three agents of one group, TTL 3 s, a fault every 10 s. */
  public static final Scenario STANDARD =
      new Scenario(
          "",
          3,
          3,
          1,
          3_000,
          DRIFT_BOUND,
          10_000,
          false,
          FaultMix.ALL,
          GroupShapes.PLAIN,
          0,
          FeatureLevel.LATEST);

  /** Five coordinators, twelve agents of two groups, a fault every 2 s. */
  public static final Scenario STORMY =
      new Scenario(
          "--stormy",
          5,
          12,
          2,
          2_000,
          DRIFT_BOUND,
          2_000,
          false,
          FaultMix.ALL,
          GroupShapes.PLAIN,
          0,
          FeatureLevel.LATEST);

  /**
   * The safe TTL, and one coordinator at a time in trouble, or all of them: promise 5, and rules 6,
   * 9 and 10.
   */
  public static final Scenario AGENTS_WELL =
      new Scenario(
          "--agents-well",
          3,
          3,
          1,
          3_500,
          DRIFT_BOUND,
          10_000,
          true,
          FaultMix.COORDINATORS,
          GroupShapes.PLAIN,
          0,
          FeatureLevel.LATEST);

  /** Twelve agents whose leader now and then hears none of them, though its peers do: rule 10. */
  public static final Scenario AGENTS_UNHEARD =
      new Scenario(
          "--agents-unheard",
          3,
          12,
          2,
          3_500,
          DRIFT_BOUND,
          20_000,
          true,
          FaultMix.LEADERS_LINKS,
          GroupShapes.PLAIN,
          0,
          FeatureLevel.LATEST);

  /**
   * Clocks that are far worse than what is promised for: more than one may believe that it is
   * active, and only the fence holds.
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
          FeatureLevel.LATEST);

  /** Seven agents of two groups of any mode, with any policy, whose operators are at work. */
  public static final Scenario EVERY_MODE =
      new Scenario(
          "--every-mode",
          3,
          7,
          2,
          3_000,
          DRIFT_BOUND,
          5_000,
          false,
          FaultMix.OPERATED,
          GroupShapes.ANY,
          0,
          FeatureLevel.LATEST);

  /** The same, and every member takes and releases locks of a few names. */
  public static final Scenario LOCKS =
      new Scenario(
          "--locks",
          3,
          7,
          2,
          3_000,
          DRIFT_BOUND,
          5_000,
          false,
          FaultMix.OPERATED,
          GroupShapes.ANY,
          0,
          FeatureLevel.LATEST);

  /** Like {@link #EVERY_MODE}, with many planned handovers that operators force or abort. */
  public static final Scenario HANDOVERS =
      new Scenario(
          "--handovers",
          3,
          7,
          2,
          3_000,
          DRIFT_BOUND,
          4_000,
          false,
          FaultMix.HANDOVERS,
          GroupShapes.ANY,
          0,
          FeatureLevel.LATEST);

  /** The scenario of a command line's option. */
  static Scenario of(String option) {
    for (Scenario each :
        List.of(STORMY, AGENTS_WELL, AGENTS_UNHEARD, BEYOND_DRIFT, EVERY_MODE, LOCKS, HANDOVERS)) {
      if (each.option.equals(option)) {
        return each;
      }
    }
    throw new IllegalArgumentException("unknown option " + option);
  }

  /** The same with a number of rounds in flight that no seed draws. */
  Scenario withRounds(int most) {
    return with(most, level);
  }

  /** The same scenario without the releases that are newer than the given feature level. */
  Scenario withLevel(int newest) {
    int least =
        usesLocks()
            ? FeatureLevel.SECOND
            : isAboutHandovers() ? FeatureLevel.THIRD : FeatureLevel.FIRST;
    if (newest < least || newest > FeatureLevel.LATEST) {
      throw new IllegalArgumentException(
          "this scenario needs a level from %d to %d, not %d"
              .formatted(least, FeatureLevel.LATEST, newest));
    }
    return with(rounds, newest);
  }

  private Scenario with(int most, int newest) {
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
        most,
        newest);
  }

  /** Drawn apart from all else, so that a seed's faults are the same with any number. */
  InFlightLimit roundsInFlight(long seed) {
    return rounds > 0
        ? new InFlightLimit(rounds, 0)
        : switch (new SplittableRandom(~seed).nextInt(4)) {
          case 0 -> new InFlightLimit(1, 0);
          case 1 -> new InFlightLimit(2, 0);
          case 2 -> new InFlightLimit(8, 0);
          default -> InFlightLimit.USUAL;
        };
  }

  /** Whether clocks keep to what promise 1 assumes. */
  boolean withinDrift() {
    return driftPermille <= DRIFT_BOUND;
  }

  public boolean usesLocks() {
    return option.equals(LOCKS.option);
  }

  public boolean isAboutHandovers() {
    return option.equals(HANDOVERS.option);
  }

  public boolean strikesAgents() {
    return mix.strikesAgents();
  }
}
