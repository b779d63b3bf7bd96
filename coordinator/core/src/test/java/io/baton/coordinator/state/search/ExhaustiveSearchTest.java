package io.baton.coordinator.state.search;

import static io.baton.coordinator.state.search.ReplicationSetup.ASYNCHRONOUS;
import static io.baton.coordinator.state.search.ReplicationSetup.SYNCHRONOUS;
import static io.baton.coordinator.state.search.ReplicationSetup.TWO_COPIES;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.search.ReplicationSetup.Fault;
import io.baton.coordinator.state.search.Search.Counterexample;
import io.baton.testing.Area;
import io.baton.testing.Size;
import io.baton.testing.Tier;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the manual's promises in every state that the models reach within their bounds. */
final class ExhaustiveSearchTest {

  private static final String MANUAL = "failover=manual";
  private static final String LOCK_DELAY = "failover=manual lock-delay=1000";
  private static final String TWO_SLOTS = "mode=n-active slots=2";
  private static final String FAILBACK_THAT_ABORTS =
      "failback=preferred priority.b=10 cool-down=0 set.ON_DEMOTE_DEADLINE=2";
  private static final String MAX_LAG = ASYNCHRONOUS + " max-lag=10";

  private static final EnumSet<Subject> REPLICATION_SUBJECTS =
      EnumSet.of(Subject.REPLICATION, Subject.REPLICATION_WITH_DETACH);

  enum Subject {
    LEASES,
    HANDOVERS,
    LOCKS,
    JOBS,
    REPLICATION,
    REPLICATION_WITH_DETACH,
    JOB_ORDERS,
    DELAYED_LOCKS
  }

  @ParameterizedTest
  @MethodSource("quickSubjects")
  void withinSmallBoundsNoPromiseIsBroken(Subject subject) {
    search(smallModels(subject), 50_000);
  }

  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  @ParameterizedTest
  @MethodSource("replicationSubjects")
  void replicationWithinSmallBoundsBreaksNoPromise(Subject subject) {
    withinSmallBoundsNoPromiseIsBroken(subject);
  }

  @Tag(Tier.SOAK)
  @Tag(Area.SIMULATION)
  @ParameterizedTest
  @EnumSource(Subject.class)
  void withinLargeBoundsNoPromiseIsBroken(Subject subject) {
    search(largeModels(subject), 2_000_000);
  }

  static Set<Subject> quickSubjects() {
    return Size.of(
        EnumSet.of(Subject.LEASES, Subject.LOCKS, Subject.JOBS),
        EnumSet.complementOf(REPLICATION_SUBJECTS));
  }

  static Set<Subject> replicationSubjects() {
    return REPLICATION_SUBJECTS;
  }

  private static List<Model<?>> smallModels(Subject subject) {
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
          smallReplicationModels(subject == Subject.REPLICATION_WITH_DETACH);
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

  /** A service that cannot detach gets most of its models only in the soak. */
  private static List<Model<?>> smallReplicationModels(boolean detaches) {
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
    if (detaches) {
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

  private static void search(List<Model<?>> models, int maxStates) {
    for (Model<?> model : models) {
      Search.Result result = new Search(model, maxStates).run();
      System.out.println(result);
      List<String> transcripts =
          result.violations().values().stream().map(Counterexample::transcript).toList();
      assertThat(transcripts)
          .withFailMessage(() -> "\n" + String.join("\n", transcripts))
          .isEmpty();
    }
  }
}
