package io.baton.agent.internal.identity;

import io.baton.agent.internal.witness.IncarnationRecord;
import io.baton.agent.internal.witness.IncarnationRecord.State;
import io.baton.agent.internal.witness.PredecessorCheck;
import io.baton.agent.internal.witness.WatchedProcess;
import io.baton.agent.internal.witness.WitnessSocket;
import io.baton.tls.PrivateDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A directory that lets a restarted process prove that its predecessors are dead, so that it does
 * not have to wait for their leases to expire (protocol rule 18). Thread-safe.
 *
 * <p>Each incarnation listens at a {@link WitnessSocket} there, and then writes an {@link
 * IncarnationRecord} to a file. Its successor examines both with a {@link PredecessorCheck}. A
 * record counts only under the file's current {@linkplain FileIdentity identity}, so nothing is
 * proved with a copy, after a reboot, or on a network file system.
 */
public final class StateDirectory implements AutoCloseable {
  private static final String FILE = "incarnations";

  /** The names of that file, of the socket's directory, and of the markers of {@code baton run}. */
  private static final Pattern OWN_ENTRIES = Pattern.compile(FILE + "|witness|supervisor-.*");

  /** The number of most recent predecessors to report. Any older ones never joined a group. */
  private static final int MAX_PREDECESSORS = 64;

  private final Path directory;
  private final LockedFile file;
  private final String identity;
  private final String incarnation = UUID.randomUUID().toString();
  private List<IncarnationRecord> dead = List.of();
  private @Nullable IncarnationRecord own;
  private @Nullable WitnessSocket socket;
  private @Nullable String problem;
  private boolean allowsProof;
  private boolean closed;

  private StateDirectory(Path directory, LockedFile file) throws IOException {
    this.directory = directory;
    this.file = file;
    this.identity = FileIdentity.of(directory.resolve(FILE));
  }

  /**
   * Creates the directory if necessary, makes it private, and records a new incarnation in it.
   *
   * @param detectDeadPredecessors if false, neither this process nor a later one reports the
   *     earlier incarnations as dead. This incarnation can then be proven dead only with a marker
   * @param marker see {@link io.baton.agent.AgentBuilder#crashWitnessMarker}; empty for none
   * @throws IllegalStateException if another process or agent uses the directory
   */
  public static StateDirectory open(Path path, boolean detectDeadPredecessors, String marker) {
    try {
      Path directory = PrivateDirectory.create(path).toRealPath();
      PrivateDirectory.restrictUnlessShared(directory, OWN_ENTRIES.asMatchPredicate());
      LockedFile file = LockedFile.open(directory, FILE);
      try {
        StateDirectory opened = new StateDirectory(directory, file);
        if (!opened.identity.isEmpty()) {
          opened.checkPredecessors(detectDeadPredecessors);
          opened.recordStart(detectDeadPredecessors || !marker.isEmpty(), marker);
        }
        return opened;
      } catch (IOException | RuntimeException e) {
        file.close();
        throw e;
      }
    } catch (IOException e) {
      throw SettingFailures.ioError(
          "stateDirectory",
          "cannot use %s (%s); choose a local directory that this process may write to, or leave the setting out"
              .formatted(path, describe(e)),
          e);
    }
  }

  /** Describes an I/O error. The message of some exceptions is only the path. */
  private static String describe(IOException e) {
    if (e instanceof AccessDeniedException) {
      return "permission denied: " + e.getMessage();
    }
    return e instanceof FileAlreadyExistsException
        ? "not a directory: " + e.getMessage()
        : String.valueOf(e.getMessage());
  }

  private synchronized void checkPredecessors(boolean detectDead) throws IOException {
    List<IncarnationRecord> earlier = IncarnationRecord.parse(file.read(), identity);
    PredecessorCheck check = PredecessorCheck.of(directory);
    if (check.isSocketOpen() || earlier.stream().anyMatch(check::isRunning)) {
      throw LockedFile.inUse(directory, "another process");
    }
    if (detectDead) {
      dead =
          earlier.stream()
              .skip(Math.max(0, earlier.size() - MAX_PREDECESSORS))
              .filter(check::isProvenDead)
              .map(record -> record.with(State.DEAD))
              .toList();
    }
  }

  private synchronized void recordStart(boolean provable, String marker) throws IOException {
    allowsProof = provable;
    try {
      WatchedProcess process = WatchedProcess.current();
      own = new IncarnationRecord(incarnation, State.STARTED, process, "", marker);
      if (provable) {
        socket = WitnessSocket.open(directory);
        own = new IncarnationRecord(incarnation, State.STARTED, process, socket.inode(), marker);
      }
    } catch (IOException | UnsupportedOperationException e) {
      problem =
          "stateDirectory: cannot listen at a Unix socket in %s (%s); neither a restart nor baton witness can prove a crash, so the TTL applies"
              .formatted(directory, e);
    }
    try {
      save();
    } catch (IOException e) {
      if (socket != null) {
        socket.close();
      }
      throw e;
    }
  }

  private void save() throws IOException {
    StringBuilder content = new StringBuilder();
    dead.forEach(record -> content.append(record.encode(identity)));
    if (own != null) {
      content.append(own.encode(identity));
    }
    file.write(content.toString());
  }

  /**
   * Returns the identity of the locked file, or an empty string if the directory cannot prove
   * anything.
   */
  public String identity() {
    return identity;
  }

  /** Returns the incarnation id of this process. */
  public String incarnation() {
    return incarnation;
  }

  /** Returns the dead incarnations that used this same directory. */
  public synchronized List<String> predecessors() {
    return dead.stream().map(IncarnationRecord::incarnation).toList();
  }

  /** Returns the socket for witnesses, or null if a crash of this process cannot be proved. */
  public synchronized @Nullable WitnessSocket socket() {
    return socket;
  }

  /** Returns a warning if the socket could not be created. */
  public synchronized Optional<String> problem() {
    return Optional.ofNullable(problem);
  }

  /**
   * Removes the predecessors from the file. Called once the joins that reported them have been
   * acknowledged. Blocks for a disk write.
   */
  public synchronized void forgetPredecessors() {
    if (dead.isEmpty() || closed) {
      return;
    }
    dead = List.of();
    try {
      save();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to state directory " + directory, e);
    }
  }

  /** Records that all work of this incarnation has stopped, and frees the directory. */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    WitnessSocket listening = socket;
    try (file;
        listening) {
      if (own != null) {
        own = allowsProof ? own.with(State.CLOSED) : null;
        save();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close state directory " + directory, e);
    }
  }
}
