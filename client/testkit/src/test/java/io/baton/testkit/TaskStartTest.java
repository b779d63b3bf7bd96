package io.baton.testkit;

import static io.baton.testkit.Members.GROUP;
import static io.baton.testkit.Members.await;
import static io.baton.testkit.Members.runWhileActive;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.ActiveTask;
import io.baton.agent.Agent;
import io.baton.agent.Lease;
import io.baton.agent.ReportableException;
import io.baton.agent.health.CheckSettings;
import io.baton.agent.health.Work;
import io.baton.coordinator.state.command.OperatorCommand;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.SynchronousQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a task has started, when it gets requests, and when it is interrupted. */
@Timeout(120)
final class TaskStartTest {
  /** With the default deadline, a group's first start may take ten minutes. */
  private static final TestGroup WITH_DEADLINE =
      TestGroup.activePassive().deadlines(Duration.ofSeconds(50), Duration.ofSeconds(10));

  private final TestCluster cluster = TestCluster.start();
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> proceed = new CompletableFuture<>();

  @AfterEach
  void stop() {
    proceed.complete(null);
    cluster.close();
  }

  private ActiveTask serve(String member) {
    return lease -> {
      events.add(member + " begins");
      try {
        new CountDownLatch(1).await();
      } finally {
        events.add(member + " saves");
      }
    };
  }

  private Agent start(String member, boolean perSlot, ActiveTask task) {
    return perSlot
        ? cluster.agent(GROUP, member).runPerSlot(task).start()
        : runWhileActive(cluster.agent(GROUP, member).start(), task);
  }

  @Test
  void aTaskThatFailsWithinTheSettleTimeReturnsTheRole() {
    cluster.createGroup(GROUP);
    start("a", false, serve("a"));
    cluster.awaitActive(GROUP, "a");
    runWhileActive(
        cluster.agent(GROUP, "b").settleTime(Duration.ofMinutes(10)).start(),
        lease -> {
          proceed.get();
          throw new IllegalStateException("no database");
        });
    cluster.awaitReady(GROUP, "b");

    cluster.coordinator().submit(new OperatorCommand.DrainMember(GROUP, "a", true, 0));
    cluster.awaitActive(GROUP, "b");
    cluster.advanceTime(Duration.ofSeconds(4));
    boolean confirmed =
        cluster.coordinator().read(state -> !state.group(GROUP).lease(0).unconfirmed());
    proceed.complete(null);

    assertThat(confirmed).isFalse();
    await(() -> events.equals(List.of("a begins", "a saves", "a begins")));
  }

  @Test
  void testsDoNotWaitForTheSettleTimeByDefault() {
    cluster.createGroup(GROUP);
    start("a", false, serve("a"));
    cluster.awaitActive(GROUP, "a");
    start("b", false, serve("b"));
    cluster.awaitReady(GROUP, "b");

    cluster.switchover(GROUP, "b");
    cluster.awaitActive(GROUP, "b");

    boolean unconfirmed =
        cluster.coordinator().read(state -> state.group(GROUP).lease(0).unconfirmed());
    assertThat(unconfirmed).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTaskGetsNoRequestsUntilItIsOpen(boolean perSlot) throws Exception {
    cluster.createGroup(GROUP);
    CompletableFuture<Runnable> opener = new CompletableFuture<>();
    ActiveTask task =
        ActiveTask.opening((lease, open) -> {
          opener.complete(open);
          serve("a").run(lease);
        });
    Agent a = start("a", perSlot, task);
    Runnable open = opener.get();

    assertThat(a.group().runIfActive(lease -> {})).isFalse();
    assertThat(a.group().runIfActive(0, lease -> {})).isFalse();
    open.run();

    await(() -> a.group().runIfOwned("key", lease -> {}));
  }

  @Test
  void aTaskThatNeverOpensIsNoOwnerAndFailsAtThePromoteDeadline() {
    cluster.createGroup(GROUP, WITH_DEADLINE);
    Agent a = start("a", true, ActiveTask.opening((lease, open) -> serve("a").run(lease)));
    await(() -> events.contains("a begins"));
    start("b", true, serve("b"));
    cluster.awaitReady(GROUP, "b");
    assertThat(a.group().ownerOf("key")).isEmpty();

    cluster.advanceTime(Duration.ofMinutes(2));

    await(() -> events.equals(List.of("a begins", "a saves", "b begins")));
  }

  @Test
  void aTaskThatReportsProgressMayTakeLongerThanThePromoteDeadlineToOpen() throws Exception {
    cluster.createGroup(GROUP, WITH_DEADLINE);
    SynchronousQueue<Boolean> steps = new SynchronousQueue<>();
    ActiveTask slow =
        ActiveTask.opening((lease, open) -> {
          while (steps.take()) {
            Work.progress();
          }
          open.run();
          serve("a").run(lease);
        });
    start("a", true, slow);
    steps.put(true);
    start("b", true, serve("b"));
    cluster.awaitReady(GROUP, "b");

    for (int i = 0; i < 6; i++) {
      cluster.advanceTime(Duration.ofSeconds(20));
      steps.put(true);
      steps.put(true); // The first step's progress has been recorded by now.
    }
    steps.put(false);

    await(() -> !events.isEmpty());
    assertThat(events).containsExactly("a begins");
  }

  @Test
  void aSlotsTaskIsInterruptedOnlyAfterItsRequestsHaveReturned() {
    cluster.createGroup(GROUP);
    Agent a = start("a", true, serve("a"));
    await(() -> events.contains("a begins"));
    start("b", true, serve("b"));
    cluster.awaitReady(GROUP, "b");

    boolean ran =
        a.group()
            .runIfActive(
                0,
                lease -> {
                  cluster.switchover(GROUP, "b");
                  await(lease::isReleaseRequested);
                  cluster.advanceTime(Duration.ofSeconds(1));
                  events.add("request returns");
                });

    assertThat(ran).isTrue();
    await(() -> events.contains("b begins"));
    assertThat(events).containsExactly("a begins", "request returns", "a saves", "b begins");
  }

  @Test
  void aSlotsTaskThatWaitsInItsOwnGuardedCallIsStillInterrupted() {
    cluster.createGroup(GROUP);
    CompletableFuture<Agent> a = new CompletableFuture<>();
    a.complete(start("a", true, (Lease lease) -> a.get().group().runIfActive(0, serve("a")::run)));
    await(() -> events.contains("a begins"));
    start("b", true, serve("b"));
    cluster.awaitReady(GROUP, "b");

    cluster.switchover(GROUP, "b");

    await(() -> events.contains("b begins"));
    assertThat(events).containsExactly("a begins", "a saves", "b begins");
  }

  @Test
  void aStartThatWaitsForACheckNamesIt() {
    cluster.createGroup(GROUP);
    Agent a =
        cluster
            .agent(GROUP, "a")
            .checksWhileActive(true)
            .check(
                "port",
                () -> {
                  events.add("checked");
                  throw new ReportableException("connection refused");
                },
                CheckSettings.DEFAULT.every(Duration.ofMillis(10)).thresholds(1, 1))
            .start();
    await(() -> events.size() > 1);

    await(() -> {
      cluster.advanceTime(Duration.ofSeconds(20));
      return !a.problems().isEmpty();
    });

    assertThat(a.problems().toString())
        .contains("check port: connection refused")
        .doesNotContain("onActive");
  }

  @Test
  void aMaxSilenceThatCannotWorkIsRefused() {
    TestGroup replicated = TestGroup.activePassive().synchronousReplication();

    assertThatThrownBy(() -> cluster.createGroup(GROUP, replicated.maxSilence(Duration.ofHours(1))))
        .hasMessageContaining("use stall-timeout");
    assertThatThrownBy(() ->
            cluster.createGroup(GROUP, TestGroup.allActive().maxSilence(Duration.ofSeconds(1))))
        .hasMessageContaining("is not between");
  }

  @Test
  void aStalledMemberLosesItsRoleIfTheGroupHasAMaxSilence() {
    cluster.createGroup(GROUP, TestGroup.activePassive().maxSilence(Duration.ofMinutes(10)));
    Agent a = start("a", false, serve("a"));
    await(() -> events.contains("a begins"));
    start("b", false, serve("b"));
    cluster.awaitReady(GROUP, "b");
    cluster.advanceTime(Duration.ofMinutes(11));
    assertThat(cluster.active(GROUP)).containsExactly("a");

    cluster.stall("a");

    await(() -> events.contains("b begins"));
    assertThat(a.isBroken()).isTrue();
    cluster.heal("a");
    cluster.awaitReady(GROUP, "a");
  }
}
