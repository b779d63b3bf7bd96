package io.baton.simulation.node;

import io.baton.agent.internal.settings.DurationVariable;
import io.baton.files.internal.MetadataKeys;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.Feature;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The program of one membership, for {@link Feature#BROKEN_MEMBERS}. It can have a flaw, which
 * comes with its release or lasts for a while, and which mostly shows only when the member is
 * promoted. With {@link Feature#FAILING_WORK} alone, it has only a release and a settle time.
 */
final class SimProgram {
  private static final long CONFIRM_NANOS = 2 * SimScheduler.SECOND;
  private static final long RELEASE_INTERVAL = 70 * SimScheduler.SECOND;
  private static final List<Flaw> FLAWS_OF_RELEASES =
      List.of(Flaw.NONE, Flaw.THROWS, Flaw.NONE, Flaw.EXITS_SOON, Flaw.NONE, Flaw.DIES_SOON);

  private final SimulatedCluster cluster;
  private final SimMembership membership;
  private final SimAgent agent;
  private final SimProcess process;
  private final boolean enabled;
  private final boolean hasFlaws;
  private final long release;
  private Flaw passingFlaw = Flaw.NONE;

  private enum Flaw {
    NONE,
    THROWS,
    EXITS_SOON,
    DIES_SOON,
    FAILS_STANDBY_CHECK,
    IGNORES_ROLE
  }

  SimProgram(SimulatedCluster cluster, SimMembership membership) {
    this.cluster = cluster;
    this.membership = membership;
    this.agent = membership.agent();
    this.process = agent.process();
    this.enabled =
        (cluster.has(Feature.BROKEN_MEMBERS) || cluster.has(Feature.FAILING_WORK))
            && !cluster.isReplicated(membership.group())
            && agent.isFull();
    this.hasFlaws = enabled && cluster.has(Feature.BROKEN_MEMBERS);
    this.release = cluster.scheduler().now() / RELEASE_INTERVAL;
  }

  /** Returns the member's metadata, which has a rollout ID in every other run. */
  Map<String, String> metadata() {
    return enabled && cluster.seed() % 2 == 0
        ? Map.of(MetadataKeys.ROLLOUT, "r" + release)
        : Map.of();
  }

  void start() {
    if (enabled) {
      membership.confirmAfter(
          cluster.has(Feature.FAILING_WORK)
              ? DurationVariable.SETTLE_TIME.defaultValue().toNanos()
              : CONFIRM_NANOS);
    }
    if (hasFlaws) {
      changeFlawLater();
    }
  }

  private void changeFlawLater() {
    afterMillis(
        5_000,
        40_000,
        () -> {
          boolean breaks = cluster.faults().allowsSlowWork() && cluster.random().nextBoolean();
          passingFlaw =
              breaks ? Flaw.values()[cluster.random().nextInt(Flaw.values().length)] : Flaw.NONE;
          membership.reportObstacle(
              switch (passingFlaw) {
                case FAILS_STANDBY_CHECK ->
                    List.of(new Condition(Source.STANDBY, Kind.FAILING, "simulated"));
                case IGNORES_ROLE ->
                    List.of(new Condition(Source.ROLE_REQUEST, Kind.STARTING, "simulated"));
                default -> List.of();
              });
          changeFlawLater();
        });
  }

  /** Returns the error with which {@code onActive} ends, or null. The work may still fail soon. */
  @Nullable String finishStart() {
    Flaw flaw =
        passingFlaw != Flaw.NONE
            ? passingFlaw
            : FLAWS_OF_RELEASES.get((int) (release % FLAWS_OF_RELEASES.size()));
    if (!hasFlaws
        || !cluster.faults().allowsSlowWork()
        || flaw == Flaw.NONE
        || flaw == Flaw.IGNORES_ROLE) {
      return null;
    }
    cluster.recordCase(CoverageCase.BROKEN_START);
    switch (flaw) {
      case EXITS_SOON -> afterMillis(1, 1_500, membership::fail);
      case DIES_SOON ->
          afterMillis(
              1,
              1_500,
              () -> {
                agent.crash();
                cluster.scheduler().after(SimScheduler.SECOND, agent::restart);
              });
      default -> {
        return "broken";
      }
    }
    return null;
  }

  private void afterMillis(int min, int max, Runnable action) {
    cluster
        .scheduler()
        .after(
            cluster.random().nextInt(min, max) * SimScheduler.MILLI,
            () -> {
              if (process.alive() && !membership.hasLeft()) {
                action.run();
              }
            });
  }
}
