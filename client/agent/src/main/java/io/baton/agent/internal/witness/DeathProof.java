package io.baton.agent.internal.witness;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * The proof that a member's work has ended, for both a crash witness and a restarted member. It has
 * three parts:
 *
 * <ol>
 *   <li>The kernel has closed the member's listening socket, or the pipe to its own witness or
 *       guard.
 *   <li>If the member was in the caller's PID namespace, {@code /proc} shows that it has exited.
 *   <li>If the member has a marker, something has written to it.
 * </ol>
 *
 * <p>A missing file is never evidence. Neither is a free POSIX lock, which a process loses whenever
 * it closes any descriptor of the file.
 *
 * <p>The member's own witness waits until no thread with the member's PID and start time is left.
 * {@code baton witness} requires that its connection has ended although the agent was not closed,
 * and that the socket refuses connections.
 */
final class DeathProof implements Evidence, AutoCloseable {
  private final WatchedProcess process;
  private final boolean sameNamespace;

  /** Held open, because a successor may delete the file. */
  private final @Nullable RandomAccessFile marker;

  /**
   * Prepares the proof.
   *
   * @param marker the name of a file in the state directory, or empty if there is none
   * @throws IOException if the proof can never be complete
   */
  DeathProof(WatchedProcess process, String directory, String marker) throws IOException {
    WatchedProcess self = WatchedProcess.current();
    if (!self.bootId().equals(process.bootId())) {
      throw new IOException("the member runs on another kernel, so its death cannot be proved");
    }
    this.process = process;
    this.sameNamespace = self.namespace().equals(process.namespace());
    this.marker = marker.isEmpty() ? null : new RandomAccessFile(new File(directory, marker), "r");
  }

  /** Returns whether a failure to connect to the member's socket is the first part of the proof. */
  static boolean showsClosedSocket(IOException failure) {
    return failure instanceof ConnectException;
  }

  /** Returns whether the other two parts are there. The caller must have seen the first. */
  @Override
  public boolean isComplete() throws IOException {
    return (!sameNamespace || process.hasExited()) && hasOutsideWorkEnded();
  }

  /** Returns whether the third part is there. */
  boolean hasOutsideWorkEnded() throws IOException {
    return marker == null || marker.length() > 0;
  }

  @Override
  public void close() throws IOException {
    if (marker != null) {
      marker.close();
    }
  }
}
