package io.baton.run.os;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the process that serves a TCP port, by opening a connection that sends nothing. */
public final class ConnectionOwner {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final long POLL_MILLIS = 50;

  // Columns of /proc/net/tcp.
  private static final int LOCAL_ADDRESS = 1;
  private static final int REMOTE_ADDRESS = 2;
  private static final int INODE = 9;

  private ConnectionOwner() {}

  /** Returns the candidate that takes a new connection, or empty if none does within a second. */
  public static Optional<WorkerProcess> find(
      InetSocketAddress server, List<WorkerProcess> candidates) throws InterruptedException {
    try (Socket client = new Socket()) {
      client.connect(server, (int) TIMEOUT.toMillis());
      for (long end = System.nanoTime() + TIMEOUT.toNanos(); System.nanoTime() - end < 0; ) {
        Thread.sleep(POLL_MILLIS);
        Optional<WorkerProcess> owner =
            serverEnd(client)
                .flatMap(link -> candidates.stream().filter(p -> hasOpen(p, link)).findFirst());
        if (owner.isPresent()) {
          return owner;
        }
      }
      return Optional.empty();
    } catch (IOException notListening) {
      return Optional.empty();
    }
  }

  /** Returns the target of the link in {@code /proc/PID/fd} for the server's end. */
  private static Optional<String> serverEnd(Socket client) throws IOException {
    String local = ":%04X".formatted(client.getPort());
    String remote = ":%04X".formatted(client.getLocalPort());
    for (Path table : List.of(Path.of("/proc/self/net/tcp"), Path.of("/proc/self/net/tcp6"))) {
      try (Stream<String> rows = Files.exists(table) ? Files.lines(table) : Stream.empty()) {
        Optional<String> link =
            rows.filter(row -> row.contains(remote))
                .map(row -> row.strip().split(" +", -1))
                .filter(row -> row[LOCAL_ADDRESS].endsWith(local))
                .filter(row -> row[REMOTE_ADDRESS].endsWith(remote) && !row[INODE].equals("0"))
                .map(row -> "socket:[" + row[INODE] + "]")
                .findFirst();
        if (link.isPresent()) {
          return link;
        }
      }
    }
    return Optional.empty();
  }

  private static boolean hasOpen(WorkerProcess process, String link) {
    try (DirectoryStream<Path> descriptors =
        Files.newDirectoryStream(Path.of("/proc/" + process.pid() + "/fd"))) {
      for (Path descriptor : descriptors) {
        if (Files.readSymbolicLink(descriptor).toString().equals(link)) {
          return true;
        }
      }
      return false;
    } catch (IOException | DirectoryIteratorException closedOrHidden) {
      return false;
    }
  }
}
