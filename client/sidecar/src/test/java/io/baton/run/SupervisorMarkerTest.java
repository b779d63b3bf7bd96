package io.baton.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class SupervisorMarkerTest {
  @TempDir Path directory;

  @Test
  void aSupervisorDeletesOnlyTheMarkersOfItsPredecessors() throws IOException {
    SupervisorMarker first = new SupervisorMarker(directory, false);
    SupervisorMarker second = new SupervisorMarker(directory, false);

    second.deleteEarlier();

    assertThat(Path.of(first.pathForGuard())).doesNotExist();
    assertThat(Path.of(second.pathForGuard())).isEmptyFile();
  }

  /**
   * Runs an agent as a supervisor would, and returns whether a crash witness could connect to it.
   */
  private boolean acceptsWitnesses(SupervisorMarker marker) throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      AgentBuilder builder =
          Agent.builder()
              .endpoints("127.0.0.1:" + silent.getLocalPort())
              .group("g")
              .member("m")
              .closeTimeout(Duration.ofMillis(1));
      marker.configure(builder);
      Agent agent = builder.start();
      try (agent) {
        return Files.exists(directory.resolve("witness"));
      }
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aMemberWithAFloatingAddressGivesNoProofOfDeath() throws IOException {
    SupervisorMarker floating = new SupervisorMarker(directory, true);
    assertThat(acceptsWitnesses(floating)).isFalse();
    assertThat(floating.pathForGuard()).isEmpty();

    // Its successor can be watched.
    SupervisorMarker successor = new SupervisorMarker(directory, false);
    assertThat(acceptsWitnesses(successor)).isTrue();
  }
}
