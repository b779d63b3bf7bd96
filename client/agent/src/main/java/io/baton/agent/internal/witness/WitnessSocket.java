package io.baton.agent.internal.witness;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The Unix socket in the state directory at which a member registers with {@code baton witness}.
 * While it is open, it also shows a starting process that the member is alive. Only the member's
 * user and root can connect, and both could kill the member anyway.
 *
 * <p>A connection that ends without a withdrawal is evidence of this process's death. It is
 * therefore never closed unless the witness has received the withdrawal or has closed its own end.
 * The channels are non-blocking, because an interrupt closes a blocking channel. Thread-safe.
 */
public final class WitnessSocket implements AutoCloseable {
  static final String DIRECTORY = "witness";
  static final String NAME = "socket";

  /** What the limit on a socket's path leaves for the state directory. */
  static final int MAX_DIRECTORY_BYTES = 90;

  static final int MAX_WITNESSES = 8;

  private static final long RETRY_MILLIS = 1_000;

  /**
   * Connections on which the withdrawal could not be sent. They stay open for the life of the
   * process.
   */
  private static final Queue<SocketChannel> NEVER_CLOSED = new ConcurrentLinkedQueue<>();

  private final Path path;
  private final ServerSocketChannel listener;
  private final Selector selector;
  private final List<Connection> connections = new ArrayList<>();
  private final String inode;
  private @Nullable Registration registration;

  private WitnessSocket(Path path, ServerSocketChannel listener) throws IOException {
    this.path = path;
    this.listener = listener;
    inode = SocketPath.inodeOf(path);
    selector = Selector.open();
    listener.register(selector, SelectionKey.OP_ACCEPT);
  }

  /** Replaces the socket of an earlier process, which the caller has checked. */
  public static WitnessSocket open(Path stateDirectory) throws IOException {
    Path path = createPrivateDirectory(stateDirectory.resolve(DIRECTORY)).resolve(NAME);
    ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    try (SocketPath address = SocketPath.in(stateDirectory)) {
      listener.bind(UnixDomainSocketAddress.of(address.path())).configureBlocking(false);
      WitnessSocket socket = new WitnessSocket(path, listener);
      WitnessMain.startThread(socket::serve);
      return socket;
    } catch (IOException e) {
      listener.close();
      throw e;
    }
  }

  /** Returns the inode number of the socket's file. */
  public String inode() {
    return inode;
  }

  /** Recreates the directory, because an existing one may belong to another user. */
  private static Path createPrivateDirectory(Path directory) throws IOException {
    if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
      Files.deleteIfExists(directory.resolve(NAME));
      Files.delete(directory);
    }
    return Files.createDirectory(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  private void serve() {
    while (listener.isOpen()) {
      try {
        var _ = Thread.interrupted(); // an interrupted thread would never block in select
        selector.select(key -> {});
        accept();
      } catch (ClosedSelectorException closed) {
        return;
      } catch (IOException outOfDescriptors) {
        var _ = WitnessMain.pause(RETRY_MILLIS);
      }
    }
  }

  private synchronized void accept() throws IOException {
    SocketChannel channel = listener.isOpen() ? listener.accept() : null;
    if (channel == null) {
      return;
    }
    channel.configureBlocking(false);
    for (Connection connection : List.copyOf(connections)) {
      if (connection.isClosedByWitness()) {
        connections.remove(connection);
        connection.channel.close();
      }
    }
    if (connections.size() == MAX_WITNESSES) {
      channel.close();
      return;
    }
    Connection connection = new Connection(channel);
    connections.add(connection);
    if (registration != null) {
      connection.send(registration.encode());
    }
  }

  /** Sends the registration to all present and future witnesses. Never blocks. */
  synchronized void update(Registration next) {
    registration = next;
    connections.forEach(connection -> connection.send(next.encode()));
  }

  /** Withdraws the registration, and removes the socket. */
  @Override
  public synchronized void close() throws IOException {
    if (!listener.isOpen()) {
      return;
    }
    try (listener;
        selector) {
      for (Connection connection : connections) {
        if (registration != null) {
          connection.send(Registration.WITHDRAWN);
        }
        if (connection.intact || connection.isClosedByWitness()) {
          connection.channel.close();
        } else {
          NEVER_CLOSED.add(connection.channel);
        }
      }
      connections.clear();
      if (inode.equals(SocketPath.inodeOf(path))) {
        Files.deleteIfExists(path);
        Files.deleteIfExists(path.getParent());
      }
    }
  }

  private static final class Connection {
    final SocketChannel channel;

    /**
     * Whether all messages so far were sent completely. The buffer of a frozen witness can fill up.
     */
    boolean intact = true;

    Connection(SocketChannel channel) {
      this.channel = channel;
    }

    void send(String message) {
      try {
        byte[] frame = Registration.frame(message);
        intact = intact && channel.write(ByteBuffer.wrap(frame)) == frame.length;
      } catch (IOException e) {
        intact = false;
      }
    }

    boolean isClosedByWitness() {
      try {
        return channel.read(ByteBuffer.allocate(1)) < 0;
      } catch (IOException reset) {
        return true;
      }
    }
  }
}
