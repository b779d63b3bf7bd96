package io.baton.jepsen.programs;

import static io.baton.jepsen.programs.Scenario.await;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.supervised.ContainmentOption;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Upgrading Java or Baton does not disarm the processes that are running. */
final class UpgradeAcceptance {
  @RegisterExtension final Scenario scenario = new Scenario();

  @ParameterizedTest
  @EnumSource
  void aStandbyStartsItsCommandAfterJavaAndBatonWereUpgraded(ContainmentOption level)
      throws Exception {
    Installation installation = new Installation(scenario);
    PythonService service = new PythonService(scenario, "m2");
    SupervisorProcess active = scenario.member("m1").startActive(List.of("sleep", "600"));
    scenario.member("m2").at(level).from(installation).startReady(service.command());
    installation.upgradeJava();
    installation.upgradeBaton();

    active.supervisor().destroyForcibly();

    service.await("serving");
    scenario.awaitActive("m2");
  }

  @Test
  void commandChecksStillRunAfterJavaWasUpgraded() throws Exception {
    String script = "[ ! -e $0/upgraded ] || touch $0/checked";
    scenario
        .spec()
        .getChecksBuilder()
        .addChecksBuilder()
        .setName("script")
        .setIntervalMillis(500)
        .setTimeoutMillis(10_000)
        .getCommandBuilder()
        .addAllArgv(List.of("/bin/sh", "-c", script, scenario.directory().toString()));
    Installation installation = new Installation(scenario);
    scenario
        .member("m1")
        .from(installation)
        .options("--spec-commands")
        .startActive(List.of("sleep", "600"));

    installation.upgradeJava();
    Files.createFile(scenario.file("upgraded"));

    await("the check has run after the upgrade")
        .until(() -> Files.exists(scenario.file("checked")));
    scenario.awaitActive("m1");
  }

  @Test
  void theCoordinatorsHookStillRunsAfterJavaWasUpgraded() throws Exception {
    Installation installation = new Installation(scenario);
    scenario.useOwnCoordinator(Map.of("JAVA_HOME", installation.javaHome().toString()));
    SupervisorProcess active = scenario.member("m1").startActive(List.of("sleep", "600"));
    scenario.idleMember("m2");
    installation.upgradeJava();

    active.killNode();

    scenario.awaitActive("m2");
    await("the on-failover hook has run")
        .until(() -> !scenario.coordinator().hookCalls().isEmpty());
  }

  @Test
  void aStandbyWhoseGuardCannotBeStartedIsNotReady() throws Exception {
    Installation installation = new Installation(scenario);
    scenario.member("m1").startActive(List.of("sleep", "600"));
    SupervisorProcess standby =
        scenario.member("m2").from(installation).startReady(List.of("sleep", "600"));
    installation.removeJava();

    standby.guard().destroyForcibly();

    awaitPresentButNotReady("m2");
  }

  @Test
  void aStandbyIsNotReadyWhileItsCommandIsNotExecutable() throws Exception {
    String program = scenario.file("program").toString();
    Tools.output("cp", "/bin/sleep", program);
    scenario.member("m1").startActive(List.of("sleep", "600"));
    scenario.member("m2").startReady(List.of(program, "600"));

    Tools.output("chmod", "a-x", program);
    awaitPresentButNotReady("m2");

    Tools.output("chmod", "a+x", program);
    await("m2 is ready again").until(() -> scenario.admin().isReady("m2"));
  }

  private void awaitPresentButNotReady(String member) {
    await(member + " is present, but not ready")
        .during(Duration.ofSeconds(2))
        .until(
            () -> scenario.admin().member(member).isPresent() && !scenario.admin().isReady(member));
  }
}
