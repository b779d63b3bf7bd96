package io.baton.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.files.internal.WorkVerdict;
import io.baton.run.stuck.Verdict;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class AgentStatusTest {
  @Test
  void aKillAtTheDeadlineEndsTheLeaseAsALapseAndNotAsAFailure() throws Exception {
    CompletableFuture<Cause> ended = new CompletableFuture<>();
    RoleListener listener =
        new RoleListener() {
          @Override
          public void onActive(Lease lease) {}

          @Override
          public void onPassive(Cause cause) {
            ended.complete(cause);
          }
        };
    try (Agent agent =
        Agent.builder().local(true).group("lapsing").member("a").listener(listener).start()) {
      AgentStatus status = new AgentStatus("lapsing", line -> {}, () -> {});
      status.attach(agent);
      status.ready();
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> agent.group("lapsing").peekLease().isPresent());

      status.leaseExpired("the command was killed because the lease expired");

      assertThat(ended.get(1, TimeUnit.MINUTES)).isEqualTo(Cause.DEADLINE);
    }
  }

  @Test
  void aSupervisorThatIsStartingDoesNotAskForACallOfTheJavaApi() {
    try (Agent agent = Agent.builder().local(true).group("jobs").member("a").start()) {
      new AgentStatus("jobs", line -> {}, () -> {}).attach(agent);

      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> assertThat(agent.problem()).contains("group jobs: baton run is starting"));
    }
  }

  @Test
  void aHangOutlastsTheCommandsOwnReports() {
    try (Agent agent = Agent.builder().local(true).group("jobs").member("a").start()) {
      AgentStatus status = new AgentStatus("jobs", line -> {}, () -> {});
      status.attach(agent);

      status.setVerdict("command", Verdict.hang(WorkVerdict.STALLED, "sh is stopped"));
      status.ready();
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> assertThat(agent.problem()).contains("group jobs: stalled: sh is stopped"));

      status.clearVerdict("command");
      await().atMost(Duration.ofMinutes(1)).until(() -> agent.problem().isEmpty());
    }
  }
}
