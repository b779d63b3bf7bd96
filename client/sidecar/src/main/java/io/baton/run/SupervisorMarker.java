package io.baton.run;

import io.baton.agent.AgentBuilder;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * A file in the state directory that is empty for as long as a supervisor's command may be running.
 *
 * <p>A command can outlive its supervisor. The guard writes to this marker once all processes are
 * gone, which completes the proof of death for a crash witness and for the next supervisor.
 *
 * <p>A floating address or a systemd unit can outlive all of these processes, so a supervisor with
 * one allows no such proof.
 */
final class SupervisorMarker {
  private static final String PREFIX = "supervisor-";

  private final Path directory;
  private final Path file;
  private final boolean outlived;
  private final List<Path> earlier = new ArrayList<>();

  /** Creates this supervisor's marker, and then looks for others. */
  SupervisorMarker(Path stateDirectory, boolean outlived) throws IOException {
    this.outlived = outlived;
    directory = stateDirectory.toAbsolutePath();
    file = directory.resolve(PREFIX + UUID.randomUUID());
    try {
      Files.createDirectories(directory);
      Files.createFile(file);
    } catch (IOException e) {
      throw new IOException("--state-directory: cannot write to " + directory + ": " + e, e);
    }
    try (DirectoryStream<Path> markers = Files.newDirectoryStream(directory, PREFIX + "*")) {
      markers.forEach(earlier::add);
    }
    earlier.remove(file);
  }

  /** Sets the agent's state directory, and allows only the proofs of death that are safe. */
  void configure(AgentBuilder agent) {
    agent.stateDirectory(directory).detectDeadPredecessors(!outlived);
    if (!outlived) {
      agent.crashWitnessMarker(file.getFileName().toString());
    }
  }

  /**
   * Returns the file that the guard writes to once all processes are gone, or an empty string if
   * that proves nothing.
   */
  String pathForGuard() {
    return outlived ? "" : file.toString();
  }

  /** Deletes the marker of a supervisor that has failed to start. */
  void delete() throws IOException {
    Files.deleteIfExists(file);
  }

  /**
   * Deletes the markers of earlier supervisors. Call this only after the agent has started, because
   * the agent must first read them.
   */
  void deleteEarlier() throws IOException {
    for (Path marker : earlier) {
      Files.deleteIfExists(marker);
    }
  }
}
