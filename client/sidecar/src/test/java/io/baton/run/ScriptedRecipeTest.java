package io.baton.run;

import io.baton.agent.replication.ReplicaStatus.ServiceRole;
import io.baton.agent.replication.ReplicatedService;
import io.baton.run.guard.Containment;
import io.baton.run.guard.ScriptDirectory;
import io.baton.run.os.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;

/** Runs {@code scripted-recipe.sh} under a real guard. The test makes the agent's calls. */
abstract class ScriptedRecipeTest extends RealGuardTest {
  ReplicatedService service;

  @BeforeEach
  void createData() throws IOException {
    write("position", "data=original\noffset=100");
  }

  void write(String file, String text) throws IOException {
    Files.writeString(scripts.file(file), text + "\n");
  }

  void start(Duration startTimeout) throws Exception {
    Path recipe = Path.of("src/test/resources/scripted-recipe.sh").toAbsolutePath();
    command =
        new SupervisorFixture(
            guard,
            new RunSettings(
                "jobs",
                "a",
                List.of(scripts.file("").toString()),
                false,
                Containment.SUBREAPER,
                new RunSettings.Replicated(recipe, "127.0.0.1:1", startTimeout, true),
                new RunSettings.Stop(Signal.TERM, Duration.ZERO, null),
                3,
                Duration.ofMinutes(10),
                RunSettings.HangRestarts.NEVER,
                null,
                null));
    service = command.workload.replicatedService().orElseThrow();
  }

  void startReplica() throws Exception {
    start(ScriptDirectory.TIMEOUT);
    awaitRole(ServiceRole.REPLICA);
    Files.delete(scripts.file("actions"));
  }

  void startPrimary() throws Exception {
    startReplica();
    command.promote();
    Files.delete(scripts.file("actions"));
  }

  void awaitRole(ServiceRole role) {
    ScriptDirectory.until(() -> service.probe().role() == role);
  }

  ProcessHandle process(String pidFile) {
    ScriptDirectory.until(() -> !scripts.lines(pidFile).isEmpty());
    return ProcessHandle.of(Long.parseLong(scripts.lines(pidFile).get(0))).orElseThrow();
  }

  List<String> actions() {
    return scripts.lines("actions");
  }
}
