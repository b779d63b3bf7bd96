package io.baton.run.api.http;

import io.baton.run.os.Poller;
import io.baton.run.os.UnixSocket;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Serves all connections of a listening socket on one thread, which never waits for a client. The
 * connections take turns, and whatever they send costs at most that thread's share of the CPUs.
 */
public final class SocketServer implements AutoCloseable {
  private static final int READ_BYTES = 4_096;
  private static final int ACCEPTS_PER_TURN = 16;
  private static final int TIMEOUT_CHECK_MILLIS = 500;
  private static final long PAUSE_AFTER_FAILURE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The process behind a connection. Its methods run on the server's thread. */
  public interface Caller {
    /** Returns whether the process belongs to the command, whose connections are evicted last. */
    boolean isCommand();

    /** Handles a request, and must not block. The response may follow later. */
    void serve(Exchange exchange);
  }

  /**
   * The limits of a server.
   *
   * @param requestTimeout how long a request may take to arrive
   */
  public record Limits(int connections, Duration requestTimeout) {}

  private final UnixSocket listener;
  private final Limits limits;
  private final Function<UnixSocket.Peer, Caller> identify;
  private final Consumer<String> log;
  private final Poller poller = new Poller();
  private final Thread thread = new Thread(this::run, "baton-api");
  private final byte[] buffer = new byte[READ_BYTES];

  /** The open connections, oldest first. */
  private final List<Connection> connections = new ArrayList<>();

  private volatile boolean closed;
  private volatile boolean idle;
  private volatile long caughtUpNanos = System.nanoTime();
  private boolean backlog;

  /** Starts to serve. The caller closes the listener after this server. */
  public SocketServer(
      UnixSocket listener,
      Limits limits,
      Function<UnixSocket.Peer, Caller> identify,
      Consumer<String> log)
      throws IOException {
    this.listener = listener;
    this.limits = limits;
    this.identify = identify;
    this.log = log;
    thread.setDaemon(true);
    thread.start();
  }

  private void run() {
    while (!closed) {
      try {
        takeTurn();
      } catch (IOException | RuntimeException | OutOfMemoryError e) {
        log.accept("local API: cannot serve the socket: " + e);
        LockSupport.parkNanos(PAUSE_AFTER_FAILURE_NANOS);
      }
    }
    connections.forEach(Connection::close);
    poller.close();
  }

  private void takeTurn() throws IOException {
    connections.removeIf(Connection::isClosed);
    int count = connections.size();
    poller.reset(count + 1);
    connections.forEach(connection -> connection.addTo(poller));
    poller.add(listener.descriptor(), Poller.READABLE);
    idle = !backlog;
    poller.await(count == 0 && !backlog ? -1 : TIMEOUT_CHECK_MILLIS);
    long turnNanos = System.nanoTime();
    idle = false;
    for (int i = 0; i < count; i++) {
      advance(connections.get(i), poller.events(i));
    }
    backlog = poller.events(count) != 0;
    for (int i = 0; backlog && i < ACCEPTS_PER_TURN; i++) {
      backlog = accept();
    }
    if (!backlog) {
      caughtUpNanos = turnNanos;
    }
  }

  /** Returns the {@link System#nanoTime} up to which the server has heard every connection. */
  public long heardUntilNanos() {
    return idle ? System.nanoTime() : caughtUpNanos;
  }

  private void advance(Connection connection, int events) {
    try {
      connection.advance(events, buffer);
    } catch (RuntimeException e) {
      log.accept("local API: closing a connection after an unexpected error: " + e);
      connection.close();
    }
  }

  private boolean accept() throws IOException {
    Optional<UnixSocket> socket = listener.accept();
    if (socket.isEmpty()) {
      return false;
    }
    Connection connection;
    try {
      Caller caller = identify.apply(socket.get().peer());
      connection = new Connection(socket.get(), caller, limits.requestTimeout(), this::wake);
    } catch (IOException | RuntimeException e) {
      socket.get().close();
      throw e;
    }
    makeRoom();
    connections.add(connection);
    advance(connection, Poller.READABLE);
    return true;
  }

  /** Evicts a connection at the limit, so that heartbeats and releases always get through. */
  private void makeRoom() {
    connections.removeIf(Connection::isClosed);
    if (connections.size() >= limits.connections()) {
      connections.stream()
          .filter(connection -> connection.evictionCost().isPresent())
          .min(Comparator.comparing(connection -> connection.evictionCost().orElseThrow()))
          .ifPresent(Connection::evict);
    }
  }

  private void wake() {
    if (!Thread.currentThread().equals(thread)) {
      poller.wake();
    }
  }

  /** Closes all connections, and waits for the server's thread. */
  @Override
  public void close() {
    closed = true;
    poller.wake();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
