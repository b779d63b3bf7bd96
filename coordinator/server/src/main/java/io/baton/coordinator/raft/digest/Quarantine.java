package io.baton.coordinator.raft.digest;

import io.baton.coordinator.disk.DurableFiles;
import io.baton.coordinator.disk.UnusableDirectoryException;
import io.baton.coordinator.service.port.FaultHandler;
import io.baton.coordinator.service.port.StateVerdict;
import io.baton.coordinator.task.DaemonThreads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Takes a coordinator that a majority contradicts out of service. A file in the data directory
 * prevents a restart, which would load the wrong state from a snapshot, and could pass it on to a
 * follower.
 */
public final class Quarantine {
  private static final String FILE = "baton.diverged";
  private static final String FORKED_FILE = "baton.forked";
  private static final long WRITE_TIMEOUT_SECONDS = 10;

  private final Path directory;
  private final String coordinator;

  private Quarantine(Path directory, String coordinator) {
    this.directory = directory;
    this.coordinator = coordinator;
  }

  /**
   * Checks the data directory at startup, before any port is opened.
   *
   * @throws UnusableDirectoryException if the directory has been quarantined
   */
  public static Quarantine check(Path directory, String coordinator)
      throws UnusableDirectoryException {
    Quarantine quarantine = new Quarantine(directory, coordinator);
    if (appliesTo(directory)) {
      throw new UnusableDirectoryException(
          quarantine.message(hasLostChanges(directory), "(see " + FILE + ")"));
    }
    return quarantine;
  }

  /** Returns whether a majority has contradicted the state in a data directory. */
  public static boolean appliesTo(Path directory) {
    return Files.exists(directory.resolve(FILE));
  }

  /** Returns whether a data directory has committed changes that a majority has lost. */
  public static boolean hasLostChanges(Path directory) {
    return Files.exists(directory.resolve(FORKED_FILE));
  }

  /**
   * Marks the directory, and stops the process. A stalled or failed disk does not keep it in
   * service.
   *
   * @param stopServing closes the ports for clients and snapshots, and hands over the leadership
   */
  public void enter(StateVerdict verdict, Runnable stopServing, FaultHandler faults) {
    boolean forked = verdict.kind() == StateVerdict.Kind.FORKED;
    String message = message(forked, "at log index " + verdict.index());
    FutureTask<Path> marking = new FutureTask<>(() -> mark(forked, message + "\n"));
    try {
      DaemonThreads.named("raft-quarantine").newThread(marking).start();
      stopServing.run();
      marking.get(WRITE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException
        | ExecutionException
        | TimeoutException
        | RuntimeException
        | Error e) {
      throw faults.fatal(
          message + " Do not restart it before that, because " + FILE + " may be missing", e);
    }
    throw faults.fatal(message, null);
  }

  private Path mark(boolean forked, String text) throws IOException {
    if (forked) {
      DurableFiles.write(directory.resolve(FORKED_FILE), new byte[0]);
    }
    Path file = directory.resolve(FILE);
    DurableFiles.write(file, text.getBytes(StandardCharsets.UTF_8));
    return file;
  }

  private String message(boolean forked, String evidence) {
    if (forked) {
      return ("coordinator %s has committed changes that a majority of the coordinators has lost %s,"
              + " so their data was rolled back. Keep %s, which may be the only complete copy. Stop"
              + " all coordinators, and run 'baton recover' on this machine.")
          .formatted(coordinator, evidence, directory);
    }
    return ("the state of coordinator %1$s differs from that of a majority of the coordinators %2$s."
            + " Move the contents of %3$s elsewhere, start the server again, and run"
            + " 'baton coordinator rejoin %1$s'.")
        .formatted(coordinator, evidence, directory);
  }
}
