package io.baton.agent.internal.witness;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Watches the successive members that use one state directory, through their {@link WitnessSocket}.
 *
 * <p>A member counts as dead if its connection has ended without a withdrawal, and its listening
 * socket then refuses connections. The kernel closes both when the last thread of the process
 * exits. Unlike a file lock, neither is affected by anything that the application does with the
 * directory's files. The witness holds no lock and writes nothing, so it cannot block a restart.
 */
final class DirectoryWitness implements Runnable {
  private static final long POLL_MILLIS = 200;

  /** An exiting process may close its listening socket a moment after the connection. */
  private static final int QUICK_ATTEMPTS = 100;

  private final String directory;
  private final PrintStream log;
  private @Nullable WatchedMember disconnected;
  private int attempts;
  private String lastProblem = "";

  DirectoryWitness(String directory, PrintStream log) {
    this.directory = directory;
    this.log = log;
  }

  /** Runs until the thread is interrupted. */
  @Override
  public void run() {
    do {
      WatchedMember dead = watchOnce();
      if (dead != null) {
        WitnessMain.startThread(dead);
      }
    } while (WitnessMain.pause(disconnected == null ? POLL_MILLIS : attempts));
  }

  /**
   * Connects once, and blocks while a member is connected. Returns the previous member if both of
   * its sockets are closed.
   */
  @Nullable WatchedMember watchOnce() {
    Path socket = Path.of(directory, WitnessSocket.DIRECTORY, WitnessSocket.NAME);
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      InputStream in = Channels.newInputStream(channel);
      String first = Registration.readFrame(in);
      if (first == null) {
        throw new IOException("the member closed the connection; it may have too many witnesses");
      }
      forgetDisconnected();
      disconnected = WatchedMember.follow(first, in, directory, log);
      attempts = 0;
      lastProblem = "";
    } catch (IOException e) {
      WatchedMember previous = disconnected;
      if (previous == null) {
        logProblem("waiting for a member at " + socket + ": " + e.getMessage() + advice());
      } else if (DeathProof.showsClosedSocket(e)) {
        disconnected = null;
        return previous;
      } else if (++attempts == QUICK_ATTEMPTS) {
        forgetDisconnected();
      }
    }
    return null;
  }

  private String advice() {
    File sockets = new File(directory, WitnessSocket.DIRECTORY);
    File state = new File(directory);
    if (!state.exists()) {
      return "; the state directory does not exist yet, or this user cannot see it";
    }
    return !state.canExecute() || (sockets.exists() && !sockets.canExecute())
        ? "; run the witness as the member's user or as root"
        : "";
  }

  private void forgetDisconnected() {
    if (disconnected != null) {
      log.println(
          "not reporting the last member in "
              + directory
              + ", because its socket was removed or is in use");
      disconnected.discard();
      disconnected = null;
    }
  }

  private void logProblem(String problem) {
    if (!problem.equals(lastProblem)) {
      lastProblem = problem;
      log.println(problem);
    }
  }
}
