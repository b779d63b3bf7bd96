package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.health.ReplicationHealth;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemCode;
import io.baton.health.problem.ProblemFacts;
import io.baton.health.problem.Problems;
import io.baton.operator.ExitCode;
import io.baton.operator.Operator;
import io.baton.operator.OperatorException;
import io.baton.operator.ReplicaAdmin;
import io.baton.operator.ReplicaTaskOptions;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Replica;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the limits of the in-sync set and an operator's routine work under load, with real agents,
 * a real coordinator and the admin client.
 */
@Timeout(120)
@Tag(Tier.GATE)
@Tag(Area.DATABASES)
final class ReplicaMaintenanceEndToEndTest {
  private static final String GROUP = "db";
  private static final TestGroup SYNCHRONOUS = TestGroup.activePassive().synchronousReplication();
  private static final ReplicaTaskOptions OPTIONS = ReplicaTaskOptions.timeout(SlowWork.TIMEOUT);

  private final TestCluster cluster = TestCluster.start();
  private final Operator operator =
      Operator.builder(cluster.endpoint()).timeout(SlowWork.TIMEOUT).connect();
  private final ReplicaAdmin replicas = operator.replicas();
  private final ToyDatabase database = new ToyDatabase();
  private final Map<String, Agent> agents = new ConcurrentHashMap<>();
  private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();

  @AfterEach
  void stop() {
    writer.shutdownNow();
    boolean lostWrites = database.lostWrites();
    operator.close();
    cluster.close();
    assertThat(lostWrites).isFalse();
  }

  @ParameterizedTest(name = "with the optional operations: {0}")
  @ValueSource(booleans = {true, false})
  void noWriteIsAcknowledgedWithOneCopyAcrossSwitchovers(boolean optionalOperations) {
    if (!optionalOperations) {
      List.of("a", "b", "c").forEach(member -> database.node(member).operations = Set.of());
    }
    start(SYNCHRONOUS.minInSync(2), "a", "b", "c");

    for (String target : List.of("b", "c", "a")) {
      until(() -> inSync().size() == 3 && problems().isEmpty());
      switchOver(target);
      until(database::write);
    }

    assertThat(database.fewestCopies()).isGreaterThanOrEqualTo(2);
  }

  @Test
  void writesAreBlockedAndReportedUntilAnotherCopyIsInSync() {
    start(SYNCHRONOUS.minInSync(2), "a", "b");

    leave("b");
    assertThat(database.write()).isFalse();
    assertThat(blocksWrites()).isTrue();
    assertFails(ExitCode.PRECONDITION, "in the in-sync set", () -> replicas.forget(GROUP, "b"));

    join("c");
    until(database::write);
    until(() -> !blocksWrites());
    assertThat(database.fewestCopies()).isEqualTo(2);
  }

  @Test
  void aSwitchoverReachesTheMemberOutsideALimitedSet() {
    start(SYNCHRONOUS.minInSync(2).maxInSync(2), "a", "b", "c");
    assertThat(inSync()).hasSize(2);
    String outsider = inSync().contains("b") ? "c" : "b";

    switchOver(outsider);

    until(() -> database.write() && problems().isEmpty());
    assertThat(inSync()).hasSize(2).contains(outsider);
    assertThat(database.fewestCopies()).isEqualTo(2);
  }

  @Test
  void aRollingRestartAppliesARaisedSettingAndThenALoweredOne() {
    start(SYNCHRONOUS.minInSync(2), "a", "b", "c");
    long epoch = group().getLeases(0).getEpoch();

    database.configureLimit(150);
    assertThat(replicas.restartAll(GROUP, OPTIONS).restartReasons()).isEmpty();
    assertThat(database.tasks()).containsExactly("restart b", "restart c", "restart a");

    database.configureLimit(50);
    ReplicaAdmin.Result lowered = replicas.restartAll(GROUP, OPTIONS);
    assertThat(lowered.tasks())
        .extracting(ReplicaAdmin.CompletedTask::member)
        .containsExactly("b", "c", "a", "b", "c");
    assertThat(lowered.restartReasons()).isEmpty();

    assertThat(group().getLeases(0).getEpoch()).isEqualTo(epoch);
    assertThat(problems()).isEmpty();
    assertThat(database.fewestCopies()).isGreaterThanOrEqualTo(2);
  }

  @Test
  void aRestartEndsAlthoughAnotherMemberHasTakenThePlaceInALimitedSet() {
    start(SYNCHRONOUS.minInSync(2).maxInSync(2), "a", "b", "c");
    String insider = inSync().get(1);
    database.node(insider).duringTask =
        () -> {
          until(() -> !inSync().contains(insider));
          return null;
        };

    assertThat(replicas.restart(GROUP, insider, OPTIONS).tasks()).hasSize(1);

    assertThat(inSync()).hasSize(2).doesNotContain(insider);
    assertThat(database.fewestCopies()).isEqualTo(2);
  }

  @Test
  void aRestartThatWouldBlockWritesOrSkipAMemberNeedsForce() {
    database.node("a").operations = Set.of();
    start(SYNCHRONOUS.minInSync(2), "a", "b");

    assertFails(
        ExitCode.PRECONDITION, "writes would wait", () -> replicas.restart(GROUP, "b", OPTIONS));
    assertFails(
        ExitCode.PRECONDITION, "of a does not support", () -> replicas.restartAll(GROUP, OPTIONS));
    assertThat(database.tasks()).isEmpty();

    assertThat(replicas.restartAll(GROUP, OPTIONS.withForce(true)).skipped()).containsExactly("a");
    assertThat(database.tasks()).containsExactly("restart b");
  }

  @Test
  void aRollingRestartStopsAtTheFirstFailure() {
    start(SYNCHRONOUS, "a", "b", "c");
    database.node("c").duringTask =
        () -> {
          throw new IOException("bad configuration");
        };

    assertFails(
        ExitCode.FAILED,
        "c failed: java.io.IOException",
        () -> replicas.restartAll(GROUP, OPTIONS));

    assertThat(database.tasks()).containsExactly("restart b", "restart c");
  }

  @Test
  void aRecloneEndsWhenTheNewCopyIsInSync() {
    start(SYNCHRONOUS, "a", "b");
    String oldCopy = copy("b").getDataId();

    assertFails(
        ExitCode.PRECONDITION, "is the primary", () -> replicas.reclone(GROUP, "a", OPTIONS));
    replicas.reclone(GROUP, "b", OPTIONS);

    assertThat(copy("b").getDataId()).isNotEqualTo(oldCopy);
    assertThat(inSync()).containsExactly("a", "b");
  }

  @Test
  void aRecloneOutlastsATimeoutAndFailsIfTheMemberLeaves() {
    start(SYNCHRONOUS, "a", "b");
    database.node("b").duringTask = () -> new CountDownLatch(1).await(1, TimeUnit.HOURS);

    assertFails(
        ExitCode.OUTCOME_OPEN,
        "the reclone of b to end",
        () -> replicas.reclone(GROUP, "b", ReplicaTaskOptions.timeout(Duration.ZERO)));
    until(() -> !database.tasks().isEmpty());

    ReplicaTaskOptions leaving =
        OPTIONS.withProgress(line -> CompletableFuture.runAsync(() -> leave("b")).join());
    assertFails(ExitCode.FAILED, "has left the group", () -> replicas.reclone(GROUP, "b", leaving));
    assertThat(database.tasks()).containsExactly("reclone b");
  }

  @Test
  void theLogForAnAbsentMemberIsRetainedUntilItIsForgottenOrExpires() {
    Duration retention = Duration.ofMinutes(2);
    start(SYNCHRONOUS.retainAbsent(retention), "a", "b", "c", "d");
    ToyDatabase.Node primary = database.node("a");
    assertFails(ExitCode.PRECONDITION, "is present", () -> replicas.forget(GROUP, "c"));

    leave("c");
    leave("d");
    until(() -> inSync().size() == 2);
    assertThat(primary.standbys).containsExactly("b", "c", "d");
    assertThat(problems()).hasSize(2).allMatch(problem -> problem.contains("is absent"));

    replicas.forget(GROUP, "c");
    until(() -> primary.standbys.equals(Set.of("b", "d")));

    cluster.advanceTime(retention.plusSeconds(1));
    until(() -> primary.standbys.equals(Set.of("b")));
    assertThat(copy("d").getExpired()).isTrue();
    assertThat(problems()).isEmpty();

    join("d");
    until(() -> inSync().contains("d"));
  }

  /** Starts the members with the first as the primary, and then a client that writes. */
  private void start(TestGroup settings, String... members) {
    cluster.createGroup(GROUP, settings);
    for (String member : members) {
      join(member);
      cluster.awaitActive(GROUP, members[0]);
    }
    long expected = Math.min(members.length, group().getSpec().getMaxInSync());
    until(() ->
        group().getReplication().getReplicasCount() == members.length
            && inSync().size() == expected
            && problems().isEmpty());
    List.of(members).forEach(member -> cluster.awaitReady(GROUP, member));
    until(database::write);
    var _ = writer.scheduleWithFixedDelay(database::write, 0, 1, TimeUnit.MILLISECONDS);
  }

  private void join(String member) {
    ToyDatabase.Node node = database.node(member);
    node.setRunning(true);
    agents.put(
        member,
        cluster
            .agent(GROUP, member)
            .address(member + ":7000")
            .listener(node)
            .replicatedService(node)
            .start());
  }

  private void leave(String member) {
    Objects.requireNonNull(agents.get(member)).close();
    database.node(member).setRunning(false);
    until(() -> !copy(member).getPresent());
  }

  private void switchOver(String target) {
    SwitchoverRequest request =
        SwitchoverRequest.newBuilder()
            .setGroup(GROUP)
            .setTo(target)
            .setWaitMillis(SlowWork.TIMEOUT.toMillis())
            .build();
    assertThat(operator.switchover(request).await(SlowWork.TIMEOUT).active()).isEqualTo(target);
  }

  private Group group() {
    return operator.groups().get(GROUP);
  }

  private Replica copy(String member) {
    return group().getReplication().getReplicasList().stream()
        .filter(copy -> copy.getMember().equals(member))
        .findFirst()
        .orElseThrow();
  }

  private List<String> inSync() {
    return ReplicationHealth.inSync(group().getReplication());
  }

  private boolean blocksWrites() {
    return problems().stream().anyMatch(problem -> problem.contains("writes are blocked"));
  }

  /** Returns the problems of the group's data. */
  private List<String> problems() {
    Set<ProblemCode> codes =
        EnumSet.range(ProblemCode.NO_STANDBY_IN_SYNC, ProblemCode.RESTART_NEEDED);
    codes.add(ProblemCode.WRITES_BLOCKED);
    GetStatusResponse status = GetStatusResponse.newBuilder().addGroups(group()).build();
    return Problems.of(ProblemFacts.of(status, List.of())).all().stream()
        .filter(problem -> codes.contains(problem.code()))
        .map(Problem::text)
        .toList();
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(SlowWork.TIMEOUT).pollInterval(Duration.ofMillis(10)).until(condition);
  }

  private static void assertFails(ExitCode code, String message, ThrowingCallable call) {
    assertThatExceptionOfType(OperatorException.class)
        .isThrownBy(call)
        .withMessageContaining(message)
        .matches(failure -> failure.code() == code, "has the code " + code);
  }
}
