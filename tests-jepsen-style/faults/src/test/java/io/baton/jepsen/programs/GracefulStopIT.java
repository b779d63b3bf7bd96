package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.CommandResult;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.supervised.ContainmentOption;
import io.baton.proto.v1.Handover;
import io.baton.proto.v1.StopKind;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A command gets the signal and the time that it needs to stop, and history says how it went. */
@Requires({Need.POSTGRES, Need.PYTHON})
class GracefulStopIT extends ProgramTestBase {

  @ParameterizedTest
  @EnumSource
  @Tag(Tier.SOAK)
  void aShellScriptCanLogWhileItStops(ContainmentOption level) throws Exception {
    String script =
        """
        trap 'echo saving; sleep 1; echo all saved; touch saved; exit 0' TERM
        while sleep 0.1; do :; done
        """;
    Files.writeString(file("script"), script);
    member("m1", level).startActive(List.of("sh", "script"));
    idleMember("m2");

    Handover handover = switchoverTo("m2");

    assertThat(file("saved")).exists();
    assertThat(log("m1")).containsSubsequence("saving\n", "all saved\n");
    assertThat(handover.getStop()).isEqualTo(StopKind.STOP_KIND_CLEAN);
  }

  @Test
  @Tag(Tier.SOAK)
  void aStopMayTakeLongerThanTheTtl() throws Exception {
    spec.setDemoteMillis(Duration.ofMinutes(2).toMillis());
    PythonService service = new PythonService(this, "m1");
    member("m1")
        .options("--stop-grace=2m")
        .startActive(service.command(Duration.ZERO, TTL.multipliedBy(3)));
    idleMember("m2");
    service.await("serving");

    Handover handover = switchoverTo("m2");

    assertThat(service.events()).endsWith("stopping", "stopped");
    assertThat(handover.getStop()).isEqualTo(StopKind.STOP_KIND_CLEAN);
  }

  @ParameterizedTest
  @EnumSource
  @Tag(Tier.GATE)
  void postgresWithAnIdleClientShutsDownCleanlyOnItsOwnStopSignal(ContainmentOption level)
      throws Exception {
    Postgres postgres = startPostgres(level.option(), "--stop-signal=INT");

    try (Connection idle = postgres.connect()) {
      Handover handover = switchoverTo("m2");

      assertThat(postgres.wasShutDownCleanly()).as("PostgreSQL was shut down cleanly").isTrue();
      assertThat(handover.getStop()).isEqualTo(StopKind.STOP_KIND_CLEAN);
      assertThat(idle.isValid(0)).isFalse();
    }
  }

  @Test
  @Tag(Tier.SOAK)
  void postgresThatHasToBeKilledIsReportedAsAForcedStop() throws Exception {
    Postgres postgres = startPostgres("--stop-grace=2s");

    try (Connection idle = postgres.connect()) {
      CommandResult switchover = baton("switchover", GROUP);

      assertThat(idle.isValid(0)).isFalse();
      assertThat(postgres.wasShutDownCleanly()).as("PostgreSQL was shut down cleanly").isFalse();
      assertThat(switchover.output()).contains("Forced").doesNotContain("Done");
      assertThat(group().lastHandover().map(Handover::getStop)).hasValue(StopKind.STOP_KIND_FORCED);
    }
  }

  @Test
  @Tag(Tier.SOAK)
  void aCommandThatIgnoresItsSignalIsKilledAtTheDeadlineAndTheSwitchoverWarns() throws Exception {
    spec.setDemoteMillis(3_000);
    String script = "trap '' TERM; touch started; while sleep 0.1; do :; done";
    member("m1").startActive(List.of("sh", "-c", script));
    await("the script has started").until(() -> Files.exists(file("started")));
    idleMember("m2");

    CommandResult switchover = baton("switchover", GROUP);

    assertThat(switchover.output()).contains("interrupting its work", "Forced", "was killed");
    assertThat(switchover.exitCode()).isEqualTo(10);
  }

  private Postgres startPostgres(String... options) throws Exception {
    Postgres postgres = new Postgres(host).initdb("fsync = off");
    member("m1").options(options).startActive(asOwner(postgres.plainCommand()));
    idleMember("m2");
    await("PostgreSQL responds").until(postgres::responds);
    return postgres;
  }

  @Test
  @Tag(Tier.SOAK)
  void whatACommandPrintsWhileBatonRunExitsIsReadToItsEnd() throws Exception {
    String script = "trap 'seq 50000; exit 0' TERM; touch started; while sleep 0.1; do :; done";
    SupervisorProcess member = member("m1").startActive(List.of("sh", "-c", script));
    await("the script has started").until(() -> Files.exists(file("started")));

    member.close();

    long numbers = log("m1").lines().filter(line -> line.matches("\\d+")).count();
    assertThat(numbers).isEqualTo(50_000);
  }
}
