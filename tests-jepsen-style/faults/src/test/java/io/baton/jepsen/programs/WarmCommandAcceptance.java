package io.baton.jepsen.programs;

import static io.baton.jepsen.programs.Scenario.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.supervised.ContainmentOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A warm command is always in a known role. */
final class WarmCommandAcceptance {
  private static final String ADDRESS = "192.0.2.10/32";
  private static final List<String> IDLE = List.of("sleep", "600");

  @RegisterExtension final Scenario scenario = new Scenario();

  @Test
  void aFloatingAddressIsRemovedWhenTheSupervisorIsKilled() throws Exception {
    NetworkNamespace first = scenario.closeAfterwards(new NetworkNamespace());
    NetworkNamespace second = scenario.closeAfterwards(new NetworkNamespace());
    SupervisorProcess active = withAddress("m1", first).startActive(IDLE);
    withAddress("m2", second).startReady(IDLE);
    assertThat(first.hasAddress(ADDRESS)).isTrue();

    active.supervisor().destroyForcibly();

    scenario.awaitActive("m2");
    assertThat(second.hasAddress(ADDRESS)).isTrue();
    assertThat(first.hasAddress(ADDRESS)).as("the former active still has the address").isFalse();
  }

  @Test
  void aFloatingAddressIsRemovedBeforeARestartedMemberIsReady() throws Exception {
    NetworkNamespace first = scenario.closeAfterwards(new NetworkNamespace());
    SupervisorProcess active = withAddress("m1", first).startActive(IDLE);
    scenario.idleMember("m2");
    active.killNode();
    scenario.awaitActive("m2");
    assertThat(first.hasAddress(ADDRESS)).isTrue();

    withAddress("m1", first).startReady(IDLE);

    assertThat(first.hasAddress(ADDRESS)).as("the ready standby still has the address").isFalse();
  }

  private MemberBuilder withAddress(String member, NetworkNamespace machine) {
    return scenario
        .member(member)
        .warm(
            machine.ip("addr add " + ADDRESS + " dev lo"),
            machine.ip("addr del " + ADDRESS + " dev lo") + " || true");
  }

  @ParameterizedTest
  @EnumSource
  void onPassiveRunsWhenTheLeaseExpires(ContainmentOption level) throws Exception {
    scenario.useOwnCoordinator(Map.of());
    recordingItsRole(level).startActive(IDLE);
    assertThat(scenario.file("role")).hasContent("active");

    scenario.coordinator().freeze();

    await("--on-passive has run").until(() -> scenario.text("role").equals("passive\n"));
  }

  @ParameterizedTest
  @EnumSource
  void onPassiveRunsWhenTheSupervisorIsKilled(ContainmentOption level) throws Exception {
    SupervisorProcess active = recordingItsRole(level).startActive(IDLE);
    assertThat(scenario.file("role")).hasContent("active");

    active.supervisor().destroyForcibly();

    await("--on-passive has run").until(() -> scenario.text("role").equals("passive\n"));
  }

  private MemberBuilder recordingItsRole(ContainmentOption level) {
    return scenario.member("m1").at(level).warm("echo active >role", "echo passive >role");
  }

  @Test
  void aFormerPostgresPrimaryIsReadOnlyBeforeItsRestartedMemberIsReady() throws Exception {
    Postgres first = new Postgres(scenario.file("first"));
    Postgres second = new Postgres(scenario.file("second"));
    SupervisorProcess primary = withReadOnlyHooks("m1", first).startActive(first.command());
    withReadOnlyHooks("m2", second).startReady(second.command());
    assertThat(first.acceptsWrites()).isTrue();
    primary.killNode();
    scenario.awaitActive("m2");

    withReadOnlyHooks("m1", first).startReady(first.command());

    await("the former primary responds").until(first::responds);
    assertThat(second.acceptsWrites()).isTrue();
    assertThat(first.acceptsWrites()).as("the former primary accepts writes").isFalse();
  }

  private MemberBuilder withReadOnlyHooks(String member, Postgres postgres) {
    return scenario.member(member).warm(postgres.readOnlyHook(false), postgres.readOnlyHook(true));
  }

  @ParameterizedTest
  @EnumSource
  void aMemberStandsByAfterOnPassiveHasStoppedItsPostgres(ContainmentOption level)
      throws Exception {
    Postgres postgres = new Postgres(scenario.file("postgres"));
    SupervisorProcess member =
        scenario
            .member("m1")
            .at(level)
            .warm(postgres.readOnlyHook(false), postgres.stopHook())
            .startActive(postgres.command());
    scenario.idleMember("m2");

    scenario.switchoverTo("m2");
    await("m1 stands by")
        .failFast("baton run has exited", () -> !member.isAlive())
        .during(Duration.ofSeconds(1))
        .until(() -> scenario.admin().isReady("m1"));
    scenario.switchoverTo("m1");

    assertThat(postgres.acceptsWrites()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void aSignalIsSentOnlyOnceTheCommandHandlesIt(ContainmentOption level) throws Exception {
    PythonService service = new PythonService(scenario, "m1");
    SupervisorProcess member =
        scenario
            .member("m1")
            .at(level)
            .warm("SIGUSR1", "SIGUSR2")
            .options("--stop-grace=1s")
            .start(service.command(Duration.ofSeconds(2), Duration.ZERO));
    awaitActivations(service, 1);

    service.process(member).destroyForcibly();

    awaitActivations(service, 2);
    assertThat(service.starts()).hasSize(2);
  }

  private static void awaitActivations(PythonService service, int count) {
    await("the service has handled SIGUSR1 " + count + " times")
        .failFast("the service was started too often", () -> service.starts().size() > count)
        .until(() -> service.events().stream().filter("SIGUSR1"::equals).count() == count);
  }

  @Test
  void aMemberIsNotShownAsActiveWhileOnActiveIsRunning() throws Exception {
    scenario.useOwnCoordinator(Map.of());
    scenario.spec().setPromoteMillis(Duration.ofMinutes(5).toMillis());
    scenario
        .member("m1")
        .warm("touch promoting; until [ -e promoted ]; do sleep 0.1; done", "true")
        .start(IDLE);
    await("--on-active is running").until(() -> Files.exists(scenario.file("promoting")));

    assertThat(scenario.baton("members").output()).contains("m1").doesNotContain("ACTIVE");
    assertThat(scenario.baton("status", "--check").exitCode()).as("status is DOWN").isEqualTo(11);

    Files.createFile(scenario.file("promoted"));
    scenario.awaitActive("m1");
    assertThat(scenario.baton("members").output()).contains("ACTIVE");
  }

  @ParameterizedTest
  @EnumSource
  void aBackgroundProcessOfOnActiveLivesUntilTheMemberBecomesPassive(ContainmentOption level)
      throws Exception {
    Path lock = scenario.file("lock");
    scenario
        .member("m1")
        .at(level)
        .warm("exec 9>lock; flock 9; sleep 600 &", "true")
        .startActive(IDLE);
    scenario.idleMember("m2");
    assertThat(Tools.isLocked(lock)).as("the background process is alive while active").isTrue();

    scenario.switchoverTo("m2");

    assertThat(Tools.isLocked(lock)).as("the background process is alive while passive").isFalse();
  }
}
