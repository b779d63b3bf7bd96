package io.baton.coordinator.state.search;

import static io.baton.coordinator.state.search.ReplicationSetup.ASYNCHRONOUS;
import static io.baton.coordinator.state.search.ReplicationSetup.SYNCHRONOUS;
import static io.baton.coordinator.state.search.ReplicationSetup.TWO_COPIES;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.Scenario;
import io.baton.coordinator.state.search.ReplicationSetup.Fault;
import io.baton.coordinator.state.search.Search.Counterexample;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.testing.Area;
import io.baton.testing.Size;
import io.baton.testing.Tier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the manual's promises in every state that the models reach within their bounds, at feature
 * level 3 and at the latest level. The decisions of a released level are frozen, so the search must
 * keep finding the violations that are known there.
 */
final class ExhaustiveSearchTest {
  private static final Set<Violation> STALE_PROMOTIONS_AT_LEVEL_3 =
      EnumSet.of(
          Violation.STALE_SWITCHOVER_TARGET,
          Violation.STALE_FAILBACK_TARGET,
          Violation.STALE_FAILOVER_TARGET,
          Violation.STALE_AFTER_REVOKE,
          Violation.STALE_AFTER_PLANNED_MOVE,
          Violation.STALE_AFTER_SERVICE_FAILURE,
          Violation.STALE_UNSTARTED_HOLDER,
          Violation.STALE_AFTER_UNCONFIRMED_FOLLOW,
          Violation.LAG_FROM_UNSTARTED_HOLDER,
          Violation.ROLLED_BACK_COPY_PROMOTED);

  private static final String MANUAL = "failover=manual";
  private static final String LOCK_DELAY = "failover=manual lock-delay=1000";
  private static final String TWO_SLOTS = "mode=n-active slots=2";
  private static final String FAILBACK_THAT_ABORTS =
      "failback=preferred priority.b=10 cool-down=0 set.ON_DEMOTE_DEADLINE=2";
  private static final String MAX_LAG = ASYNCHRONOUS + " max-lag=10";

  private static final EnumSet<Subject> REPLICATION_SUBJECTS =
      EnumSet.of(Subject.REPLICATION, Subject.REPLICATION_WITH_DETACH);

  private enum Subject {
    LEASES,
    HANDOVERS,
    LOCKS,
    JOBS,
    REPLICATION,
    /** This subject and the following ones need feature level 4. */
    REPLICATION_WITH_DETACH,
    JOB_ORDERS,
    DELAYED_LOCKS
  }

  @ParameterizedTest(name = "{0} at level {1}")
  @MethodSource("quickSubjects")
  void withinSmallBoundsOnlyTheKnownViolationsOccur(Subject subject, int level) {
    search(smallModels(subject, level), level, 50_000, knownViolations(subject, level));
  }

  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  @ParameterizedTest(name = "{0} at level {1}")
  @MethodSource("replicationSubjects")
  void replicationWithinSmallBoundsHasOnlyTheKnownViolations(Subject subject, int level) {
    withinSmallBoundsOnlyTheKnownViolationsOccur(subject, level);
  }

  @Tag(Tier.SOAK)
  @Tag(Area.SIMULATION)
  @ParameterizedTest(name = "{0} at level {1}")
  @MethodSource("allSubjects")
  void withinLargeBoundsOnlyTheKnownViolationsOccur(Subject subject, int level) {
    // With two commands, a model of leases can also abort a handover.
    Subject known = subject == Subject.LEASES ? Subject.HANDOVERS : subject;
    search(largeModels(subject), level, 2_000_000, knownViolations(known, level));
  }

  static Stream<Arguments> quickSubjects() {
    return withLevels(
        Size.of(
            EnumSet.of(Subject.LEASES, Subject.LOCKS, Subject.JOBS),
            EnumSet.complementOf(REPLICATION_SUBJECTS)));
  }

  static Stream<Arguments> replicationSubjects() {
    return withLevels(REPLICATION_SUBJECTS);
  }

  static Stream<Arguments> allSubjects() {
    return withLevels(EnumSet.allOf(Subject.class));
  }

  private static Stream<Arguments> withLevels(Set<Subject> subjects) {
    return subjects.stream()
        .flatMap(
            subject ->
                Stream.of(FeatureLevel.THIRD, FeatureLevel.LATEST)
                    .filter(
                        level ->
                            level > FeatureLevel.THIRD
                                || subject.compareTo(Subject.REPLICATION_WITH_DETACH) < 0)
                    .map(level -> Arguments.of(subject, level)));
  }

  private static Set<Violation> knownViolations(Subject subject, int level) {
    boolean third = level == FeatureLevel.THIRD;
    return switch (subject) {
      case LEASES, LOCKS, JOBS, REPLICATION_WITH_DETACH, JOB_ORDERS, DELAYED_LOCKS -> Set.of();
      case HANDOVERS -> third ? Set.of(Violation.FAILS_OVER_AFTER_ABORT) : Set.of();
      case REPLICATION -> third ? STALE_PROMOTIONS_AT_LEVEL_3 : Set.of();
    };
  }

  private static List<Model<?>> smallModels(Subject subject, int level) {
    return switch (subject) {
      case LEASES ->
          List.of(
              new LeaseModel("", new Bounds(1, 1, 0)),
              new LeaseModel(LOCK_DELAY, new Bounds(1, 1, 0)),
              new LeaseModel(TWO_SLOTS, new Bounds(1, 0, 0)));
      case HANDOVERS ->
          List.of(
              new HandoverModel(MANUAL, new Bounds(1, 2, 0)),
              new HandoverModel(FAILBACK_THAT_ABORTS, new Bounds(0, 1, 0)));
      case LOCKS ->
          List.of(
              new LockModel(List.of(1, 2), 0, new Bounds(0, 0, 3)),
              new LockModel(List.of(1), 1_000, new Bounds(1, 0, 2)),
              new LockModel(List.of(1), 1_000, new Bounds(0, 1, 2)));
      case JOBS ->
          List.of(new JobModel(1, new Bounds(1, 1, 1)), new JobModel(2, new Bounds(0, 0, 2)));
      case JOB_ORDERS -> List.of(new JobModel(1, true, new Bounds(0, 2, 1)));
      case DELAYED_LOCKS -> List.of(new LockModel(List.of(1), 0, true, new Bounds(1, 0, 2)));
      case REPLICATION, REPLICATION_WITH_DETACH ->
          smallReplicationModels(subject == Subject.REPLICATION_WITH_DETACH, level);
    };
  }

  private static List<Model<?>> largeModels(Subject subject) {
    return switch (subject) {
      case LEASES ->
          List.of(
              new LeaseModel("", new Bounds(2, 1, 0)),
              new LeaseModel(LOCK_DELAY, new Bounds(2, 2, 0)),
              new LeaseModel(TWO_SLOTS, new Bounds(1, 2, 0)),
              new LeaseModel(TWO_SLOTS, new Bounds(2, 0, 0)));
      case HANDOVERS ->
          List.of(
              new HandoverModel(MANUAL, new Bounds(2, 2, 0)),
              new HandoverModel("", new Bounds(1, 3, 0)),
              new HandoverModel(FAILBACK_THAT_ABORTS, new Bounds(1, 2, 0)),
              new HandoverModel(TWO_SLOTS, new Bounds(1, 2, 0)));
      case LOCKS ->
          List.of(
              new LockModel(List.of(1, 2), 0, new Bounds(1, 2, 3)),
              new LockModel(List.of(1), 1_000, new Bounds(2, 1, 3)));
      case JOBS ->
          List.of(new JobModel(2, new Bounds(1, 1, 2)), new JobModel(1, new Bounds(1, 0, 3)));
      case JOB_ORDERS ->
          List.of(
              new JobModel(1, true, new Bounds(1, 1, 1)),
              new JobModel(1, true, new Bounds(0, 2, 2)));
      case DELAYED_LOCKS -> List.of(new LockModel(List.of(1), 0, true, new Bounds(2, 1, 2)));
      case REPLICATION, REPLICATION_WITH_DETACH ->
          largeReplicationModels(subject == Subject.REPLICATION_WITH_DETACH);
    };
  }

  /** At level 4, a service that cannot detach gets most of its models only in the soak. */
  private static List<Model<?>> smallReplicationModels(boolean detaches, int level) {
    ReplicationSetup async = ReplicationSetup.of(ASYNCHRONOUS).withDetach(detaches);
    ReplicationSetup maxLag = ReplicationSetup.of(MAX_LAG).withDetach(detaches);
    ReplicationSetup sync =
        ReplicationSetup.of(detaches ? TWO_COPIES : SYNCHRONOUS).withDetach(detaches);
    List<Model<?>> models =
        new ArrayList<>(
            List.of(
                new ReplicationModel(async, new Bounds(1, 0, 1)),
                new ReplicationModel(
                    async.only(Fault.HOLDER_DOWN).beginningAfterFailover(), new Bounds(1, 0, 2)),
                new ReplicationModel(sync, new Bounds(1, 0, 1))));
    if (detaches || level == FeatureLevel.THIRD) {
      models.addAll(
          List.of(
              new ReplicationModel(async.only(Fault.HOLDER_DOWN), new Bounds(1, 1, 1)),
              new ReplicationModel(async.only(Fault.SERVICE_CRASH), new Bounds(2, 0, 1)),
              new ReplicationModel(maxLag.only(Fault.HOLDER_DOWN), new Bounds(2, 0, 2)),
              new ReplicationModel(
                  sync.only(Fault.HOLDER_DOWN, Fault.OTHER_DOWN), new Bounds(2, 0, 1)),
              new ReplicationModel(sync, new Bounds(0, 1, 1))));
    }
    return models;
  }

  private static List<Model<?>> largeReplicationModels(boolean detaches) {
    ReplicationSetup async = ReplicationSetup.of(ASYNCHRONOUS).withDetach(detaches);
    ReplicationSetup maxLag = ReplicationSetup.of(MAX_LAG).withDetach(detaches);
    ReplicationSetup sync =
        ReplicationSetup.of(SYNCHRONOUS).withDetach(detaches).withTwoSuccessors();
    List<Model<?>> models =
        new ArrayList<>(
            List.of(
                new ReplicationModel(async, new Bounds(1, 1, 1)),
                new ReplicationModel(async.withTwoSuccessors(), new Bounds(0, 2, 1)),
                new ReplicationModel(
                    async.only(Fault.HOLDER_DOWN).beginningAfterFailover(), new Bounds(1, 0, 3)),
                new ReplicationModel(maxLag.withTwoSuccessors(), new Bounds(2, 0, 2)),
                new ReplicationModel(sync, new Bounds(1, 1, 1)),
                new ReplicationModel(sync, new Bounds(2, 0, 2))));
    if (detaches) {
      models.add(
          new ReplicationModel(
              ReplicationSetup.of(TWO_COPIES).withDetach(true), new Bounds(1, 1, 1)));
    }
    return models;
  }

  private static void search(
      List<Model<?>> models, int level, int maxStates, Set<Violation> known) {
    BinaryOperator<Counterexample> shorter =
        BinaryOperator.minBy(Comparator.comparingInt(Counterexample::steps));
    Map<Violation, Counterexample> found = new EnumMap<>(Violation.class);
    for (Model<?> model : models) {
      Search.Result result = new Search(model, level, maxStates).run();
      System.out.println(result);
      result.violations().forEach((kind, example) -> found.merge(kind, example, shorter));
    }

    List<String> unexpected =
        found.entrySet().stream()
            .filter(each -> !known.contains(each.getKey()))
            .map(each -> each.getValue().transcript())
            .toList();
    assertThat(unexpected).withFailMessage(() -> "\n" + String.join("\n", unexpected)).isEmpty();
    assertThat(found.keySet()).as("the violations found").containsAll(known);
    found.values().forEach(ExhaustiveSearchTest::assertReplays);
  }

  /** The search restores a snapshot before every step, and a replay never does. */
  private static void assertReplays(Counterexample example) {
    Scenario replay = new Scenario();

    assertThat(replay.continueWith(example.transcript())).isEqualTo(example.transcript());
    assertThat(replay.checkpoint().entities()).isEqualTo(example.end());
  }
}
