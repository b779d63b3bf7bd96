package io.baton.run.guard;

import static io.baton.run.guard.ScriptDirectory.IDLE;
import static io.baton.run.guard.ScriptDirectory.TIMEOUT;
import static io.baton.run.guard.ScriptDirectory.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.run.guard.ProgramExit.Reason;
import io.baton.run.os.InheritedEnvironment;
import io.baton.run.os.NativeText;
import io.baton.run.os.Signal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Commands and hooks under a real guard. */
@EnabledOnOs(OS.LINUX)
@Timeout(120)
final class GuardClientTest {
  private static final InheritedEnvironment INHERITANCE =
      new InheritedEnvironment(
          List.of("PATH=/usr/bin:/bin", "spring.profiles.active=prod"),
          Signal.mask(Signal.WINCH),
          Signal.mask(Signal.HUP),
          List.of());

  private static GuardClient guard;
  private ScriptDirectory scripts;

  @BeforeAll
  static void startGuard() throws Exception {
    guard = new GuardClient(INHERITANCE, Containment.SUBREAPER, "", line -> {});
  }

  @BeforeEach
  void createDirectory(@TempDir Path directory) {
    scripts = new ScriptDirectory(directory);
  }

  @AfterEach
  void killCommand() {
    guard.killCommand();
  }

  @AfterAll
  static void closeGuard() {
    guard.close();
  }

  @Test
  void aProgramInheritsExactlyWhatWasConfigured() throws Exception {
    assertThat(copyOfOwn("environ"))
        .isEqualTo("PATH=/usr/bin:/bin\0spring.profiles.active=prod\0BATON_EPOCH=7\0");
    assertThat(copyOfOwn("status"))
        .contains("SigBlk:\t0000000008000000", "SigIgn:\t0000000000000001");
  }

  private String copyOfOwn(String file) throws Exception {
    Path copy = scripts.file(file);
    List<String> arguments = List.of("cp", "/proc/self/" + file, copy.toString());
    assertThat(run(new Program(arguments, Map.of("BATON_EPOCH", "7"))).isSuccess()).isTrue();
    return Files.readString(copy);
  }

  @Test
  void aProgramInheritsNoDescriptorOfTheGuard() throws Exception {
    var _ = run(scripts.program("exec ls /proc/self/fd >descriptors"));

    // ls itself opens the directory as 3.
    assertThat(scripts.lines("descriptors")).containsExactly("0", "1", "2", "3");
  }

  @Test
  void argumentsArriveByteForByteEvenAtAScriptWithoutAnInterpreterLine() throws Exception {
    byte[] latin1 = {'G', 'r', (byte) 0xF6, (byte) 0xDF, 'e'};
    Path script = Files.writeString(scripts.file("script"), scripts.line("printf %s \"$2\" >got"));
    assertThat(script.toFile().setExecutable(true)).isTrue();

    var _ = run(new Program(List.of(script.toString(), "", NativeText.decode(latin1)), Map.of()));

    assertThat(scripts.file("got")).hasBinaryContent(latin1);
  }

  @Test
  void anExitHasTheStatusAndTheLastLines() throws Exception {
    String expected = "last output: 3 | 4 | 5 | 6 | 7";

    // The guard waits only briefly for the last lines, which a busy machine can exceed.
    until(() -> guard.runCheck(scripts.program("seq 7; exit 3")).outputForLog().equals(expected));
    assertThat(guard.runCheck(scripts.program("seq 7; exit 3")).describe("it"))
        .isEqualTo("it exited with status 3");
    assertThat(run(scripts.program("kill -9 $$")).describe("it"))
        .isEqualTo("it was killed by SIGKILL");
  }

  @Test
  void aMissingProgramIsNamed() {
    assertThatThrownBy(() -> run(new Program(List.of("no-such-program"), Map.of())))
        .hasMessage("cannot execute no-such-program: not found in PATH");
  }

  @Test
  void whatACommandLeavesBehindIsKilledBeforeItsExitIsReported() throws Exception {
    ProgramExit exit = run(scripts.program(scripts.daemon("")));

    assertThat(exit.reason()).isEqualTo(Reason.LEFT_PROCESSES);
    assertThat(scripts.processes()).isZero();
  }

  @Test
  void aForkingCommandRunsForAsLongAsItsDaemon() throws Exception {
    Program program = scripts.program(scripts.daemon("trap \"exit 5\" USR1;"));
    CompletableFuture<ProgramExit> exit = guard.startCommand(program, Duration.ofHours(1));

    until(() -> guard.signalIfHandled(Signal.USR1));

    assertThat(exit.get().describe("it")).isEqualTo("it exited with status 5");
  }

  @Test
  void theHousekeepingOfGitIsNotTakenForTheDaemon() throws Exception {
    String gc =
        "cp /bin/sh git; ./git -c 'trap \"exit 6\" USR1; :>packing; %s' gc \"$PWD\" & until [ -e packing ]; do sleep 0.01; done; ";
    Program program = scripts.program(gc.formatted(IDLE) + scripts.daemon("trap \"exit 5\" USR1;"));
    CompletableFuture<ProgramExit> exit = guard.startCommand(program, Duration.ofHours(1));

    until(() -> guard.signalIfHandled(Signal.USR1));

    assertThat(exit.get().describe("it")).isEqualTo("it exited with status 5");
  }

  @Test
  void theCrashOfASecondDaemonIsTheCommands() throws Exception {
    String second =
        "sh -c 'while [ -e /proc/$0 ]; do sleep 0.01; done; sleep 0.3; kill -9 $$' $$ &";
    Program program = scripts.program(scripts.daemon("") + second);

    ProgramExit exit = guard.startCommand(program, Duration.ofHours(1)).get(20, TimeUnit.SECONDS);

    assertThat(exit.isSuccess()).isFalse();
    assertThat(scripts.processes()).isZero();
  }

  @Test
  void aHelperThatHasLongRunBesideTheCommandIsNotTakenForItsDaemon() throws Exception {
    Program program = scripts.program("(" + IDLE + ") & sleep 0.3");

    ProgramExit exit =
        guard.startCommand(program, Duration.ofMillis(200)).get(20, TimeUnit.SECONDS);

    assertThat(exit.reason()).isEqualTo(Reason.LEFT_PROCESSES);
    assertThat(scripts.processes()).isZero();
  }

  @Test
  void aHelperThatAScriptStopsAtItsExitIsNoCrash() throws Exception {
    String helper = "trap 'while [ -e /proc/$$ ]; do :; done; sleep 0.05; exit 143' TERM; :>up; ";
    String script = "(" + helper + IDLE + ") & until [ -e up ]; do sleep 0.01; done; kill $!";

    assertThat(guard.startCommand(scripts.program(script), Duration.ofHours(1)).get().isSuccess())
        .isTrue();
  }

  @Test
  void aSignalIsHeldBackUntilTheCommandHandlesIt() throws Exception {
    String script = "until [ -e go ]; do sleep 0.01; done; trap ':>got' USR1; " + IDLE;
    var _ = guard.startCommand(scripts.program(":>started; " + script), Duration.ZERO);
    scripts.awaitFile("started");

    assertThat(guard.signalIfHandled(Signal.USR1)).isFalse();
    Files.createFile(scripts.file("go"));
    until(() -> guard.signalIfHandled(Signal.USR1));
    scripts.awaitFile("got");
  }

  @Test
  void aHooksBackgroundJobRunsUntilALaterHookHasRun() throws Exception {
    var unused = guard.runHook(scripts.program("(" + IDLE + ") &"), TIMEOUT);
    guard.killHookJobs(true);
    assertThat(scripts.processes()).isPositive();

    unused = guard.runHook(scripts.program(":"), TIMEOUT);
    guard.killHookJobs(true);
    assertThat(scripts.processes()).isZero();
  }

  @Test
  void aHookThatTimesOutIsKilledWithItsChildren() {
    Program hook = scripts.program("(" + IDLE + ") & " + IDLE);

    assertThatThrownBy(() -> guard.runHook(hook, Duration.ofMillis(100))).hasMessage("timed out");
    assertThat(scripts.processes()).isZero();
  }

  @Test
  void aHookSurvivesTheExitOfTheCommandThatItStops() throws Exception {
    CompletableFuture<ProgramExit> exit =
        guard.startCommand(scripts.program("echo $$ >pid; :>started; " + IDLE), Duration.ZERO);
    scripts.awaitFile("started");
    var _ = exit.thenRun(() -> scripts.file("exited").toFile().mkdir());

    Program hook = scripts.program("kill $(cat pid); until [ -e exited ]; do sleep 0.01; done");

    assertThat(guard.runHook(hook, TIMEOUT).isSuccess()).isTrue();
  }

  private static ProgramExit run(Program program) throws Exception {
    return guard.startCommand(program, Duration.ZERO).get();
  }
}
