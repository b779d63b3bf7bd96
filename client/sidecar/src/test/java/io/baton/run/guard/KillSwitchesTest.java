package io.baton.run.guard;

import static io.baton.run.guard.ScriptDirectory.IDLE;
import static io.baton.run.guard.ScriptDirectory.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.os.Descriptor;
import io.baton.run.os.InheritedEnvironment;
import io.baton.run.os.KillSwitch;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.Signal;
import io.baton.run.os.ThisProcess;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A real guard without a supervisor that would clean up after it, so only the kernel can. */
@EnabledOnOs(OS.LINUX)
@Timeout(120)
@Tag(Tier.SLOW)
final class KillSwitchesTest {
  private static final int O_ASYNC = 0x2000;

  private ScriptDirectory scripts;
  private ControlSocket socket;
  private int guard;
  private long requests;
  private List<ProcessHandle> started = List.of();

  @BeforeEach
  void startGuard(@TempDir Path directory) throws IOException {
    scripts = new ScriptDirectory(directory);
    Descriptor.Pair ends = Descriptor.socketPair();
    guard = GuardLauncher.launch(Containment.SUBREAPER, ends.far(), List.of());
    ends.far().close();
    socket = new ControlSocket(ends.near());
    request(
        new GuardRequest.Configure(
            InheritedEnvironment.fromLauncher(), Containment.SUBREAPER, "", ""));
  }

  @AfterEach
  void stopGuard() {
    socket.descriptor().close();
    started.forEach(ProcessHandle::destroyForcibly);
    until(() -> ThisProcess.reap(guard).isPresent());
  }

  @Test
  void theCommandItsChildrenAndItsDaemonsDieWithTheGuard() throws IOException {
    // A change of user would clear a parent-death signal.
    String otherUser = ThisProcess.uid() == 0 ? "setpriv --reuid=65534 " : "";
    String idler = "sh -c '%s' \"$PWD\"".formatted(IDLE);
    String script =
        "%s%s & timeout 600 %s & ".formatted(otherUser, idler, idler) + scripts.daemon("") + IDLE;
    request(new GuardRequest.StartCommand(scripts.program(script), Duration.ZERO));
    scripts.awaitFile("daemon");
    until(() -> coveredGroups() == 3);
    started = ProcessHandle.of(guard).orElseThrow().descendants().toList();
    assertThat(scripts.processes()).isGreaterThanOrEqualTo(5);

    ThisProcess.signalChild(guard, Signal.KILL);

    until(() -> scripts.processes() == 0);
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.PROGRAMS)
  void moreGroupsThanTheSoftLimitOnOpenFilesAllowsDieWithTheGuard() throws Exception {
    assertThat(new ProcessBuilder("prlimit", "--pid=" + guard, "--nofile=600:").start().waitFor())
        .isZero();
    String script = "for i in $(seq 400); do setsid sleep 600 & done; wait";
    request(new GuardRequest.StartCommand(scripts.program(script), Duration.ZERO));
    until(() -> ProcessHandle.of(guard).orElseThrow().descendants().count() == 401);
    started = ProcessHandle.of(guard).orElseThrow().descendants().toList();
    until(() -> coveredGroups() == 401);
    request(new GuardRequest.RunHook(scripts.program("ulimit -n >new; mv new limit"), false));
    scripts.awaitFile("limit");

    ThisProcess.signalChild(guard, Signal.KILL);

    until(() ->
        started.stream()
            .allMatch(
                each -> ProcessInfo.of((int) each.pid()).map(ProcessInfo::exited).orElse(true)));
    assertThat(scripts.lines("limit")).containsExactly("600");
  }

  @Test
  void aGroupThatEndsFreesItsSwitchAndKillsNothing() throws IOException {
    String script = "setsid sh -c 'until [ -e end ]; do sleep 0.01; done'; :>survived; " + IDLE;
    request(new GuardRequest.StartCommand(scripts.program(script), Duration.ZERO));
    until(() -> coveredGroups() == 2);

    Files.createFile(scripts.file("end"));

    until(() -> coveredGroups() == 1);
    scripts.awaitFile("survived");
    assertThat(scripts.processes()).isPositive();
  }

  private void request(GuardRequest request) throws IOException {
    socket.write(requests++, MessageCodec.encode(request));
    assertThat(MessageCodec.decodeResponse(Objects.requireNonNull(socket.take()).fields()))
        .isNotInstanceOf(GuardResponse.Failed.class);
  }

  private long coveredGroups() {
    String[] descriptors = Objects.requireNonNull(new File("/proc/" + guard + "/fdinfo").list());
    return Stream.of(descriptors)
            .flatMap(descriptor -> ProcessInfo.read(guard, "fdinfo/" + descriptor).lines())
            .filter(line -> line.startsWith("flags:"))
            .filter(line -> (Integer.parseInt(line.replaceAll("\\D", ""), 8) & O_ASYNC) != 0)
            .count()
        / KillSwitch.DESCRIPTORS;
  }
}
