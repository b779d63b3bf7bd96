package io.baton.jepsen;

import static java.time.temporal.ChronoUnit.HOURS;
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
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code baton once} and {@code baton lock} from the distribution, in cron's environment. */
@Tag(Tier.SOAK)
@Tag(Area.JOBS)
@Timeout(300)
@WithTestbed
final class ShellJobsIT {
  private static final ClusterPlan PLAN =
      ClusterPlan.of(1).withJvmOptions("-Xmx256m", "-Xshare:auto");
  private static final String BATON = PLAN.home().toAbsolutePath() + "/bin/baton";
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
    assertThat(query("history --limit 1000"))
        .contains("JOB_FAILED")
        .doesNotContain("SESSION_", "MEMBER_", "READINESS_CHANGED");
  }

  @Test
  void aStartSecondsBeforeTheDueTimeWaitsForItAndALaterOneByHandRunsNothing() throws Exception {
    ZonedDateTime due = ZonedDateTime.now(ZoneOffset.UTC).plusSeconds(9).withNano(0);
    String daily = "%d %d %d * * *".formatted(due.getSecond(), due.getMinute(), due.getHour());
    String[] rest = {daily, "--", "sh", "-c", "echo $BATON_DUE_TIME; date +%s"};
    String line = "once batch early --time-zone UTC --schedule";

    List<String> output = baton(line, rest).awaitExit(0).lines().toList();

    assertThat(output).hasSize(2).startsWith(due.toInstant().toString());
    assertThat(Long.parseLong(output.get(1))).isGreaterThanOrEqualTo(due.toEpochSecond());
    assertThat(baton(line, rest).awaitExit(0)).isEmpty();
  }

  @Test
  void aStartHoursAwayMakesUpTheLatestDueTimeUnlessThatIsForbidden() throws Exception {
    ZonedDateTime next = ZonedDateTime.now(ZoneOffset.UTC).plusHours(3).truncatedTo(HOURS);
    String[] rest = {"0 " + next.getHour() + " * * *", "--", "printenv", "BATON_DUE_TIME"};

    assertThat(baton("once batch late --time-zone UTC --schedule", rest).awaitExit(0))
        .contains("making up the run")
        .endsWith("\n" + next.minusDays(1).toInstant() + "\n");
    assertThat(
            baton("once batch strict --max-lateness 1h --time-zone UTC --schedule", rest)
                .awaitExit(5))
        .contains("missed the due time", "baton jobs run batch strict");
  }

  @Test
  void aMachineInAnotherZoneThanTheJobsRunsNothing() throws Exception {
    String[] rest = {"0 6 * * *", "--", "sh", "-c", "echo run >>runs"};
    baton("once batch zoned --time-zone +05:17 --schedule", rest).awaitExit(0);

    assertThat(baton("once batch zoned --schedule", rest).awaitExit(5))
        .contains("the job's time zone, +05:17", "baton jobs delete batch zoned");
    assertThat(directory.resolve("runs")).hasContent("run");
  }

  @Test
  void aStartSecondsBeforeAPeriodRunsThatPeriodIfTheCurrentOneIsDone() throws Exception {
    String line = "once batch boundary --every 1m";
    until(() -> LocalTime.now(ZoneOffset.UTC).getSecond() < 30);
    long done = Long.parseLong(shell(line, "echo $BATON_DUE_MILLIS").awaitExit(0).strip());
    until(() -> System.currentTimeMillis() >= done + 50_000);

    assertThat(shell(line, "echo $BATON_DUE_MILLIS").awaitExit(0)).isEqualTo(done + 60_000 + "\n");
  }

  @Test
  void aTerminalIsToldWhyNothingRanAndHowToRepeatAFailedRun() throws Exception {
    String line = "once batch repaired --every 366d --member web1 -- test -e repaired";
    String remedy = "baton jobs run batch repaired --no-wait";

    assertThat(onTerminal(line).awaitExit(1)).contains(remedy);
    assertThat(onTerminal(line).awaitExit(0))
        .contains("has already failed on web1 (the command exited with status 1)", remedy);

    Files.createFile(directory.resolve("repaired"));
    query("jobs run batch repaired --no-wait");
    assertThat(onTerminal(line).awaitExit(0)).isEmpty();
    assertThat(query("jobs batch --problems")).doesNotContain("repaired");

    query("jobs suspend batch repaired");
    assertThat(onTerminal(line.replace("366d", "1s")).awaitExit(0))
        .contains("baton jobs resume batch repaired");
  }

  @Test
  void aCommandThatIgnoresSigtermIsKilledAfterItsMaximumRunTime() throws Exception {
    String script = "trap 'echo term' TERM; setsid sleep 600 & echo $! >pid; " + HOLD;

    assertThat(shell("once batch hung --every 366d --max-run-time 2s", script).awaitExit(124))
        .contains("term\n", "stopped after its --max-run-time of 2s");
    assertThat(Path.of("/proc", Files.readString(directory.resolve("pid")).strip())).doesNotExist();
    assertThat(query("history batch --type JOB_FAILED")).contains("--max-run-time of 2s");
  }

  @Test
  @Requires(Need.GNUPG)
  void aRunIncludesItsBackgroundUploadButNotTheAgentOfGpg() throws Exception {
    String script =
        """
        set -e
        mkdir -m 700 keys
        export GNUPGHOME=$PWD/keys
        echo dump | gpg --quiet --batch --symmetric --passphrase secret --output dump.gpg
        gpg-connect-agent --no-autostart 'getinfo pid' /bye | sed -n 's/^D //p' >agent
        (while [ -e /proc/$$ ]; do sleep 0.1; done; sleep 1; cp dump.gpg uploaded) &
        """;

    assertThat(shell("once batch encrypted --every 366d", script).awaitExit(0)).isEmpty();

    assertThat(directory.resolve("uploaded")).isNotEmptyFile();
    long agent = Long.parseLong(Files.readString(directory.resolve("agent")).strip());
    assertThat(ProcessHandle.of(agent)).isEmpty();
  }

  /** The line is stopped before any claim, so the machine that would win is no different. */
  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash"})
  void aLineThatWouldActOnEveryMachineFailsLoudlyAndClaimsNothing(String shell) throws Exception {
    String once = BATON + " once batch line-" + shell + " --every 366d ";
    for (String rest :
        List.of(
            "-- touch acted | gzip > file",
            "-- touch acted > file",
            "-- false >/dev/null 2>&1 && touch acted",
            "-- test -e missing && touch acted",
            "-- cd /; touch acted")) {
      Invocation line = start(List.of(shell, "-c", once + rest));

      assertThat(line.process().waitFor()).as(rest).isNotZero();
      assertThat(line.output()).as(rest).content().contains("every machine would");
      assertThat(directory.resolve("acted")).as(rest).doesNotExist();
    }

    for (int machine = 0; machine < 2; machine++) {
      start(List.of(shell, "-c", once + "-c 'echo dump | cat >> acted'")).awaitExit(0);
    }
    assertThat(directory.resolve("acted")).hasContent("dump");
  }

  @Test
  void aTimeoutThatLimitsNothingNamesTheOptionThatDoes() throws Exception {
    Invocation job = shell("once batch slow --every 366d --timeout 2s", HOLD);
    job.awaitOutput("use --max-run-time");
    Invocation waiter = shell("lock batch slow --timeout 2s", "true");
    waiter.awaitOutput("use --wait");

    Files.createFile(directory.resolve("finish"));
    assertThat(job.awaitExit(0)).hasLineCount(2);
    assertThat(waiter.awaitExit(0)).hasLineCount(1);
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
    List<String> words = new ArrayList<>(List.of(BATON));
    words.addAll(List.of(line.split(" ", -1)));
    words.addAll(List.of(more));
    return start(words);
  }

  private Invocation onTerminal(String line) throws IOException {
    return start(List.of("script", "-qec", "BATON_COLUMNS=999 " + BATON + " " + line, "/dev/null"));
  }

  private Invocation start(List<String> words) throws IOException {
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
