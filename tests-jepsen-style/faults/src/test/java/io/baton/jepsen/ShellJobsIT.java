package io.baton.jepsen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code baton once} and {@code baton lock} from the distribution, in cron's environment. */
@Tag(Tier.SOAK)
@Tag(Area.JOBS)
@Timeout(300)
@WithTestbed
final class ShellJobsIT {
  private static final ClusterPlan PLAN =
      ClusterPlan.of(1).withJvmOptions("-Xmx256m", "-Xshare:auto");
  private static final String HOLD = "echo started; until [ -e finish ]; do sleep 0.1; done; ";

  private static LocalCluster cluster;
  private static TestGroup group;
  private final List<ChildProcess> processes = new ArrayList<>();
  @TempDir Path directory;

  @BeforeAll
  static void startCoordinator(Testbed testbed) throws InterruptedException {
    cluster = testbed.startCluster(PLAN);
    group = testbed.createGroup("batch", GroupSpec.newBuilder().setTtlMillis(15_000).build());
  }

  @AfterEach
  void stopProcesses() {
    processes.stream().filter(ChildProcess::isAlive).forEach(ChildProcess::kill9);
  }

  @Test
  void theSameLineOnTwoMembersRunsOnceAndIsSilent() throws Exception {
    Invocation first = shell("once batch same --every 366d", "echo run >>runs");
    Invocation second = shell("once batch same --every 366d", "echo run >>runs");

    String output = first.awaitExit(0) + second.awaitExit(0);
    assertThat(directory.resolve("runs")).hasContent("run");
    assertThat(output).isEmpty();
  }

  @Test
  void aFailedRunReturnsItsExitCodeAndIsNotRepeated() throws Exception {
    String line = "once batch failing --every 366d";

    assertThat(shell(line, "echo $BATON_JOB >&2; exit 42").awaitExit(42)).isEqualTo("failing\n");
    assertThat(shell(line, "exit 42").awaitExit(0)).isEmpty();
    assertThat(query("jobs batch -o json")).contains("the command exited with status 42");
    assertThat(query("history batch")).contains("JOB_FAILED").doesNotContain("READINESS_CHANGED");
  }

  @Test
  void anotherMemberRetriesTheRunOfOneThatWasStopped() throws Exception {
    String line = "once batch retried --every 366d --max-attempts 2";
    Invocation first = shell(line, HOLD);
    first.awaitOutput("started");
    Invocation second = shell(line, "echo $BATON_ATTEMPT");

    first.process().destroy();

    assertThat(first.awaitExit(143)).isEqualTo("started\n");
    assertThat(second.awaitExit(0)).endsWith("attempt 2 of 2 is starting\n2\n");
  }

  @Test
  void eachFailedAttemptIsReportedInOneLine() throws Exception {
    assertThat(
            shell("once batch twice --every 366d --max-attempts 2 --retry-delay 1s", "exit 3")
                .awaitExit(3))
        .contains("attempt 1 of 2 failed: the command exited with status 3; the retry delay is 1s")
        .hasLineCount(3);

    baton("once batch broken --cron", "* * * * * *", "--", "false")
        .awaitOutput("failed: the command exited with status 1\n");
  }

  @Test
  void sigtermWaitsForTheRunningCommandOfACronSchedule() throws Exception {
    Invocation timer =
        baton("once batch timer --cron", "* * * * * *", "--", "sh", "-c", HOLD + "echo done");
    timer.awaitOutput("started");

    timer.process().destroy();
    timer.awaitOutput("waiting for the running command");
    Files.createFile(directory.resolve("finish"));

    assertThat(timer.awaitExit(0)).containsOnlyOnce("started").endsWith("done\n");
  }

  @Test
  void aLockExcludesOtherCommandsAndItsMembersTakeNoLease() throws Exception {
    Invocation holder =
        shell("lock batch mutex --member first", HOLD + "echo first >order; exit 9");
    holder.awaitOutput("started");
    Invocation waiter = shell("lock batch mutex", "cat order");
    Invocation cancelled = shell("lock batch mutex --member cancelled", "echo ran");

    assertThat(shell("lock batch mutex --no-wait", "true").awaitExit(5))
        .contains("\"mutex\" is taken by first;");
    assertThat(shell("lock batch mutex --wait 1s", "true").awaitExit(5)).contains("is taken");
    until(() -> query("locks batch -o json").contains("cancelled"));
    assertThat(group.actives()).isEmpty();
    cancelled.process().destroy();
    assertThat(cancelled.awaitExit(143)).isEmpty();

    Files.createFile(directory.resolve("finish"));
    assertThat(holder.awaitExit(9)).isEqualTo("started\n");
    assertThat(waiter.awaitExit(0)).isEqualTo("first\n");
  }

  @Test
  void aCommandThatOutlivesAReleaseIsKilledBeforeTheNextOneStarts() throws Exception {
    Invocation holder = shell("lock batch stuck", "echo $$ >pid; trap 'echo term' TERM; " + HOLD);
    holder.awaitOutput("started");
    Invocation next = shell("lock batch stuck", "test ! -e /proc/$(cat pid)");

    assertThat(query("locks release batch stuck --yes")).contains("stuck");

    assertThat(holder.awaitExit(7)).contains("term\n", "lost the lock \"stuck\"");
    assertThat(next.awaitExit(0)).isEmpty();
  }

  @Test
  void theCommandUsesTheCallersStreamsDirectly() throws Exception {
    Invocation copy = shell("lock batch streams", "test -f /dev/stdout && cat");
    try (var input = copy.process().outputWriter()) {
      input.write("input");
    }

    assertThat(copy.awaitExit(0)).isEqualTo("input");
  }

  @Test
  void aMissingGroupIsAnErrorInsteadOfAWait() throws Exception {
    for (String line :
        List.of("lock typo a", "once typo a --every 366d", "once typo a --cron @daily")) {
      assertThat(shell(line, "true").awaitExit(6)).contains("baton group create typo");
    }
  }

  private record Invocation(Process process, Path output) {
    /** Verifies the exit code, and returns the output. */
    String awaitExit(int expected) throws IOException, InterruptedException {
      int code = process.waitFor();
      String text = Files.readString(output);
      assertThat(code).as("the exit code after: %s", text).isEqualTo(expected);
      return text;
    }

    void awaitOutput(String text) {
      until(() -> Files.readString(output).contains(text));
    }
  }

  private static void until(Callable<Boolean> condition) {
    await().pollInSameThread().atMost(Duration.ofMinutes(2)).until(condition);
  }

  private String query(String line) throws IOException, InterruptedException {
    return baton(line, "--timeout=1m").awaitExit(0);
  }

  private Invocation shell(String line, String script) throws IOException {
    return baton(line, "--", "sh", "-c", script);
  }

  private Invocation baton(String line, String... more) throws IOException {
    List<String> words = new ArrayList<>(List.of(PLAN.home().toAbsolutePath() + "/bin/baton"));
    words.addAll(List.of(line.split(" ", -1)));
    words.addAll(List.of(more));
    Path output = Files.createTempFile(directory, "baton", ".log");
    ProcessBuilder command =
        new ProcessBuilder(words)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    Map<String, String> environment = command.environment();
    environment.clear();
    environment.put("PATH", "/usr/bin:/bin");
    environment.put("BATON_JAVA_HOME", System.getProperty("java.home"));
    environment.put("BATON_ENDPOINTS", cluster.apiAddress(0));
    ChildProcess child = ChildProcess.start("baton", command);
    processes.add(child);
    return new Invocation(child.process(), output);
  }
}
