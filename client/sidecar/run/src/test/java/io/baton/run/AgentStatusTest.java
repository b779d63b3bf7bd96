package io.baton.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.files.internal.WorkVerdict;
import io.baton.run.stuck.Verdict;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class AgentStatusTest {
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
