package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.CommandResult;
import io.baton.jepsen.machine.Signals;
import io.baton.jepsen.server.Nginx;
import io.baton.jepsen.server.Redis;
import io.baton.jepsen.supervised.ContainmentOption;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** No process of a command outlives the lease, and no other process is ever signalled. */
@Requires({Need.NGINX, Need.REDIS, Need.C_COMPILER})
class ContainmentIT extends ProgramTestBase {

  @ParameterizedTest
  @EnumSource
  @Tag(Tier.GATE)
  void aSwitchoverStopsAnNginxThatAShellHasLeftBehind(ContainmentOption level) throws Exception {
    Nginx first = new Nginx(host);
    Nginx second = new Nginx(host);
    member("m1", level).startActive(thenSleep(first.daemonCommand()));
    member("m2", level).startReady(thenSleep(second.daemonCommand()));
    await("the first nginx responds").until(first::responds);

    CommandResult switchover = baton("switchover", GROUP);

    assertThat(switchover.exitCode()).as(switchover.output()).isZero();
    assertThat(first.responds()).as("the first nginx responds after the switchover").isFalse();
    await("the second nginx responds").until(second::responds);
    assertThat(log("m1")).contains("containment: " + level);
  }

  @Test
  @Tag(Tier.SOAK)
  void theGuardNeedsNoWritableDirectoryForItsNativeLibrary() throws Exception {
    ProcessHandle guard = member("m1").startActive(IDLE).guard();

    assertThat(Path.of("/proc/" + guard.pid() + "/maps"))
        .content()
        .contains("/lib/native/com/sun/jna/");
  }

  @Test
  @Tag(Tier.GATE)
  void aSwitchoverStopsARedisThatAShellHasLeftBehind() throws Exception {
    Redis redis = daemonizingRedis();
    member("m1").startActive(thenSleep(redis.command()));
    idleMember("m2");
    await("Redis responds").until(redis::responds);

    switchoverTo("m2");

    assertThat(redis.responds()).as("Redis responds after the switchover").isFalse();
    assertThat(redis.directory().resolve("dump.rdb")).exists();
  }

  @ParameterizedTest
  @EnumSource
  @Tag(Tier.SOAK)
  void aForkingCommandRunsForAsLongAsItsDaemon(ContainmentOption level) throws Exception {
    Redis first = daemonizingRedis();
    Redis second = daemonizingRedis();
    member("m1", level).startActive(first.command());
    // The manual of 0.6.0 teaches this option.
    SupervisorProcess m2 =
        member("m2", level).options("--forking", "--restarts=0").startReady(second.command());
    await("the first Redis responds").until(first::responds);

    switchoverTo("m2");
    assertThat(first.responds()).as("the first Redis responds after the switchover").isFalse();
    assertThat(first.directory().resolve("dump.rdb")).exists();
    await("the second Redis responds").until(second::responds);

    String pid = Files.readString(second.directory().resolve("redis.pid")).strip();
    m2.descendant(Long.parseLong(pid)).orElseThrow().destroyForcibly();
    await("the first Redis responds again").until(first::responds);
  }

  @Test
  @Tag(Tier.SOAK)
  void aCommandThatFailsTakesItsDaemonWithIt() throws Exception {
    Nginx nginx = new Nginx(host);
    String script =
        String.join(" ", nginx.daemonCommand()) + "; until [ -e exit ]; do sleep 0.1; done; exit 3";
    member("m1").options("--restarts=0").startActive(List.of("sh", "-c", script));
    idleMember("m2");
    await("nginx responds").until(nginx::responds);

    Files.createFile(file("exit"));

    group().awaitActive("m2");
    assertThat(nginx.responds()).as("nginx responds after the failover").isFalse();
  }

  @ParameterizedTest
  @CsvSource({"SUBREAPER, main-stays", "SUBREAPER, main-exits", "PID_NAMESPACE, main-exits"})
  @Tag(Tier.SOAK)
  void aThreadedDaemonIsDeadBeforeItsSuccessorStarts(ContainmentOption level, String mainThread)
      throws Exception {
    startThreadedDaemons(level, mainThread);

    switchoverTo("m2");

    assertThat(awaitReport("m2")).isEqualTo("alone");
  }

  @ParameterizedTest
  @EnumSource
  @Tag(Tier.SOAK)
  void aThreadedDaemonDiesWithItsSupervisor(ContainmentOption level) throws Exception {
    SupervisorProcess active = startThreadedDaemons(level, "main-exits");

    active.supervisor().destroyForcibly();

    assertThat(awaitReport("m2")).isEqualTo("alone");
  }

  @Test
  @Tag(Tier.GATE)
  void theCommandDiesEvenIfSupervisorAndGuardAreKilledTogether() throws Exception {
    killSupervisorAndGuard(ContainmentOption.SUBREAPER);
  }

  @Test
  @Tag(Tier.SOAK)
  void inAPidNamespaceTheCommandDiesWithSupervisorAndGuardToo() throws Exception {
    killSupervisorAndGuard(ContainmentOption.PID_NAMESPACE);
  }

  /** The main process, a child and a daemon all hold the lock that the successor tests. */
  private void killSupervisorAndGuard(ContainmentOption level) throws Exception {
    String script =
        "exec 9>lock; flock -n 9 && echo alone >$0 || echo overlap >$0;"
            + " sleep 600 & setsid -f sleep 600; exec sleep 600";
    SupervisorProcess active = member("m1", level).startActive(List.of("sh", "-c", script, "m1"));
    member("m2", level).startReady(List.of("sh", "-c", script, "m2"));
    assertThat(awaitReport("m1")).isEqualTo("alone");
    List<ProcessHandle> both = List.of(active.supervisor(), active.guard());

    // Stopped first, so that neither reacts to the other's death.
    Signals.send("STOP", both);
    Signals.send("KILL", both);

    assertThat(awaitReport("m2")).isEqualTo("alone");
  }

  @Test
  @Tag(Tier.SOAK)
  void aProcessThatReusesTheCommandsFormerPidIsLeftAlone() throws Exception {
    SupervisorProcess member =
        member("m1").startActive(List.of("sh", "-c", "echo $$ >>pids; exec sleep 600"));
    ProcessHandle crashed = awaitCommand(1);
    crashed.destroyForcibly();
    ProcessHandle restarted = awaitCommand(2);
    await("the PID is free").until(() -> !crashed.isAlive());
    // The sandbox has its own PIDs. A new thread of a JVM can take this one first.
    host.run(
        """
        while echo $((%1$d - 1)) >/proc/sys/kernel/ns_last_pid; do
          setsid %2$s sleep 600 &
          [ $! != %1$d ] || break
          kill $! && sleep 0.05
        done
        """
            .formatted(crashed.pid(), String.join(" ", asUser(List.of()))));
    ProcessHandle bystander = ProcessHandle.of(crashed.pid()).orElseThrow();
    await("the bystander sleeps")
        .until(() -> bystander.info().command().orElse("").endsWith("sleep"));
    ProcessHandle guard = member.guard();

    member.supervisor().destroyForcibly();

    await("the guard has cleaned up").until(() -> !restarted.isAlive() && !guard.isAlive());
    assertThat(host.processes()).contains(bystander);
  }

  private ProcessHandle awaitCommand(int start) {
    List<String> pids =
        await("start " + start)
            .until(() -> text("pids").lines().toList(), all -> all.size() == start);
    return ProcessHandle.of(Long.parseLong(pids.get(start - 1))).orElseThrow();
  }

  /** Returns a Redis that saves its data at a graceful shutdown. */
  private Redis daemonizingRedis() {
    return new Redis(host, "daemonize yes", "pidfile redis.pid", "save 3600 1");
  }

  private static List<String> thenSleep(List<String> daemon) {
    return List.of("sh", "-c", String.join(" ", daemon) + "; exec sleep 600");
  }

  /** Starts two members, and returns the active one. */
  private SupervisorProcess startThreadedDaemons(ContainmentOption level, String mainThread)
      throws Exception {
    String program = compile("threads");
    SupervisorProcess active =
        member("m1", level)
            .options("--stop-grace=1s")
            .startActive(List.of(program, "lock", "m1", mainThread));
    member("m2", level).startReady(List.of(program, "lock", "m2", mainThread));
    assertThat(awaitReport("m1")).isEqualTo("alone");
    return active;
  }

  private String awaitReport(String member) {
    return await("the command of " + member + " starts")
        .until(() -> text(member), text -> text.endsWith("\n"))
        .strip();
  }
}
