package io.baton.jepsen.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the launcher prevents the JVM's warnings of native code and of {@code Unsafe}. */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@Timeout(600)
final class QuietStartIT {
  private final String endpoint = "127.0.0.1:" + FreePorts.consecutive(3);
  private final List<ChildProcess> processes = new ArrayList<>();

  @TempDir Path directory;

  @AfterEach
  void stop() {
    processes.stream().filter(ChildProcess::isAlive).forEach(ChildProcess::kill9);
  }

  @Test
  void theCoordinatorAndTheCliPrintNoWarningOfTheJvm() throws Exception {
    run("server --prepare");
    start("server --dev --api " + endpoint);
    Await.until("the server to start", Duration.ofMinutes(2), () -> output().contains("serving: "));
    run("status --timeout 1m -e " + endpoint);
    run("run web --settle-time 0s -e " + endpoint + " -- true");

    assertThat(output()).doesNotContain("WARNING:", "[warning]", "[error]", "VM warning");
  }

  private void run(String arguments) throws InterruptedException {
    assertThat(start(arguments).process().waitFor()).as(this::output).isZero();
  }

  private ChildProcess start(String arguments) {
    List<String> line = new ArrayList<>(List.of(System.getProperty("baton.home") + "/bin/baton"));
    line.addAll(List.of(arguments.split(" ", -1)));
    ProcessBuilder command =
        new ProcessBuilder(line)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("output").toFile()));
    command.environment().put("BATON_JAVA_HOME", System.getProperty("java.home"));
    command.environment().put("TMPDIR", directory.toString());
    ChildProcess process = ChildProcess.start("baton", command);
    processes.add(process);
    return process;
  }

  private String output() {
    try {
      return Files.readString(directory.resolve("output"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
