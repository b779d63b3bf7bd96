package io.baton.coordinator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.launch.RecoveryTool;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateFixture;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.spec.FeatureLevel;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the recovery tool checks and stores the options of a restore. */
final class RestoreOptionsTest {
  private static final ClusterCommand BOOTSTRAP =
      new ClusterCommand.Found("c", 60_000, 5_000, List.of());

  @TempDir Path directory;
  private final StringWriter output = new StringWriter();
  private final List<Socket> reservedPorts = new ArrayList<>();

  @AfterEach
  void releasePorts() throws IOException {
    for (Socket socket : reservedPorts) {
      socket.close();
    }
  }

  @Test
  void aLoneSurvivorIsTheOnlyFounderAndRemembersWhoVouched() throws IOException {
    assertThat(restore(state(FeatureLevel.LATEST, BOOTSTRAP))).as("%s", output).isZero();

    try (DataDirectory data = DataDirectory.open(directory.resolve("data"), "prod", "b1")) {
      assertThat(data.marker().founders()).containsOnlyKeys("b1");
      assertThat(data.restoreVouchedBy()).isEqualTo("ann@b1");
    }
    assertThat(output.toString())
        .contains("coordinator add a1 --api", "coordinator add a2 --api")
        .doesNotContain("add b1");
  }

  @Test
  void anOperatorCanVouchForTheBackupOfAnyLevel() throws IOException {
    assertThat(restore(state(FeatureLevel.SECOND, BOOTSTRAP))).as("%s", output).isZero();

    try (DataDirectory data = DataDirectory.open(directory.resolve("data"), "prod", "b1")) {
      assertThat(data.restoreVouchedBy()).isEqualTo("ann@b1");
    }
  }

  @Test
  void vouchingIsRefusedDuringTheWaitOfAnEarlierRestore() throws IOException {
    assertRefused(
        state(FeatureLevel.LATEST, TestCommands.restore("c", 1_000, List.of())),
        "after an earlier restore");
  }

  private void assertRefused(ClusterState state, String reason) throws IOException {
    assertThat(restore(state)).isEqualTo(5);
    assertThat(output.toString()).contains(reason);
    assertThat(directory.resolve("data")).doesNotExist();
  }

  private static ClusterState state(int level, ClusterCommand first) {
    StateFixture cluster = new StateFixture(level);
    cluster.accept(first);
    return cluster.state();
  }

  private int restore(ClusterState state) throws IOException {
    Path backup = directory.resolve("prod.backup");
    try (OutputStream file = Files.newOutputStream(backup)) {
      BackupFile.write(file, "prod", 0, BackupFile.entities(state), from -> List.of());
    }
    StringBuilder yaml =
        new StringBuilder("cluster: prod\nnode: {id: b1, data-dir: data}\ncoordinators:\n");
    for (String id : List.of("a1", "a2", "b1")) {
      yaml.append(
          "  - {id: %s, api: '%s', http: '%s', raft: '%s'}\n"
              .formatted(id, deadAddress(), deadAddress(), deadAddress()));
    }
    Path config = Files.writeString(directory.resolve("baton.yaml"), yaml);
    PrintWriter out = new PrintWriter(output);
    return new RecoveryTool()
        .run(
            out,
            out,
            "restore",
            backup.toString(),
            "--config=" + config,
            "--alone",
            "--vouched-by=ann@b1");
  }

  /** Returns an address that refuses connections until the test ends. */
  private String deadAddress() throws IOException {
    Socket socket = new Socket();
    reservedPorts.add(socket);
    socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    return "127.0.0.1:" + socket.getLocalPort();
  }
}
