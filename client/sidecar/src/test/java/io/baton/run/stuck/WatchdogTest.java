package io.baton.run.stuck;

import static io.baton.run.guard.ScriptDirectory.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.baton.run.guard.Program;
import io.baton.run.os.ThisProcess;
import io.baton.run.os.UnixDatagrams;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
final class WatchdogTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Program WRAPPER = new Program(List.of("sh", "-c", "server"), Map.of());

  @AutoClose private final Watchdog watchdog = new Watchdog(line -> {});

  @Test
  void aCommandGetsNoSocketWithoutMaxSilence() {
    assertThat(watchdog.offerTo(WRAPPER, Duration.ZERO)).isEqualTo(WRAPPER);
  }

  @Test
  void otherMessagesAreIgnoredAndALaterInstanceOwesKeepalivesFromItsStart() throws Exception {
    Program offered = watchdog.offerTo(WRAPPER, TIMEOUT);
    assertThat(offered.variables()).hasSize(2).containsEntry("WATCHDOG_USEC", "30000000");

    for (String message : new String[] {"", "x".repeat(10_000), "\0=\u00ff", "WATCHDOG=1"}) {
      UnixDatagrams.send(socketOf(offered).toString(), message);
    }

    until(() -> watchdog.signs().keepalives() == 1);
    assertThat(watchdog.offerTo(WRAPPER, TIMEOUT)).isNotEqualTo(offered);
    assertThat(watchdog.signs().keepalives()).isZero();
    assertThat(watchdog.signs().due()).isTrue();
  }

  @Test
  void theSocketIsAFileThatIsDeletedWithItsInstance() {
    Path first = socketOf(watchdog.offerTo(WRAPPER, TIMEOUT));
    assertThat(first).isAbsolute().exists();

    Path second = socketOf(watchdog.offerTo(WRAPPER, TIMEOUT));
    watchdog.close();

    assertThat(first.getParent()).doesNotExist();
    assertThat(second.getParent()).doesNotExist();
  }

  @Test
  void anotherUserCanSendButOnlyTheCommandsProcessesCount() throws Exception {
    assumeTrue(ThisProcess.uid() == 0 && Files.exists(Path.of("/usr/bin/python3")));
    String script =
        """
        import os, socket, sys, time
        def send(text):
            socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM).sendto(text, sys.argv[1])
        jvm = os.getppid()
        os.setuid(65534)
        read, write = os.pipe()
        if os.fork() == 0:
            parent = os.getpid()
            if os.fork() == 0:
                while os.getppid() == parent:
                    time.sleep(0.001)
                if os.getppid() != jvm:  # An earlier test may have made the JVM a subreaper.
                    send(b"WATCHDOG=trigger")
                os.write(write, b"sent")
                sys.stdin.read()
            os._exit(0)
        os.read(read, 4)
        send(b"WATCHDOG=1")
        sys.stdin.read()
        """;
    String socket = socketOf(watchdog.offerTo(WRAPPER, TIMEOUT)).toString();
    Process sender = new ProcessBuilder("/usr/bin/python3", "-c", script, socket).start();
    try {
      until(() -> watchdog.signs().keepalives() == 1);
      assertThat(watchdog.signs().triggered()).isFalse();
    } finally {
      sender.getOutputStream().close();
    }
  }

  @Test
  void onlyAProgramThatReadsWatchdogPidItselfGetsIt(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("app"), "#!/bin/sh\necho $WATCHDOG_PID \"$1\"");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    Program direct = new Program(List.of(file.toString(), "a  b"), Map.of());

    Process process = new ProcessBuilder(watchdog.offerTo(direct, TIMEOUT).arguments()).start();

    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
        .isEqualTo(process.pid() + " a  b\n");
    assertThat(watchdog.offerTo(WRAPPER, TIMEOUT).arguments()).isEqualTo(WRAPPER.arguments());
  }

  private static Path socketOf(Program program) {
    return Path.of(program.variables().getOrDefault("NOTIFY_SOCKET", ""));
  }
}
