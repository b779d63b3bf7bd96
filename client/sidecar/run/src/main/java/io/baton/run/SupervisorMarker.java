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
 * A file in the state directory that exists for as long as a supervisor's command may be running.
 *
 * <p>The agent's lock in that directory only proves that the previous supervisor is dead, and its
 * command may have outlived it. The guard deletes this marker once all processes are gone. While an
 * earlier marker exists, the agent must not present a proof of death. A successor deletes markers
 * too, so the guard first writes to the marker, which is what a crash witness waits for.
 *
 * <p>A floating address outlives all processes, so a supervisor with one leaves its marker behind.
 */
final class SupervisorMarker {
  private static final String PREFIX = "supervisor-";

  private final Path directory;
  private final Path file;
  private final boolean floatingAddress;
  private final List<Path> earlier = new ArrayList<>();

  /** Creates this supervisor's marker, and then looks for others. */
  SupervisorMarker(Path stateDirectory, boolean floatingAddress) throws IOException {
    this.floatingAddress = floatingAddress;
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
    agent
        .stateDirectory(directory)
        .detectDeadPredecessors(!floatingAddress && haveEarlierCommandsExited());
    if (!floatingAddress) {
      agent.crashWitnessMarker(file.getFileName().toString());
    }
  }

  /**
   * Returns the file that the guard clears once all processes are gone, or an empty string if that
   * proves nothing.
   */
  String pathForGuard() {
    return floatingAddress ? "" : file.toString();
  }

  Path file() {
    return file;
  }

  /** Returns whether every process of every earlier supervisor is known to be gone. */
  boolean haveEarlierCommandsExited() {
    return earlier.isEmpty();
  }

  /**
   * Deletes the markers of earlier supervisors. Call this only after the agent has started, because
   * the agent must first discard the proofs of death that those markers invalidate.
   */
  void deleteEarlier() throws IOException {
    for (Path marker : earlier) {
      Files.deleteIfExists(marker);
    }
  }
}
