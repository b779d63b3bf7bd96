package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.supervised.ContainmentOption;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Upgrading Java or Baton does not disarm the processes that are running. */
@Tag(Tier.SOAK)
@Requires(Need.PYTHON)
class JavaUpgradeIT extends ProgramTestBase {

  @ParameterizedTest
  @EnumSource
  void aStandbyStartsItsCommandAfterJavaAndBatonWereUpgraded(ContainmentOption level)
      throws Exception {
    Installation installation = new Installation(host);
    PythonService service = new PythonService(this, "m2");
    SupervisorProcess active = member("m1").startActive(IDLE);
    installation.use(member("m2", level)).startReady(service.command());
    installation.upgradeJava();
    installation.upgradeBaton();

    active.supervisor().destroyForcibly();

    service.await("serving");
    group().awaitActive("m2");
  }

  @Test
  void commandChecksStillRunAfterJavaWasUpgraded() throws Exception {
    String script = "[ ! -e $0/upgraded ] || touch $0/checked";
    spec.getChecksBuilder()
        .addChecksBuilder()
        .setName("script")
        .setIntervalMillis(500)
        .setTimeoutMillis(10_000)
        .getCommandBuilder()
        .addAllArgv(List.of("/bin/sh", "-c", script, host.directory().toString()));
    Installation installation = new Installation(host);
    installation.use(member("m1")).options("--spec-commands").startActive(IDLE);

    installation.upgradeJava();
    Files.createFile(file("upgraded"));

    await("the check has run after the upgrade").until(() -> Files.exists(file("checked")));
    group().awaitActive("m1");
  }

  @Test
  void theCoordinatorsHookStillRunsAfterJavaWasUpgraded() throws Exception {
    Installation installation = new Installation(host);
    testbed.cluster().kill9(0);
    testbed.cluster().install(0, installation.coordinatorHome());
    testbed.cluster().start(0);
    SupervisorProcess active = member("m1").startActive(IDLE);
    idleMember("m2");
    installation.upgradeJava();

    active.killNode();

    group().awaitActive("m2");
    await("the on-failover hook has run").until(() -> !text("hook-calls").isEmpty());
  }

  @Test
  void aStandbyWhoseGuardCannotBeStartedIsNotReadyAndThenExits() throws Exception {
    Installation installation = new Installation(host);
    member("m1").startActive(IDLE);
    SupervisorProcess standby = installation.use(member("m2")).startReady(IDLE);
    installation.removeJava();

    standby.guard().destroyForcibly();

    awaitPresentButNotReady("m2");
    await("baton run exits").until(() -> !standby.isAlive());
    assertThat(standby.exitCode()).hasValue(1);
    assertThat(log("m2")).contains("cannot replace the guard process");
  }

  @Test
  void aStandbyIsNotReadyWhileItsCommandIsNotExecutable() throws Exception {
    String program = file("program").toString();
    host.run("cp /bin/sleep program");
    member("m1").startActive(IDLE);
    member("m2").startReady(List.of(program, "600"));

    host.run("chmod a-x program");
    awaitPresentButNotReady("m2");

    host.run("chmod a+x program");
    await("m2 is ready again").until(() -> group().isReady("m2"));
  }

  private void awaitPresentButNotReady(String member) {
    await(member + " is present, but not ready")
        .during(Duration.ofSeconds(2))
        .until(() -> group().member(member).isPresent() && !group().isReady(member));
  }
}
