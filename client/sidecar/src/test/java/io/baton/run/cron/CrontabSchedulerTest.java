package io.baton.run.cron;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.job.Schedule;
import io.baton.coordinator.memory.InMemoryCoordinator;
import io.baton.coordinator.service.CoordinatorCore;
import io.baton.operator.Operator;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.JobRecord;
import io.baton.run.guard.Containment;
import io.baton.run.job.CommandMember;
import io.baton.run.os.InheritedEnvironment;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs crontabs with a real coordinator and real guards, on schedules that are due at once. */
@Timeout(180)
@Tag(Tier.SOAK)
@Tag(Area.JOBS)
final class CrontabSchedulerTest {
  private static final Schedule OFTEN = Schedule.fixedRate(Duration.ofMillis(300));

  /** A new job makes up the current period at once. */
  private static final Schedule ONCE = Schedule.fixedRate(Duration.ofDays(366));

  private final ScheduledExecutorService coreThread = Executors.newSingleThreadScheduledExecutor();
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final List<AutoCloseable> resources = new ArrayList<>();
  private InMemoryCoordinator coordinator;
  private Operator operator;
  @TempDir Path home;

  @BeforeEach
  void startCoordinator() throws IOException {
    coordinator = new InMemoryCoordinator(coreThread, System::nanoTime, api -> api);
    CoordinatorCore core = coordinator.callOnCore(node -> node).join();
    var _ = coreThread.scheduleWithFixedDelay(core::tick, 0, 5, TimeUnit.MILLISECONDS);
    operator = Operator.builder(coordinator.endpoint()).timeout(Duration.ofMinutes(1)).connect();
    until(() -> !operator.cluster().hello().getClusterId().isEmpty());
    operator.groups().create("batch", GroupSpec.newBuilder().setTtlMillis(60_000).build());
  }

  @AfterEach
  void stop() throws Exception {
    Files.writeString(home.resolve("finish"), "");
    for (AutoCloseable resource : resources.reversed()) {
      resource.close();
    }
    operator.close();
    coordinator.close();
    coreThread.shutdownNow();
  }

  @Test
  void machinesWithDifferentVersionsOfALineNeverBothRunIt() throws Exception {
    String common = "@daily echo common $BATON_DUE_MILLIS >>./runs\n";
    CrontabScheduler a = machine("a");
    CrontabScheduler b = machine("b");

    a.schedule(
        crontab(common + "@daily echo edited $BATON_DUE_MILLIS >>runs; cd /old"),
        _ -> OFTEN,
        Instant.now());
    b.schedule(
        crontab("@daily echo edited $BATON_DUE_MILLIS >>runs; cd /new\n" + common),
        _ -> OFTEN,
        Instant.now());
    until(() -> lines("runs").stream().filter(run -> run.startsWith("edited")).count() >= 6);

    assertThat(lines("runs")).doesNotHaveDuplicates().anyMatch(run -> run.startsWith("common"));
  }

  @Test
  void linesThatOnlyTheirOrderTellsApartRunOnceWhateverTheirOrder() throws Exception {
    String x = "@daily echo x $BATON_DUE_MILLIS >>runs\n";
    String y = "@daily echo y $BATON_DUE_MILLIS >>runs\n";
    CrontabScheduler a = machine("a");
    CrontabScheduler b = machine("b");

    a.schedule(crontab(x + y), _ -> OFTEN, Instant.now());
    b.schedule(crontab(y + x), _ -> OFTEN, Instant.now());
    until(() -> lines("runs").size() >= 30);

    assertThat(lines("runs")).doesNotHaveDuplicates();
  }

  @Test
  void linesThatSwapTheirTimesRunOnceWhenBothAreDue() throws Exception {
    String lines =
        "@hourly echo %s $BATON_DUE_MILLIS >>runs\n@daily echo %s $BATON_DUE_MILLIS >>runs";
    CrontabScheduler a = machine("a");
    CrontabScheduler b = machine("b");

    a.schedule(crontab(lines.formatted("x", "y")), _ -> OFTEN, Instant.now());
    b.schedule(crontab(lines.formatted("y", "x")), _ -> OFTEN, Instant.now());
    until(() -> lines("runs").size() >= 30);

    assertThat(lines("runs")).doesNotHaveDuplicates();
  }

  @Test
  void aNewLineMakesUpADueTimeThatPassedWhileTheMachineWasStarting() throws Exception {
    Instant due = Instant.now().minusSeconds(5).truncatedTo(ChronoUnit.SECONDS);
    Schedule justNow = Schedule.of("once", after -> Optional.of(due).filter(after::isBefore));

    machine("a")
        .schedule(
            crontab("@daily echo $BATON_DUE_MILLIS >>runs"), _ -> justNow, due.minusSeconds(1));

    until(() -> lines("runs").equals(List.of(String.valueOf(due.toEpochMilli()))));
  }

  @Test
  void outputThatCannotBeMailedIsPrinted() throws Exception {
    Path sendmail =
        Files.writeString(home.resolve("sendmail"), "#!/bin/sh\ncat >/dev/null; exit 75\n");
    assertThat(sendmail.toFile().setExecutable(true)).isTrue();
    CrontabScheduler scheduler = machine("a");

    scheduler.schedule(
        crontab("MAILTO=ops\n# baton-job: x\n@daily echo text; echo >>runs"),
        _ -> ONCE,
        Instant.now());
    until(() -> !lines("runs").isEmpty());
    for (AutoCloseable resource : resources.reversed()) {
      resource.close();
    }
    resources.clear();

    assertThat(printed.toString(UTF_8)).isEqualTo("x: text\n");
  }

  @Test
  void anEditedLineDoesNotMakeUpADueTimeOfItsOldVersion() throws Exception {
    CrontabScheduler scheduler = machine("a");
    scheduler.schedule(crontab("@daily echo old >>runs"), _ -> ONCE, Instant.now());
    until(() -> !lines("runs").isEmpty());

    scheduler.schedule(
        crontab("@daily echo new >>./runs\n@hourly echo >>ticks"),
        line -> line.command().contains("ticks") ? OFTEN : ONCE,
        Instant.now());
    until(() -> lines("ticks").size() >= 2);

    assertThat(lines("runs")).containsExactly("old");
  }

  @Test
  void aRemovedLineFinishesItsRunAndIsNoLongerExpected() throws Exception {
    CrontabScheduler scheduler = machine("a");
    scheduler.schedule(
        crontab("# baton-job: gone\n@daily " + held("a")), _ -> OFTEN, Instant.now());
    until(() -> lines("pids").size() == 1);

    scheduler.schedule(crontab(""), _ -> OFTEN, Instant.now());
    until(() -> job("gone").getSchedule().equals("removed from the crontab"));
    Files.createFile(home.resolve("finish"));
    scheduler.close();

    assertThat(lines("done")).containsExactly("a");
    assertThat(job("gone").getNextDueMillis()).isZero();
  }

  @Test
  void linesRunSideBySideAndTheDeathOfOneGuardSparesTheOthers() throws Exception {
    String lines = "@daily " + held("a") + "\n@daily " + held("b");
    machine("a").schedule(crontab(lines), _ -> ONCE, Instant.now());
    until(() -> lines("pids").size() == 2);

    ProcessHandle first = ProcessHandle.of(Long.parseLong(lines("pids").getFirst())).orElseThrow();
    first.parent().orElseThrow().destroyForcibly();
    until(() -> operator.history().list("batch").toString().contains("JOB_FAILED"));
    Files.createFile(home.resolve("finish"));

    until(() -> lines("done").size() == 1);
    assertThat(first.isAlive()).isFalse();
  }

  @Test
  void hundredsOfLinesThatAreDueTogetherRunOnceEach() throws Exception {
    Crontab crontab =
        crontab(
            IntStream.range(0, 200)
                .mapToObj("@daily echo %d >>runs\n"::formatted)
                .collect(Collectors.joining()));

    List<CrontabScheduler> machines = List.of(machine("a"), machine("b"));
    machines.forEach(machine -> machine.schedule(crontab, _ -> ONCE, Instant.now()));
    until(() -> lines("runs").size() >= 200);
    machines.forEach(CrontabScheduler::close);

    assertThat(lines("runs")).hasSize(200).doesNotHaveDuplicates();
  }

  @Test
  void outputIsMailedOrPrintedAndNoTextReachesTheCluster() throws Exception {
    Path sendmail = home.resolve("sendmail");
    Files.writeString(sendmail, "#!/bin/sh\ncd ${0%/*}; { echo $*; cat; } >part; mv part mail\n");
    assertThat(sendmail.toFile().setExecutable(true)).isTrue();
    String lines =
        """
        MAILTO=""
        @daily echo discarded; touch silent
        MAILTO=ops@example.com
        PASSWORD=marker
        @daily cat; echo $PASSWORD $PATH $CLASSPATH >&2; exit 3%marker in%put
        MAILTO=-bad
        # baton-job: printing
        @daily printf 'one\\ntwo'
        """;

    machine("a").schedule(crontab(lines), _ -> ONCE, Instant.now());
    until(() -> !lines("mail").isEmpty() && Files.exists(home.resolve("silent")));
    until(() -> printed.toString(UTF_8).endsWith("two\n"));
    until(() -> operator.history().list("batch").toString().contains("JOB_FAILED"));

    assertThat(home.resolve("mail"))
        .content()
        .contains("-oem ops@example.com\n", "To: ops@example.com\n", "exit 3 (failed)\n")
        .endsWith("\n\nmarker in\nput\nmarker /usr/bin:/bin\n");
    assertThat(printed.toString(UTF_8)).isEqualTo("printing: one\nprinting: two\n");
    assertThat(operator.history().list("batch") + " " + operator.jobs().list("batch"))
        .doesNotContain("marker", "echo", "cat;");
  }

  private static String held(String name) {
    return "echo $$ >>pids; until [ -e finish ]; do sleep 0.1; done; echo " + name + " >>done";
  }

  private CrontabScheduler machine(String name) throws Exception {
    Function<String, AgentBuilder> builder =
        suffix ->
            Agent.builder().endpoints(coordinator.endpoint()).group("batch").member(name + suffix);
    CommandMember member =
        new CommandMember(
            builder.apply(""),
            new InheritedEnvironment(List.of(), 0, 0, List.of()),
            Containment.SUBREAPER,
            CommandMember.OnShutdown.AWAIT_CRONTAB,
            System.out::println);
    OutputDelivery delivery =
        new OutputDelivery(
            home.resolve("sendmail"),
            name,
            new PrintStream(printed, true, UTF_8),
            System.out::println);
    CrontabScheduler scheduler =
        new CrontabScheduler(
            member,
            (suffix, _) -> CommandMember.startAgent(builder.apply(suffix)),
            Map.of(),
            delivery,
            _ -> {});
    resources.addAll(List.of(member, delivery, scheduler));
    return scheduler;
  }

  private Crontab crontab(String lines) {
    return Crontab.of(
        CrontabParser.parse("tab", "HOME=" + home + "\n" + lines, false, UserAccount::named));
  }

  private JobRecord job(String name) {
    return operator.jobs().list("batch").stream()
        .filter(job -> job.getName().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private List<String> lines(String file) throws IOException {
    return Files.exists(home.resolve(file)) ? Files.readAllLines(home.resolve(file)) : List.of();
  }

  private static void until(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(20)).atMost(Duration.ofMinutes(2)).until(condition);
  }
}
