package io.baton.run.guard;

import static io.baton.run.guard.ScriptDirectory.IDLE;
import static io.baton.run.guard.ScriptDirectory.TIMEOUT;
import static io.baton.run.guard.ScriptDirectory.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.baton.run.guard.ProgramExit.Reason;
import io.baton.run.os.InheritedEnvironment;
import io.baton.run.os.KernelTimer;
import io.baton.run.os.Signal;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** No process of the command outlives its lease, at either level of containment. */
@EnabledOnOs(OS.LINUX)
@Timeout(120)
@ParameterizedClass
@EnumSource(Containment.class)
@Tag(Tier.SLOW)
final class ContainmentTest {
  private final Containment containment;
  private ScriptDirectory scripts;
  private GuardClient guard;

  ContainmentTest(Containment containment) {
    this.containment = containment;
  }

  @BeforeEach
  void startGuard(@TempDir Path directory) throws Exception {
    assumeTrue(containment == Containment.SUBREAPER || hasNamespaces(), "no user namespaces");
    scripts = new ScriptDirectory(directory);
    Path marker = Files.createFile(scripts.file("marker"));
    guard =
        new GuardClient(
            InheritedEnvironment.fromLauncher(), containment, marker.toString(), line -> {});
  }

  static boolean hasNamespaces() throws InterruptedException {
    try {
      return new ProcessBuilder("unshare", "-c", "-p", "-f", "--mount-proc", "true")
              .start()
              .waitFor()
          == 0;
    } catch (IOException noUnshare) {
      return false;
    }
  }

  @AfterEach
  void closeGuard() {
    if (guard != null) {
      guard.close();
    }
  }

  @Test
  void theDeadlineKillsADaemonRunsTheCleanupAndBlocksFurtherStarts() throws Exception {
    CompletableFuture<ProgramExit> exit = startDaemonizingCommand();

    guard.arm(KernelTimer.nowNanos(), scripts.program(":>cleaned"));

    assertThat(exit.get().wasKilledByBaton()).isTrue();
    until(this::aStartIsRefused);
    scripts.awaitFile("cleaned");
    until(() -> scripts.processes() == 0);
    guard.disarm();
    assertThat(guard.startCommand(scripts.program("exit 0"), Duration.ZERO).get().isSuccess())
        .isTrue();
  }

  @Test
  void aFrozenGuardDoesNotSuspendTheDeadline() throws Exception {
    CompletableFuture<ProgramExit> exit = startDaemonizingCommand();
    guard.arm(KernelTimer.nowNanos() + TimeUnit.SECONDS.toNanos(1), null);
    // The guard handles requests in order, so it is armed once it has responded to this one.
    guard.killHookJobs(true);

    signal("STOP", guardProcess());

    assertThat(exit.get().wasKilledByBaton()).isTrue();
    assertThat(scripts.processes()).isZero();
  }

  @Test
  void aKilledGuardTakesTheCommandWithItButNoUnrelatedChildOfTheSupervisor() throws Exception {
    CompletableFuture<ProgramExit> exit = startDaemonizingCommand();
    Process unrelated = new ProcessBuilder("sleep", "600").start();
    try {
      guardProcess().destroyForcibly();

      assertThat(exit.get().reason()).isEqualTo(Reason.GUARD_DIED);
      assertThat(scripts.processes()).isZero();
      assertThat(guard.runHook(scripts.program("exit 0"), TIMEOUT).isSuccess()).isTrue();
      assertThat(unrelated.isAlive()).isTrue();
    } finally {
      unrelated.destroyForcibly().waitFor();
    }
  }

  @Test
  void whenTheSupervisorIsGoneTheGuardKillsCleansUpAndWritesToTheMarker() throws Exception {
    var _ = startDaemonizingCommand();
    guard.arm(KernelTimer.nowNanos() + TimeUnit.HOURS.toNanos(1), scripts.program(":>cleaned"));

    guard.close();

    assertThat(scripts.processes()).isZero();
    assertThat(scripts.file("cleaned")).exists();
    assertThat(scripts.file("marker")).isNotEmptyFile();
  }

  @Test
  void theStopSignalReachesTheCommandAndThenItsDaemon() throws Exception {
    String script =
        scripts.daemon("trap \"echo daemon >>stopped; exit\" INT;")
            + "trap 'echo saving >&2; sleep 0.1; echo saved >&2; echo main >>stopped; exit' INT;"
            + ":>started;"
            + IDLE;
    CompletableFuture<ProgramExit> exit =
        guard.startCommand(scripts.program(script), Duration.ZERO);
    scripts.awaitFile("started");

    guard.stopCommand(Signal.INT);

    assertThat(exit.get().reason()).isEqualTo(Reason.NORMAL);
    assertThat(scripts.lines("stopped")).containsExactly("main", "daemon");
  }

  /** On a slow machine, a guard in a namespace may miss its deadline and be replaced first. */
  private boolean aStartIsRefused() throws Exception {
    try {
      assertThat(guard.startCommand(scripts.program("exit 0"), Duration.ZERO).get().reason())
          .isEqualTo(Reason.GUARD_DIED);
      return false;
    } catch (IOException e) {
      return "the lease has expired".equals(e.getMessage());
    }
  }

  private CompletableFuture<ProgramExit> startDaemonizingCommand() throws Exception {
    CompletableFuture<ProgramExit> exit =
        guard.startCommand(scripts.program(scripts.daemon("") + IDLE), Duration.ZERO);
    scripts.awaitFile("daemon");
    assertThat(scripts.processes()).isGreaterThanOrEqualTo(2);
    return exit;
  }

  private static ProcessHandle guardProcess() {
    return ProcessHandle.current()
        .descendants()
        .filter(process -> process.info().command().orElse("").endsWith("/java"))
        .findAny()
        .orElseThrow();
  }

  private static void signal(String name, ProcessHandle process) throws Exception {
    String line = "kill -s " + name + " " + process.pid();
    assertThat(new ProcessBuilder("/bin/sh", "-c", line).start().waitFor()).isZero();
  }
}
