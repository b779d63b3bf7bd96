package io.baton.jepsen.programs;

import static io.baton.jepsen.programs.Scenario.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.supervised.ContainmentOption;
import io.baton.proto.v1.Handover;
import io.baton.proto.v1.StopKind;
import java.nio.file.Files;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A command gets the signal and the time that it needs to stop, and history says how it went. */
final class GracefulStopAcceptance {
  @RegisterExtension final Scenario scenario = new Scenario();

  @ParameterizedTest
  @EnumSource
  void aShellScriptCanLogWhileItStops(ContainmentOption level) throws Exception {
    String script =
        """
        trap 'echo saving; sleep 1; echo all saved; touch saved; exit 0' TERM
        while sleep 0.1; do :; done
        """;
    Files.writeString(scenario.file("script"), script);
    scenario.member("m1").at(level).startActive(List.of("sh", "script"));
    scenario.idleMember("m2");

    Handover handover = scenario.switchoverTo("m2");

    assertThat(scenario.file("saved")).exists();
    assertThat(scenario.text("m1.log")).containsSubsequence("saving\n", "all saved\n");
    assertThat(handover.getStop()).isEqualTo(StopKind.STOP_KIND_CLEAN);
  }

  @Test
  void aStopMayTakeLongerThanTheTtl() throws Exception {
    scenario.spec().setDemoteMillis(Duration.ofMinutes(2).toMillis());
    PythonService service = new PythonService(scenario, "m1");
    scenario
        .member("m1")
        .options("--stop-grace=2m")
        .startActive(service.command(Duration.ZERO, Scenario.TTL.multipliedBy(3)));
    scenario.idleMember("m2");
    service.await("serving");

    Handover handover = scenario.switchoverTo("m2");

    assertThat(service.events()).endsWith("stopping", "stopped");
    assertThat(handover.getStop()).isEqualTo(StopKind.STOP_KIND_CLEAN);
  }

  @ParameterizedTest
  @EnumSource
  void postgresWithAnIdleClientShutsDownCleanlyOnItsOwnStopSignal(ContainmentOption level)
      throws Exception {
    Postgres postgres = startPostgres(level.option(), "--stop-signal=INT");

    try (Connection idle = postgres.connect()) {
      Handover handover = scenario.switchoverTo("m2");

      assertThat(postgres.wasShutDownCleanly()).as("PostgreSQL was shut down cleanly").isTrue();
      assertThat(handover.getStop()).isEqualTo(StopKind.STOP_KIND_CLEAN);
      assertThat(idle.isValid(0)).isFalse();
    }
  }

  @Test
  void postgresThatHasToBeKilledIsReportedAsAForcedStop() throws Exception {
    Postgres postgres = startPostgres("--stop-grace=2s");

    try (Connection idle = postgres.connect()) {
      Tools.Result switchover = scenario.baton("switchover", scenario.admin().name());

      assertThat(idle.isValid(0)).isFalse();
      assertThat(postgres.wasShutDownCleanly()).as("PostgreSQL was shut down cleanly").isFalse();
      assertThat(switchover.output()).contains("Forced").doesNotContain("Done");
      assertThat(scenario.admin().lastHandover().map(Handover::getStop))
          .hasValue(StopKind.STOP_KIND_FORCED);
    }
  }

  private Postgres startPostgres(String... options) throws Exception {
    Postgres postgres = new Postgres(scenario.file("postgres"));
    scenario.member("m1").options(options).startActive(postgres.command());
    scenario.idleMember("m2");
    await("PostgreSQL responds").until(postgres::responds);
    return postgres;
  }

  @Test
  void whatACommandPrintsWhileBatonRunExitsIsReadToItsEnd() throws Exception {
    String script = "trap 'seq 50000; exit 0' TERM; touch started; while sleep 0.1; do :; done";
    SupervisorProcess member = scenario.member("m1").startActive(List.of("sh", "-c", script));
    await("the script has started").until(() -> Files.exists(scenario.file("started")));

    member.close();

    long numbers = scenario.text("m1.log").lines().filter(line -> line.matches("\\d+")).count();
    assertThat(numbers).isEqualTo(50_000);
  }
}
