package io.baton.coordinator.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.LoggerContext;
import io.baton.coordinator.config.ConfigLoader;
import io.baton.coordinator.config.ServerConfig;
import io.baton.coordinator.config.TestSources;
import io.baton.coordinator.launch.BuildVersion;
import io.baton.coordinator.launch.RecoveryTool;
import io.baton.coordinator.launch.ServerMode;
import io.baton.coordinator.logs.LogSetup;
import io.baton.coordinator.state.StateFixture;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.wiring.CoordinatorServer;
import io.baton.coordinator.wiring.RaftWiring;
import io.baton.testing.FreePorts;
import io.baton.testing.Tier;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a restore makes no second cluster beside a real coordinator of the first. The tool
 * contacts the addresses in the backup and in the configuration, which are all this test's own.
 */
@Tag(Tier.SLOW)
final class RestoreBesideRunningClusterTest {
  private static final int REFUSED = 5;

  @TempDir Path directory;
  private final StringWriter output = new StringWriter();

  @Test
  void aRestoreIsRefusedUntilTheOldCoordinatorHasStopped() throws Exception {
    ServerConfig old = configure("old");
    configure("new");
    List<CoordinatorInfo> coordinators = RaftWiring.coordinators(old);
    writeBackup(coordinators);
    assertThat(run("restore", "old")).as("%s", output).isZero();
    String refusal = "this cluster is still running at " + coordinators.getFirst().apiAddress();

    CoordinatorServer server = start(old);
    try {
      await().atMost(Duration.ofMinutes(1)).until(() -> run("plan-restore", "new") == REFUSED);

      assertThat(run("restore", "new")).isEqualTo(REFUSED);
      assertThat(output.toString()).contains(refusal);
      assertThat(directory.resolve("new")).doesNotExist();
    } finally {
      server.stop();
    }

    assertThat(run("restore", "new")).as("%s", output).isZero();
  }

  private ServerConfig configure(String id) throws Exception {
    int port = FreePorts.consecutive(3);
    String yaml =
        """
        cluster: prod
        node: {id: %s, data-dir: '%s'}
        coordinators:
          - {id: %1$s, api: '127.0.0.1:%d', http: '127.0.0.1:%d', raft: '127.0.0.1:%d'}
        """
            .formatted(id, directory.resolve(id), port, port + 1, port + 2);
    Files.writeString(directory.resolve(id + ".yaml"), yaml);
    return ConfigLoader.load(TestSources.of(yaml, Map.of(), Map.of(), id)).config();
  }

  private void writeBackup(List<CoordinatorInfo> coordinators) throws IOException {
    StateFixture cluster = new StateFixture(FeatureLevel.LATEST);
    cluster.accept(new ClusterCommand.Found("c", 60_000, 5_000, coordinators));
    try (OutputStream file = Files.newOutputStream(directory.resolve("prod.backup"))) {
      BackupFile.write(file, "prod", 0, BackupFile.entities(cluster.state()), from -> List.of());
    }
  }

  private static CoordinatorServer start(ServerConfig config) throws Exception {
    CoordinatorServer server =
        new CoordinatorServer(
            config,
            RaftWiring.of(config),
            ServerMode.CONFIGURED,
            BuildVersion.current(),
            IllegalStateException::new,
            LogSetup.apply(new LoggerContext(), config.log()));
    server.start();
    return server;
  }

  private int run(String action, String id) {
    output.getBuffer().setLength(0);
    PrintWriter out = new PrintWriter(output);
    return new RecoveryTool()
        .run(
            out,
            out,
            action,
            directory.resolve("prod.backup").toString(),
            "--config=" + directory.resolve(id + ".yaml"));
  }
}
