package io.baton.testkit;

import static io.baton.testkit.Members.GROUP;
import static io.baton.testkit.Members.await;
import static io.baton.testkit.Members.runWhileActive;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.health.CheckSettings;
import io.baton.coordinator.state.incident.Incident;
import io.baton.coordinator.state.incident.IncidentCause;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that an incident begins at the last sign of work, however late its failure is noticed. */
@Tag(Tier.SOAK)
@Tag(Area.MEMBERS)
@Timeout(120)
final class LastWorkTest {
  private static final Duration LIMIT = Duration.ofSeconds(3);

  private final TestCluster cluster = TestCluster.start();
  private final CompletableFuture<Void> repair = new CompletableFuture<>();
  private volatile boolean broken;
  private volatile long brokenAtNanos;

  @AfterEach
  void stop() {
    repair.complete(null);
    cluster.close();
  }

  @Test
  void aHangCountsFromTheLastSignOfProgress() {
    cluster.createGroup(GROUP, TestGroup.activePassive().maxSilence(LIMIT));
    start(cluster.agent(GROUP, "a"), _ -> hangIfBroken());

    assertCountsFromTheFault(IncidentCause.WORK_HUNG);
  }

  @Test
  void aStalledLoopCountsFromItsLastHeartbeat() {
    cluster.createGroup(GROUP);
    start(
        cluster.agent(GROUP, "a").checksWhileActive(true).progress("loop", LIMIT),
        agent -> {
          if (!broken) {
            agent.group().progress("loop");
          }
        });

    assertCountsFromTheFault(IncidentCause.UNHEALTHY);
  }

  @Test
  void aFailingCheckCountsFromItsLastPass() {
    cluster.createGroup(GROUP);
    CheckSettings slow = CheckSettings.DEFAULT.every(LIMIT.dividedBy(10)).thresholds(1, 10);
    start(cluster.agent(GROUP, "a").check("db", this::failIfBroken, slow), _ -> {});

    assertCountsFromTheFault(IncidentCause.UNHEALTHY);
  }

  @Test
  void aFailingScheduledCallCountsFromItsLastSuccess() {
    cluster.createGroup(GROUP);
    start(cluster.agent(GROUP, "a"), this::runOncePerSecond);

    assertCountsFromTheFault(IncidentCause.WORK_FAILED);
  }

  private void runOncePerSecond(Agent agent) {
    try {
      var _ = agent.group().runScheduled("export", _ -> failIfBroken());
    } catch (IOException expected) {
      // The agent has counted the failure.
    }
    LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
  }

  private void hangIfBroken() {
    if (broken) {
      repair.join();
    }
  }

  private void failIfBroken() throws IOException {
    if (broken) {
      throw new IOException("connection refused");
    }
  }

  /** Breaks the work once it has run for long enough that its start is no answer. */
  private void start(AgentBuilder builder, Consumer<Agent> step) {
    Agent agent = builder.start();
    cluster.awaitActive(GROUP, "a");
    runWhileActive(cluster.agent(GROUP, "b").start(), _ -> Thread.sleep(Long.MAX_VALUE));
    long breakAt = System.nanoTime() + LIMIT.multipliedBy(2).toNanos();
    runWhileActive(
        agent,
        lease -> {
          while (lease.isValid()) {
            if (!broken && System.nanoTime() - breakAt > 0) {
              brokenAtNanos = System.nanoTime();
              broken = true;
            }
            step.accept(agent);
            Thread.sleep(10);
          }
        });
  }

  private void assertCountsFromTheFault(IncidentCause cause) {
    await(() -> incidents().stream().anyMatch(each -> each.gap().stopReported()));
    long sinceFaultMillis = Duration.ofNanos(System.nanoTime() - brokenAtNanos).toMillis();

    Incident incident = incidents().getLast();
    assertThat(incident.origin().cause()).isEqualTo(cause);
    assertThat(incident.stoppedMillis() - incident.lastWorkedMillis())
        .isBetween(sinceFaultMillis - 1_000, sinceFaultMillis + 2_000);
  }

  private List<Incident> incidents() {
    return cluster.coordinator().read(state -> List.copyOf(state.incidents().of(GROUP)));
  }
}
