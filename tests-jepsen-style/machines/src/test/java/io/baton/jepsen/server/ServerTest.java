package io.baton.jepsen.server;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machines;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class ServerTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @Test
  void closingAServerKillsItsWorkers() throws InterruptedException {
    try (Machines machines = Machines.temporary()) {
      Server server =
          new Server(machines.machine("a"), "server") {
            @Override
            public List<String> command() {
              return List.of("env", "-i", "sh", "-c", "sleep 300 & wait");
            }

            @Override
            public boolean responds() {
              return process().process().children().count() == 1;
            }
          };
      server.start();
      ProcessHandle worker = server.process().process().children().findAny().orElseThrow();
      try {
        server.close();

        // Unlike isAlive, this also holds for a worker that has not been reaped yet.
        Await.until("the worker to exit", TIMEOUT, () -> worker.info().command().isEmpty());
      } finally {
        worker.destroyForcibly();
      }
    }
  }
}
