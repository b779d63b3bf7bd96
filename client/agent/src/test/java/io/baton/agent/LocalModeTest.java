package io.baton.agent;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.health.CheckSettings;
import io.baton.agent.job.Job;
import io.baton.agent.job.RunResult;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockRequest;
import io.baton.agent.runtime.AgentRuntime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class LocalModeTest {
  private static final Duration WAIT = Duration.ofSeconds(60);
  private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

  private final AtomicLong skippedNanos = new AtomicLong();
  private final long startNanos = System.nanoTime();
  private final AgentRuntime runtime =
      AgentRuntime.forTests(() -> System.nanoTime() - startNanos + skippedNanos.get());
  private final List<String> calls = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    runtime.close();
  }

  private AgentBuilder builder() {
    return Agent.builder()
        .local(true)
        .runtime(runtime)
        .group("jobs")
        .member("a")
        .listener(
            new RoleListener() {
              @Override
              public void onActive(Lease lease) {
                calls.add("active " + lease.epoch());
              }

              @Override
              public void onPassive(Cause cause) {
                calls.add("passive " + cause);
              }
            });
  }

  private Agent active() throws InterruptedException {
    Agent agent = builder().readiness(Readiness.READY).start();
    assertThat(agent.group().awaitActive(WAIT)).isPresent();
    return agent;
  }

  private void skip(Duration time) {
    skippedNanos.addAndGet(time.toNanos());
  }

  @Test
  void awaitActiveAcceptsAnyTimeout() throws Exception {
    try (Agent agent = builder().start()) {
      assertThat(agent.group().awaitActive(FOREVER.negated())).isEmpty();

      agent.group("jobs").setReadiness(Readiness.READY, "");

      assertThat(agent.group().awaitActive(FOREVER)).isPresent();
    }
  }

  @Test
  void aHealthCheckAcceptsAnUnlimitedIntervalAndTimeout() throws Exception {
    CheckSettings once = CheckSettings.DEFAULT.every(FOREVER).within(FOREVER);
    try (Agent agent = builder().readiness(Readiness.READY).check("db", () -> {}, once).start()) {
      assertThat(agent.group().awaitActive(WAIT)).isPresent();
    }
  }

  @Test
  void theMemberBecomesActiveInEachGroupOnceItIsReady() throws Exception {
    try (Agent agent = builder().group("other").member("b").readiness(Readiness.READY).start()) {
      assertThat(agent.group("other").awaitActive(WAIT)).isPresent();
      assertThat(agent.group("jobs").role()).isEqualTo(Role.PASSIVE);

      agent.group("jobs").setReadiness(Readiness.READY, "");

      assertThat(agent.group("jobs").awaitActive(WAIT)).isPresent();
      assertThat(agent.group("jobs").runIfActive(Lease::assertValid)).isTrue();
      // The view of the group is a separate message, which follows the grant.
      await().atMost(WAIT).until(() -> agent.group("jobs").activeMember().isPresent());
      assertThat(agent.group("jobs").activeMember()).map(ActiveMember::member).contains("a");
      assertThat(agent.isConnected()).isTrue();
      assertThat(agent.problem()).isEmpty();
    }
    assertThat(calls).containsExactly("active 1", "passive CLOSING");
  }

  @Test
  void aResignationOrAFailureIsFollowedByANewEpoch() throws Exception {
    try (Agent agent = active()) {
      agent.group().resign();
      awaitCall(agent, "active 2");
      agent.group("jobs").fail("crashed");
      awaitCall(agent, "active 3");

      assertThat(calls)
          .containsExactly(
              "active 1", "passive RESIGNED", "active 2", "passive FAILED", "active 3");
    }
  }

  /**
   * Waits for a listener call while advancing the clock past the member's candidacy backoff. Any
   * call to the agent makes it read its clock.
   */
  private void awaitCall(Agent agent, String call) {
    await()
        .pollInterval(Duration.ofMillis(10))
        .until(() -> {
          skip(Duration.ofMillis(500));
          agent.group().ready();
          return calls.contains(call) && agent.group().role() == Role.ACTIVE;
        });
  }

  @Test
  void theLeaseAndLocksSurviveALongPause() throws Exception {
    try (Agent agent = active();
        HeldLock lock = agent.group().locks().tryLock("report").orElseThrow()) {
      skip(Duration.ofHours(8));

      assertThat(agent.group().locks().tryLock("report")).isEmpty();
      assertThat(lock.isValid()).isTrue();
      assertThat(agent.group().lease()).map(Lease::epoch).contains(1L);
    }
  }

  @Test
  void aWaiterGetsALockAfterItsMinimumHoldTime() throws Exception {
    try (Agent agent = active()) {
      long beginNanos = System.nanoTime();
      HeldLock first =
          agent.group().locks().tryLock("report", WAIT, Duration.ofMillis(200)).orElseThrow();
      first.close();

      Optional<HeldLock> next =
          agent.group().locks().acquire(LockRequest.of("report").waitTimeout(WAIT));

      try (HeldLock second = next.orElseThrow()) {
        assertThat(System.nanoTime() - beginNanos)
            .isGreaterThan(TimeUnit.MILLISECONDS.toNanos(200));
        assertThat(second.epoch()).isGreaterThan(first.epoch());
      }
    }
  }

  @Test
  void aSemaphoreHasAsManyHoldersAsPermits() throws Exception {
    LockRequest request = LockRequest.of("exports").permits(2);
    try (Agent agent = active();
        HeldLock first = agent.group().locks().acquire(request).orElseThrow();
        HeldLock second = agent.group().locks().acquire(request).orElseThrow()) {
      assertThat(agent.group().locks().acquire(request)).isEmpty();
      assertThat(second.epoch()).isGreaterThan(first.epoch());
    }
  }

  @Test
  void aDueTimeOfAJobRunsOnce() throws Exception {
    Job job = Job.named("report").maxAttempts(2);
    Instant due = Instant.now();
    try (Agent agent = active()) {
      assertThat(agent.group().jobs().runOnce(job, due, run -> {}).status())
          .isEqualTo(RunResult.Status.SUCCEEDED);
      assertThat(agent.group().jobs().runOnce(job, due, run -> {}).status())
          .isEqualTo(RunResult.Status.ALREADY_RUN);
    }
  }

  @Test
  void theSettingsOfAClusterAreIgnored(@TempDir Path directory) throws Exception {
    Path file = Files.createFile(directory.resolve("file"));
    AgentBuilder builder =
        builder().endpoints("${BATON_ENDPOINTS}").stateDirectory(file).margin(Duration.ofDays(2));

    try (Agent agent = builder.readiness(Readiness.READY).start()) {
      assertThat(agent.group().awaitActive(WAIT)).isPresent();
    }
  }
}
