package io.baton.jepsen.programs;

import static io.baton.jepsen.programs.Scenario.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Signals;
import io.baton.jepsen.supervised.ContainmentOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** No process of a command outlives the lease, and no other process is ever signalled. */
final class ContainmentAcceptance {
  @RegisterExtension final Scenario scenario = new Scenario();

  @ParameterizedTest
  @EnumSource
  void aSwitchoverStopsAnNginxThatAShellHasLeftBehind(ContainmentOption level) throws Exception {
    Nginx first = new Nginx(scenario.file("first"));
    Nginx second = new Nginx(scenario.file("second"));
    scenario.member("m1").at(level).startActive(thenSleep(first.command()));
    scenario.member("m2").at(level).startReady(thenSleep(second.command()));
    await("the first nginx responds").until(first::responds);

    Tools.Result switchover = scenario.baton("switchover", scenario.admin().name());

    assertThat(switchover.exitCode()).as(switchover.output()).isZero();
    assertThat(first.responds()).as("the first nginx responds after the switchover").isFalse();
    await("the second nginx responds").until(second::responds);
    assertThat(scenario.text("m1.log")).contains("containment: " + level);
  }

  @Test
  void theGuardNeedsNoWritableDirectoryForItsNativeLibrary() throws Exception {
    ProcessHandle guard = scenario.member("m1").startActive(List.of("sleep", "1000")).guard();

    assertThat(Path.of("/proc/" + guard.pid() + "/maps"))
        .content()
        .contains("/lib/native/com/sun/jna/");
  }

  @Test
  void aSwitchoverStopsARedisThatAShellHasLeftBehind() throws Exception {
    Redis redis = new Redis(scenario.file("redis"));
    scenario.member("m1").startActive(thenSleep(redis.command()));
    scenario.idleMember("m2");
    await("Redis responds").until(redis::responds);

    scenario.switchoverTo("m2");

    assertThat(redis.responds()).as("Redis responds after the switchover").isFalse();
    assertThat(redis.hasSaved()).as("Redis has saved its data").isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void aForkingCommandRunsForAsLongAsItsDaemon(ContainmentOption level) throws Exception {
    Redis first = new Redis(scenario.file("first"));
    Redis second = new Redis(scenario.file("second"));
    scenario.member("m1").at(level).options("--forking").startActive(first.command());
    SupervisorProcess m2 =
        scenario
            .member("m2")
            .at(level)
            .options("--forking", "--restarts=0")
            .startReady(second.command());
    await("the first Redis responds").until(first::responds);

    scenario.switchoverTo("m2");
    assertThat(first.responds()).as("the first Redis responds after the switchover").isFalse();
    assertThat(first.hasSaved()).as("the first Redis has saved its data").isTrue();
    await("the second Redis responds").until(second::responds);

    m2.descendant(second.pid()).orElseThrow().destroyForcibly();
    await("the first Redis responds again").until(first::responds);
  }

  @Test
  void aCommandThatExitsWithZeroTakesItsDaemonWithIt() throws Exception {
    Nginx nginx = new Nginx(scenario.file("nginx"));
    String script = String.join(" ", nginx.command()) + "; until [ -e exit ]; do sleep 0.1; done";
    SupervisorProcess member = scenario.member("m1").startActive(List.of("sh", "-c", script));
    await("nginx responds").until(nginx::responds);

    Files.createFile(scenario.file("exit"));

    await("baton run exits").until(() -> !member.isAlive());
    assertThat(member.exitCode()).hasValue(0);
    assertThat(nginx.responds()).as("nginx responds after baton run has exited").isFalse();
  }

  @ParameterizedTest
  @CsvSource({"SUBREAPER, main-stays", "SUBREAPER, main-exits", "PID_NAMESPACE, main-exits"})
  void aThreadedDaemonIsDeadBeforeItsSuccessorStarts(ContainmentOption level, String mainThread)
      throws Exception {
    startThreadedDaemons(level, mainThread);

    scenario.switchoverTo("m2");

    assertThat(awaitReport("m2")).isEqualTo("alone");
  }

  @ParameterizedTest
  @EnumSource
  void aThreadedDaemonDiesWithItsSupervisor(ContainmentOption level) throws Exception {
    SupervisorProcess active = startThreadedDaemons(level, "main-exits");

    active.supervisor().destroyForcibly();

    assertThat(awaitReport("m2")).isEqualTo("alone");
  }

  @Test
  void inAPidNamespaceTheCommandDiesEvenIfSupervisorAndGuardAreKilledTogether() throws Exception {
    String script = "exec 9>lock; flock -n 9 && echo alone >$0 || echo overlap >$0; exec sleep 600";
    ContainmentOption level = ContainmentOption.PID_NAMESPACE;
    SupervisorProcess active =
        scenario.member("m1").at(level).startActive(List.of("sh", "-c", script, "m1"));
    scenario.member("m2").at(level).startReady(List.of("sh", "-c", script, "m2"));
    assertThat(awaitReport("m1")).isEqualTo("alone");
    List<ProcessHandle> both = List.of(active.supervisor(), active.guard());

    // Stopped first, so that neither reacts to the other's death.
    Signals.send("STOP", both);
    Signals.send("KILL", both);

    assertThat(awaitReport("m2")).isEqualTo("alone");
  }

  @Test
  void aProcessThatReusesTheCommandsFormerPidIsLeftAlone() throws Exception {
    String script = Tools.resource("pid-reuse.sh", scenario.directory()).toString();
    List<String> line =
        scenario
            .member("m1")
            .launchedBy(Tools.unshare("--pid", "--kill-child", "--mount-proc", "bash", script))
            .line();

    Tools.Result result =
        Tools.run(new ProcessBuilder(line).directory(scenario.directory().toFile()));

    assertThat(result.output()).contains("the bystander ended by SIGUSR1");
  }

  private static List<String> thenSleep(List<String> daemon) {
    return List.of("sh", "-c", String.join(" ", daemon) + "; exec sleep 600");
  }

  /** Starts two members, and returns the active one. */
  private SupervisorProcess startThreadedDaemons(ContainmentOption level, String mainThread)
      throws Exception {
    String program = Tools.compile("threads", scenario.directory());
    SupervisorProcess active =
        scenario
            .member("m1")
            .at(level)
            .options("--stop-grace=1s")
            .startActive(List.of(program, "lock", "m1", mainThread));
    scenario.member("m2").at(level).startReady(List.of(program, "lock", "m2", mainThread));
    assertThat(awaitReport("m1")).isEqualTo("alone");
    return active;
  }

  private String awaitReport(String member) {
    return await("the command of " + member + " starts")
        .until(() -> scenario.text(member), text -> text.endsWith("\n"))
        .strip();
  }
}
