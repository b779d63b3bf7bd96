package io.baton.agent.internal.witness;

import java.io.IOException;
import java.net.BindException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/**
 * Applies the {@link DeathProof} to the earlier incarnations in a state directory, for a member
 * that is starting. An incarnation may be neither known to run nor proven dead.
 */
public final class PredecessorCheck {
  private enum SocketState {
    OPEN,
    CLOSED,
    UNKNOWN
  }

  private final Path directory;
  private final SocketState socket;
  private final String inode;

  private PredecessorCheck(Path directory, SocketState socket, String inode) {
    this.directory = directory;
    this.socket = socket;
    this.inode = inode;
  }

  /** Tries once to connect to the directory's socket. Does not block if its owner is frozen. */
  public static PredecessorCheck of(Path directory) {
    try (SocketPath socket = SocketPath.in(directory)) {
      String inode = SocketPath.inodeOf(socket.path());
      SocketState state = inode.isEmpty() ? SocketState.UNKNOWN : connect(socket.path());
      boolean sameFile = inode.equals(SocketPath.inodeOf(socket.path()));
      return new PredecessorCheck(directory, sameFile ? state : SocketState.UNKNOWN, inode);
    } catch (IOException | UnsupportedOperationException inaccessible) {
      return new PredecessorCheck(directory, SocketState.UNKNOWN, "");
    }
  }

  private static SocketState connect(Path path) throws IOException {
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      channel.configureBlocking(false);
      try {
        channel.connect(UnixDomainSocketAddress.of(path));
        return SocketState.OPEN;
      } catch (BindException permissionDenied) {
        return SocketState.UNKNOWN;
      } catch (IOException e) {
        // The other failure is a full backlog, which only an open socket has.
        return DeathProof.showsClosedSocket(e) ? SocketState.CLOSED : SocketState.OPEN;
      }
    }
  }

  /** Returns whether any process has the directory's socket open. */
  public boolean isSocketOpen() {
    return socket == SocketState.OPEN;
  }

  /** Returns whether the incarnation is known to run in another process. */
  public boolean isRunning(IncarnationRecord earlier) {
    return earlier.state() == IncarnationRecord.State.STARTED
        && !hasClosedSocket(earlier)
        && earlier.process().isAnotherRunningProcess();
  }

  /** Returns whether all work of the incarnation has ended. The result is false if in doubt. */
  public boolean isProvenDead(IncarnationRecord earlier) {
    if (earlier.state() == IncarnationRecord.State.DEAD) {
      return true;
    }
    try (var proof = new DeathProof(earlier.process(), directory.toString(), earlier.marker())) {
      return earlier.state() == IncarnationRecord.State.CLOSED
          ? proof.hasOutsideWorkEnded()
          : hasClosedSocket(earlier) && proof.isComplete();
    } catch (IOException noProof) {
      return false;
    }
  }

  /** Compares the inode, because a copy of a socket file refuses connections too. */
  private boolean hasClosedSocket(IncarnationRecord earlier) {
    return socket == SocketState.CLOSED && inode.equals(earlier.socketInode());
  }
}
