package io.baton.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.agent.internal.runtime.Supervision;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.files.internal.fitness.Fitness;
import io.baton.run.core.Policy;
import io.baton.run.core.VirtualSupervisor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class AgentStatusTest {
  private static AgentStatus attach(Agent agent, String group) {
    AgentStatus status = new AgentStatus(group, line -> {});
    status.attach(Supervision.of(agent, group), new VirtualSupervisor(Policy.Mode.API).driver);
    status.attach(agent);
    return status;
  }

  @Test
  void aProgramsOwnReasonIsNoHangWhateverItsText() {
    VirtualSupervisor supervisor = new VirtualSupervisor(Policy.Mode.API).active();
    AgentStatus status = new AgentStatus("jobs", line -> {});
    status.attach(supervisor.member, supervisor.driver);

    status.set("readiness", Source.SERVICE, Kind.FAILING, "stalled: x");
    supervisor.advance(Duration.ofHours(1));

    assertThat(Fitness.of(supervisor.member.conditions.values())).isEqualTo(Fitness.FAILING);
    assertThat(supervisor.starts).isOne();

    status.set("hang", Source.WORK, Kind.HUNG, "stalled: x");
    supervisor.advance(Duration.ofSeconds(2));

    assertThat(supervisor.starts).isEqualTo(2);
  }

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
      AgentStatus status = attach(agent, "lapsing");
      status.ready();
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> agent.group("lapsing").peekLease().isPresent());

      status.member().lapsed("the command was killed because the lease expired");

      assertThat(ended.get(1, TimeUnit.MINUTES)).isEqualTo(Cause.DEADLINE);
    }
  }

  @Test
  void aSupervisorThatIsStartingDoesNotAskForACallOfTheJavaApi() {
    try (Agent agent = Agent.builder().local(true).group("jobs").member("a").start()) {
      attach(agent, "jobs");

      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> assertThat(agent.problem()).contains("group jobs: baton run is starting"));
    }
  }

  @Test
  void aHangOutlastsTheCommandsOwnReports() {
    try (Agent agent = Agent.builder().local(true).group("jobs").member("a").start()) {
      AgentStatus status = attach(agent, "jobs");

      status.set("command", Source.WORK, Kind.HUNG, "stalled: sh is stopped");
      status.ready();
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> assertThat(agent.problem()).contains("group jobs: stalled: sh is stopped"));

      status.clear("command");
      await().atMost(Duration.ofMinutes(1)).until(() -> agent.problem().isEmpty());
    }
  }
}
