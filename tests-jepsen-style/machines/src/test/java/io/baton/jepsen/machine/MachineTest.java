package io.baton.jepsen.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class MachineTest {
  /** nginx overwrites its environment with its process title. */
  @Test
  void killsTheChildrenOfAServerThatHasClearedItsEnvironment() throws InterruptedException {
    try (Machines machines = Machines.temporary()) {
      Machine machine = machines.machine("a");
      Process server =
          machine.start("server", List.of("env", "-i", "sh", "-c", "sleep 300 & wait")).process();
      Await.until("the worker", Duration.ofSeconds(30), () -> server.children().count() == 1);
      ProcessHandle worker = server.children().findAny().orElseThrow();
      try {
        machine.killAll();

        assertThat(MachineProcesses.isRunning(worker)).isFalse();
      } finally {
        worker.destroyForcibly();
      }
    }
  }
}
