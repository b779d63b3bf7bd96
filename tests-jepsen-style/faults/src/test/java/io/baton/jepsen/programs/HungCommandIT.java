package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.FreezableDisk;
import io.baton.jepsen.net.FaultRepair;
import io.baton.proto.v1.Check;
import io.baton.proto.v1.HttpCheck;
import io.baton.testing.FreePorts;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A command that hangs is replaced or restarted, and the history says where it hung. */
@Tag(Tier.SOAK)
@Requires({Need.PYTHON, Need.SYSTEMD_NOTIFY})
final class HungCommandIT extends ProgramTestBase {
  /** Hangs on SIGUSR1. Exits with 0 on SIGTERM, which must not count as the end of its work. */
  private static final String SERVER =
      """
      import http.server, os, signal, sys, time
      signal.signal(signal.SIGUSR1, lambda *_: time.sleep(600))
      signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
      server = http.server.HTTPServer(("127.0.0.1", int(sys.argv[1])), http.server.SimpleHTTPRequestHandler)
      open("pids", "a").write(f"{os.getpid()}\\n")
      server.serve_forever()
      """;

  @Test
  void theOnlyMemberRestartsAFrozenProgramOnceThePauseHasEnded() throws Exception {
    String port = Integer.toString(FreePorts.one());
    host.write("server.py", SERVER);
    addCheck("index", port);
    spec.setMaxSilenceMillis(2_000);
    member("a").startActive(List.of("/usr/bin/python3", "server.py", port));
    assertThat(baton("pause", GROUP).exitCode()).isZero();

    host.run("kill -STOP " + pids().get(0));

    await("the evidence").until(() -> log("a").contains("is stopped by a signal"));
    await("no restart").during(Duration.ofSeconds(4)).until(() -> pids().size() == 1);
    assertThat(baton("resume", GROUP).exitCode()).isZero();
    await("the restart").until(() -> pids().size() == 2 && group().isReady("a"));
    assertThat(history())
        .containsPattern("the command hung: stalled: python\\S* is stopped by a signal");
  }

  @Test
  void aFrozenProgramIsReplacedWithoutACheckOrAnyOption() throws Exception {
    List<String> program = List.of("sh", "-c", "echo $$ >>pids; exec sleep 600");
    member("a").startActive(program);
    member("b").startReady(program);

    host.run("kill -STOP " + pids().getFirst());

    awaitFailover(Duration.ofSeconds(75));
    assertThat(history()).contains("stalled: sleep is stopped by a signal");
  }

  @Test
  @Requires(Need.VOLATILE_DISKS)
  void aJvmWhoseWorkWaitsForAFrozenDiskIsReplaced() throws Exception {
    spec.setMaxSilenceMillis(4_000);
    host.run("mkdir data");
    FreezableDisk disk = testbed.closeAfterwards(new FreezableDisk(testbed.directory()));
    disk.cover(file("data"));
    host.write(
        "Journal.java",
        """
        void main() throws Exception {
          try (var journal = new FileOutputStream("data/journal")) {
            for (; ; Thread.sleep(100)) {
              journal.write('x');
            }
          }
        }
        """);
    member("a").startActive(List.of(System.getProperty("java.home") + "/bin/java", "Journal.java"));
    idleMember("b");
    await("the work").until(() -> !text("data/journal").isEmpty());

    FaultRepair thaw = disk.freeze();
    try {
      awaitFailover(Duration.ofSeconds(60));
    } finally {
      thaw.repair();
    }

    assertThat(history()).containsPattern("stalled: .*write");
  }

  @Test
  void aCheckOfADependencyRestartsNothingAndOneOfTheProgramIsAVerdict() throws Exception {
    String port = Integer.toString(FreePorts.one());
    String backendPort = Integer.toString(FreePorts.one());
    host.write("server.py", SERVER);
    host.start("backend", List.of("/usr/bin/python3", "server.py", backendPort));
    await("the backend").until(() -> pids().size() == 1);
    addCheck("backend", backendPort);
    addCheck("index", port);
    spec.setMaxSilenceMillis(2_000);
    member("a").startActive(List.of("/usr/bin/python3", "server.py", port));

    host.run("kill " + pids().get(0));

    await("the failure").until(() -> log("a").contains("check spec/backend: "));
    await("some time").during(Duration.ofSeconds(5)).until(() -> true);
    assertThat(log("a")).doesNotContain("restarting", "stalled");

    assertThat(baton("pause", GROUP).exitCode()).isZero();
    host.run("kill -USR1 " + pids().get(1));

    await("the verdict").until(() -> baton("status", "--check").output().startsWith("DOWN"));
    assertThat(history()).containsPattern("stalled: python\\S* waits in .*stopped responding");
  }

  @Test
  void aProgramThatRespondsWith503IsNotRestarted() throws Exception {
    String port = Integer.toString(FreePorts.one());
    String outage =
        """
        import http.server, os
        http.server.SimpleHTTPRequestHandler.do_GET = lambda self: (
            self.send_response(503 if os.path.exists("outage") else 200), self.end_headers())
        """;
    host.write("server.py", outage + SERVER);
    addCheck("index", port);
    spec.setMaxSilenceMillis(2_000);
    member("a")
        .options("--restart-unhealthy")
        .startActive(List.of("/usr/bin/python3", "server.py", port));

    host.write("outage", "");

    await("the failure").until(() -> !group().isReady("a"));
    await("no restart").during(Duration.ofSeconds(8)).until(() -> pids().size() == 1);
  }

  @Test
  void workThatHangsInItsFirstIterationIsRestartedAgainAndAgain() throws Exception {
    spec.setMaxSilenceMillis(2_000);
    host.write(
        "work.py",
        """
        import asyncio, baton, os
        async def serve(grant):
            open("pids", "a").write(f"{os.getpid()}\\n")
            while not grant.ending.is_set():
                await asyncio.Event().wait()
        asyncio.run(baton.async_while_active(serve))
        """);

    member("a")
        .options("--api")
        .variable("PYTHONPATH", home.resolve("clients/python").toString())
        .start(List.of("/usr/bin/python3", "-B", "work.py"));

    await("two restarts").until(() -> pids().stream().distinct().count() >= 3);
    assertThat(history()).containsPattern("the command hung: stalled: .*serve");
    assertThat(log("a")).doesNotContain("giving up");
  }

  @Test
  void aSilentHolderIsReplacedAtOnceAndAHungWarmStandbyIsRestarted() throws Exception {
    spec.setTtlMillis(Duration.ofMinutes(1).toMillis()).setMaxSilenceMillis(4_000);
    host.write(
        "daemon.sh",
        """
        trap '' TERM
        mkfifo silent
        until [ -e hang ]; do systemd-notify WATCHDOG=1 && echo sent >>keepalives; sleep 0.2; done
        read -r line <>silent
        """);
    List<String> dropped = List.of("setpriv", "--reuid=65534", "sh", "daemon.sh");
    member("a").variable("WATCHDOG_PID", "1").startActive(dropped);
    member("b")
        .options(warm("true", "true"))
        .startReady(List.of("sh", "-c", "echo $$ >>pids; exec sleep 600"));
    await("b has started").until(() -> pids().size() == 1 && !text("keepalives").isEmpty());

    host.run("kill -STOP " + pids().get(0));
    await("the restart").until(() -> pids().size() == 2 && group().isReady("b"));
    assertThat(group().actives()).containsExactly("a");

    host.write("hang", "");
    group().awaitActive("b");
    await("a is a standby again").until(() -> group().isReady("a"));
    assertThat(log("a")).as("no wait for the lease").contains("had not stopped in time");
    assertThat(history())
        .contains("stalled: sleep is stopped by a signal", "stalled: sh waits in read");
  }

  @Test
  @Requires(Need.STRACE)
  void aProgramThatADebuggerHasStoppedKeepsItsRole() throws Exception {
    String port = Integer.toString(FreePorts.one());
    host.write("server.py", SERVER);
    addCheck("index", port);
    spec.getChecksBuilder().getChecksBuilder(0).setFall(2);
    List<String> server = List.of("/usr/bin/python3", "server.py", port);
    member("a").startActive(server);
    member("b").startReady(server);

    host.start(
        "debugger", List.of("strace", "-p", pids().getFirst(), "--inject=all:delay_enter=600s"));

    await("the warning").until(() -> log("a").contains("is stopped by a debugger"));
    await("no failover").during(Duration.ofSeconds(10)).until(() -> pids().size() == 1);
    assertThat(baton("status", GROUP, "--check").output()).startsWith("WARNING");
  }

  private void awaitFailover(Duration limit) {
    await("the failover")
        .atMost(limit)
        .untilAsserted(() -> assertThat(group().actives()).containsExactly("b"));
  }

  private void addCheck(String name, String port) {
    spec.getChecksBuilder()
        .addChecks(
            Check.newBuilder()
                .setName(name)
                .setHttp(HttpCheck.newBuilder().setUrl("http://127.0.0.1:" + port + "/"))
                .setIntervalMillis(200)
                .setTimeoutMillis(3_000)
                .setFall(1));
  }

  private List<String> pids() throws Exception {
    return text("pids").lines().toList();
  }

  private String history() {
    String history = baton("history", GROUP).output();
    System.out.println(history);
    return history;
  }
}
