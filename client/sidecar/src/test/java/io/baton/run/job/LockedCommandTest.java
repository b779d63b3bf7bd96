package io.baton.run.job;

import static io.baton.run.guard.ScriptDirectory.IDLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import io.baton.agent.job.Job;
import io.baton.agent.job.RunResult;
import io.baton.run.guard.Containment;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.ScriptDirectory;
import io.baton.run.guard.TestGrant;
import io.baton.run.os.InheritedEnvironment;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@Tag(Tier.SLOW)
final class LockedCommandTest {
  private static final Duration HELD = Duration.ofHours(1);

  /** Makes a subshell wait until the guard has reaped the main process. */
  private static final String AFTER_MAIN = "while [ -e /proc/$$ ]; do sleep 0.01; done; ";

  private static GuardClient guard;
  private ScriptDirectory scripts;

  @BeforeAll
  static void startGuard() throws Exception {
    guard =
        new GuardClient(InheritedEnvironment.fromLauncher(), Containment.SUBREAPER, "", line -> {});
  }

  @BeforeEach
  void createDirectory(@TempDir Path directory) {
    scripts = new ScriptDirectory(directory);
  }

  @AfterAll
  static void closeGuard() {
    guard.close();
  }

  @Test
  void returnsTheExitCodeOnceAllProcessesAreGone() throws Exception {
    assertThat(exitCode(command(scripts.daemon("") + "exit 42"), () -> HELD)).isEqualTo(42);
    assertThat(scripts.processes()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s &", "nohup %s >/dev/null 2>&1 &", "timeout 60 %s &", "setsid %s &"})
  void backgroundWorkFinishesUnderTheLock(String form) throws Exception {
    String upload = "sh -c 'while [ -e /proc/$0 ]; do sleep 0.01; done; sleep 0.1; :>uploaded' $$";

    assertThat(exitCode(command(form.formatted(upload) + " exit 3"), () -> HELD)).isEqualTo(3);
    assertThat(scripts.file("uploaded")).exists();
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.JOBS)
  void aProcessThatDetachesAndStaysIsKilledAndIsNotASuccess() throws Exception {
    String detach = "exec setsid sh -c '" + IDLE + "' \"$PWD\" >/dev/null 2>&1";

    assertThat(exitCode(command("(" + AFTER_MAIN + detach + ") &"), () -> HELD)).isEqualTo(137);
    assertThat(scripts.processes()).isZero();
  }

  @Test
  void shortWorkThatDetachesFinishesUnderTheLock() throws Exception {
    String work = "setsid -f sh -c ':>started; sleep 0.3; :>done' >/dev/null 2>&1; ";

    assertThat(exitCode(command(work + "until [ -e started ]; do sleep 0.01; done"), () -> HELD))
        .isZero();
    assertThat(scripts.file("done")).exists();
  }

  @Test
  void gitsCredentialCacheIsNeitherAwaitedNorAFailure() throws Exception {
    String store =
        "mkdir -m 700 cache; printf 'url=https://u:p@example.com\\n' | git credential-cache"
            + " --timeout 40 --socket \"$PWD/cache/socket\" store; [ -S cache/socket ]";

    assertThat(exitCodeWithin20Seconds(store)).isZero();
    assertThat(scripts.processes()).isZero();
  }

  @Test
  void theJumpHostConnectionOfControlPersistIsNeitherAwaitedNorAFailure() throws Exception {
    String proxy =
        "cp /bin/sh ssh; ./ssh -c ':>started; %s' \"$PWD\" -W '[db1]:22' bastion & until [ -e started ]; do sleep 0.01; done";

    assertThat(exitCodeWithin20Seconds(proxy.formatted(IDLE))).isZero();
    assertThat(scripts.processes()).isZero();
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.JOBS)
  void aLongHousekeepingOfGitFinishesUnderTheLock() throws Exception {
    String gc = "cp /bin/sh git; setsid -f ./git -c 'sleep 11; :>packed' gc --auto >/dev/null 2>&1";

    assertThat(exitCode(command(gc), () -> HELD)).isZero();
    assertThat(scripts.file("packed")).exists();
  }

  private int exitCodeWithin20Seconds(String script) throws Exception {
    return command(script)
        .run(Map.of(), new TestGrant(() -> HELD), Optional.of(Duration.ofSeconds(20)))
        .orElseThrow()
        .status()
        .shellCode();
  }

  @Test
  void backgroundWorkThatIsStoppedIsNotASuccess() throws Exception {
    LockedCommand command = command("(" + AFTER_MAIN + ":>started; " + IDLE + ") &");
    Supplier<Duration> stopOnceStarted =
        () -> {
          if (hasStarted()) {
            command.stop();
          }
          return HELD;
        };

    assertThat(exitCode(command, stopOnceStarted)).isEqualTo(143);
    assertThat(scripts.processes()).isZero();
  }

  @Test
  void aLostLockSendsSigtermAndIsNotASuccess() throws Exception {
    LockedCommand command = command("trap ':>term; exit 0' TERM; :>started; " + IDLE);

    assertThat(command.run(Map.of(), new TestGrant(() -> hasStarted() ? Duration.ZERO : HELD)))
        .isEmpty();
    assertThat(scripts.file("term")).exists();
  }

  @Test
  void theGuardKillsTheCommandAtTheLastDeadlineWhileTheSupervisorHangs() throws Exception {
    LockedCommand command = command("trap '' TERM; " + scripts.daemon("") + ":>started; " + IDLE);
    boolean[] expiring = {false};
    Supplier<Duration> remaining =
        () -> {
          if (expiring[0]) {
            ScriptDirectory.until(() -> scripts.processes() == 0);
            return Duration.ZERO;
          }
          expiring[0] = hasStarted();
          return expiring[0] ? Duration.ofMillis(200) : HELD;
        };

    assertThat(command.run(Map.of(), new TestGrant(remaining))).isEmpty();
    assertThat(exitCode(command("true"), () -> HELD)).as("the next run").isZero();
  }

  @Test
  void aLockThatIsValidAgainAfterItsLossDoesNotSaveTheCommand() throws Exception {
    LockedCommand command = command("trap ':>term' TERM; :>started; " + IDLE);
    Supplier<Duration> lostUntilSignalled =
        () -> {
          if (Files.exists(scripts.file("term"))) {
            return HELD;
          }
          return hasStarted() ? Duration.ZERO : Duration.ofSeconds(2);
        };

    assertThat(command.run(Map.of(), new TestGrant(lostUntilSignalled))).isEmpty();
    assertThat(scripts.processes()).isZero();
  }

  @Test
  void stopEndsTheCommandAndPreventsFurtherRuns() throws Exception {
    LockedCommand command = command(IDLE);
    Supplier<Duration> stopDuringStart =
        () -> {
          command.stop();
          return HELD;
        };

    assertThat(exitCode(command, stopDuringStart)).isEqualTo(143);
    assertThatThrownBy(() -> command.run(Map.of(), new TestGrant(() -> HELD)))
        .isInstanceOf(InterruptedException.class);
  }

  @Test
  void eachAttemptOfAJobGetsItsVariablesAndAFailureNamesTheExitCode() throws Exception {
    CommandTask task =
        new CommandTask(
            command(
                "echo $BATON_JOB $BATON_DUE_TIME $BATON_DUE_MILLIS $BATON_ATTEMPT >>runs; exit 3"),
            Optional.empty());
    Job job = Job.named("backup").maxAttempts(2).retryDelay(Duration.ZERO);
    Instant due = Instant.ofEpochMilli(System.currentTimeMillis());

    try (Agent agent = Agent.builder().local(true).group("batch").member("a").start()) {
      RunResult result = agent.group().jobs().runOnce(job, due, task);
      assertThat(result.failure().orElseThrow()).hasMessage("the command exited with status 3");
    }
    String run = "backup " + due + " " + due.toEpochMilli();
    assertThat(scripts.lines("runs")).containsExactly(run + " 1", run + " 2");
  }

  @Test
  void aRunThatExceedsItsMaximumTimeIsStoppedAndFails() throws Exception {
    LockedCommand command = command(IDLE);
    CommandTask task = new CommandTask(command, Optional.of(Duration.ofMillis(200)));

    try (Agent agent = Agent.builder().local(true).group("batch").member("a").start()) {
      RunResult result = agent.group().jobs().runOnce(Job.named("hung"), Instant.now(), task);
      assertThat(result.failure().orElseThrow()).hasMessageEndingWith("--max-run-time of 200ms");
    }
    assertThat(task.lastExit().orElseThrow().status().shellCode()).isEqualTo(143);
    assertThat(scripts.processes()).isZero();
  }

  private boolean hasStarted() {
    return Files.exists(scripts.file("started"));
  }

  private LockedCommand command(String script) {
    return new LockedCommand(guard, scripts.program(script), line -> {});
  }

  private static int exitCode(LockedCommand command, Supplier<Duration> remaining)
      throws Exception {
    return command.run(Map.of(), new TestGrant(remaining)).orElseThrow().status().shellCode();
  }
}
