package io.baton.coordinator.state.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.SealedRecords;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.testing.Tier;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tag;

/**
 * Checks the invariants along random walks through the state machine. A walk that violates one is
 * shrunk to a short one.
 */
final class EveryReachableStateTest {

  @Property(tries = 600)
  void everyInvariantHolds(@ForAll("seeds") List<Integer> seeds) {
    Invariants invariants = new Invariants();
    RandomWalk walk = new RandomWalk();
    invariants.check(walk.raiseLevel());
    seeds.forEach(seed -> invariants.check(walk.step(seed)));
  }

  @Property(tries = 200)
  void everyInvariantHoldsWhileTheLevelRises(@ForAll("seeds") List<Integer> seeds) {
    Invariants invariants = new Invariants();
    RandomWalk walk = new RandomWalk();
    seeds.forEach(seed -> invariants.check(walk.step(seed)));
  }

  @Property(tries = 60, seed = "3")
  void everyInvariantHoldsAmongHandovers(@ForAll long start, @ForAll("seeds") List<Integer> seeds) {
    Invariants invariants = new Invariants();
    RandomWalk walk = new RandomWalk();
    walk.populate(start, false, invariants);
    seeds.forEach(seed -> invariants.check(walk.step(seed)));
  }

  @Property(tries = 20, seed = "6")
  void everyInvariantHoldsAmongHandoversInLongWalks(@ForAll long start) {
    Invariants invariants = new Invariants();
    RandomWalk walk = new RandomWalk();
    walk.populate(start, false, invariants);
    for (int i = 0; i < 150; i++) {
      invariants.check(walk.step(1_000 * start + i));
    }
  }

  @Property(tries = 40, seed = "7")
  void everyInvariantHoldsAmongClaims(@ForAll long start) {
    Invariants invariants = new Invariants();
    RandomWalk walk = new RandomWalk();
    invariants.check(walk.raiseLevel());
    for (int i = 0; i < 100; i++) {
      invariants.check(walk.claimStep(1_000 * start + i));
    }
  }

  @Property(tries = 40, seed = "4")
  void everyInvariantHoldsWithReplication(@ForAll long start) {
    Invariants invariants = new Invariants();
    RandomWalk walk = new RandomWalk();
    walk.populate(start, true, invariants);
    for (int i = 0; i < 120; i++) {
      invariants.check(walk.step(1_000 * start + i));
    }
  }

  @Property(tries = 12, seed = "5")
  void everyInvariantHoldsAmongJobsWithWrongClocks(@ForAll long start) {
    Invariants invariants = new Invariants();
    DueTimesRunOnce dueTimes = new DueTimesRunOnce();
    RandomWalk walk = new RandomWalk();
    walk.populateForJobs(start, invariants);
    for (int i = 0; i < 200; i++) {
      Step step = walk.jobStep(1_000 * start + i);
      invariants.check(step);
      dueTimes.check(step);
    }
  }

  @Provide
  Arbitrary<List<Integer>> seeds() {
    return Arbitraries.integers()
        .withDistribution(RandomDistribution.uniform())
        .list()
        .ofMinSize(1)
        .ofMaxSize(100);
  }

  /** Checks the coverage of the walks, because walks that reach few states would pass trivially. */
  @Example
  @Tag(Tier.SLOW)
  void theWalksCoverEveryCommandAndEveryEventType() {
    Set<HistoryEvent.Type> events = EnumSet.noneOf(HistoryEvent.Type.class);
    Set<String> appliedCommands = new TreeSet<>();
    for (int start = -30; start < 480; start++) {
      RandomWalk walk = new RandomWalk();
      boolean jobs = start >= 460;
      if (jobs) {
        walk.populateForJobs(start, step -> {});
      } else if (start < 0 || start >= 400) {
        walk.populate(start, start >= 430, step -> {});
      }
      for (int i = 0; i < 100; i++) {
        Step step = jobs ? walk.jobStep(1_000L * start + i) : walk.step(1_000L * start + i);
        step.result().events().forEach(e -> events.add(e.type()));
        appliedCommands.addAll(appliedCommands(step));
      }
    }
    for (int start = 0; start < 40; start++) {
      RandomWalk walk = new RandomWalk();
      walk.raiseLevel();
      for (int i = 0; i < 100; i++) {
        Step step = walk.claimStep(1_000L * start + i);
        step.result().events().forEach(e -> events.add(e.type()));
        appliedCommands.addAll(appliedCommands(step));
      }
    }
    // A walk never restores a backup, rolls back its data or diverges. See StateRestorerTest.
    events.addAll(
        Set.of(
            HistoryEvent.Type.CLUSTER_RESTORED,
            HistoryEvent.Type.RESTORE_WAIT_SHORTENED,
            HistoryEvent.Type.REVISION_SKIPPED,
            HistoryEvent.Type.OLD_COPY_NOTICED));
    appliedCommands.addAll(Set.of("Restore", "Witness", "SkipRevisions"));
    // No walk replaces the schedulers of an overdue job. The scenario names-jobs does.
    events.add(HistoryEvent.Type.JOB_RETIRED);
    // Few walks let one release miss two deadlines. The scenarios release-deadline-* do.
    events.add(HistoryEvent.Type.LEASE_RELEASE_STALLED);
    // Few walks have a started primary. SlowReplicaWorkTest covers its activity.
    events.addAll(Set.of(HistoryEvent.Type.SERVING_CHANGED, HistoryEvent.Type.RELEASE_PROGRESSED));
    // Few walks change one account's tokens more than once. TokensTest covers that.
    events.addAll(Set.of(HistoryEvent.Type.TOKEN_ISSUED, HistoryEvent.Type.OLD_TOKENS_CHANGED));
    appliedCommands.addAll(Set.of("ChangeToken", "ExpireTokens"));
    assertThat(events).containsExactly(HistoryEvent.Type.values());
    assertThat(appliedCommands).hasSameSizeAs(SealedRecords.of(Command.class));
  }

  private static Set<String> appliedCommands(Step step) {
    Set<String> appliedCommands = new TreeSet<>();
    for (int i = 0; i < step.round().requests().size(); i++) {
      if (step.result().outcomes().get(i) instanceof Outcome.Applied) {
        appliedCommands.add(step.round().requests().get(i).command().getClass().getSimpleName());
      }
    }
    return appliedCommands;
  }
}
