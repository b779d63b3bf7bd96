package io.baton.jepsen.cluster;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A TCP server that stands in for a database with a fence. Each slot rejects writes whose epoch is
 * older than the newest one that it has seen. The register also checks that each epoch is used by
 * only one process.
 *
 * <p>A request is a line {@code SLOT EPOCH WRITER NANOS}, and the response is {@code accepted} or
 * {@code refused}. A writer is one process, identified by its host and process id.
 */
public final class FencedRegister implements AutoCloseable {
  /** A write that was accepted. */
  public record Write(long nanos, long epoch, String writer) {}

  /**
   * A write attempt, whether accepted or not.
   *
   * @param arrivedNanos the arrival time on this process's clock
   * @param slot the slot of the group that owns this register
   * @param validAtNanos when the writer found its lease valid, on the writer's clock, or 0 if it
   *     did not check
   */
  public record Attempt(
      long arrivedNanos, String writer, int slot, long epoch, long validAtNanos, boolean accepted) {
    /** Returns the host part of the writer's name. */
    public String host() {
      return writer.substring(0, writer.indexOf(PID_SEPARATOR));
    }
  }

  /** The newest epoch that a slot has seen, and its writer. */
  private record Newest(long epoch, String writer) {
    static final Newest NONE = new Newest(0, "");
  }

  private static final char PID_SEPARATOR = '#';

  private final ServerSocket server;
  private final Consumer<Attempt> listener;
  private final List<Write> writes = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private final Map<Integer, Newest> newest = new HashMap<>();

  private FencedRegister(ServerSocket server, Consumer<Attempt> listener) {
    this.server = server;
    this.listener = listener;
  }

  /** Returns the writer name of a process. */
  static String writer(String host, long pid) {
    return host + PID_SEPARATOR + pid;
  }

  /** Listens on a free port of the loopback interface. */
  public static FencedRegister open() {
    return open("127.0.0.1", attempt -> {});
  }

  /**
   * Listens on a free port of the given address.
   *
   * @param listener called for every write attempt, in order; must not block
   */
  public static FencedRegister open(String host, Consumer<Attempt> listener) {
    try {
      FencedRegister register =
          new FencedRegister(new ServerSocket(0, 50, InetAddress.getByName(host)), listener);
      startDaemon("register", register::accept);
      return register;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the listening address as host:port. */
  public String address() {
    return server.getInetAddress().getHostAddress() + ":" + server.getLocalPort();
  }

  /** Returns all accepted writes so far, in order. */
  public synchronized List<Write> writes() {
    return List.copyOf(writes);
  }

  /** Describes each case in which two processes wrote under the same epoch. */
  public synchronized List<String> violations() {
    return List.copyOf(violations);
  }

  private synchronized boolean write(String line) {
    String[] fields = line.split(" ", 4);
    int slot = Integer.parseInt(fields[0]);
    long epoch = Long.parseLong(fields[1]);
    String writer = fields[2];
    boolean accepted = fence(slot, epoch, writer);
    listener.accept(
        new Attempt(System.nanoTime(), writer, slot, epoch, Long.parseLong(fields[3]), accepted));
    return accepted;
  }

  private boolean fence(int slot, long epoch, String writer) {
    Newest before = newest.getOrDefault(slot, Newest.NONE);
    if (epoch < before.epoch) {
      return false;
    }
    if (epoch == before.epoch && !writer.equals(before.writer)) {
      violations.add("epoch " + epoch + " was used by " + before.writer + " and " + writer);
    }
    newest.put(slot, new Newest(epoch, writer));
    writes.add(new Write(System.nanoTime(), epoch, writer));
    return true;
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket socket = server.accept();
        socket.setTcpNoDelay(true);
        startDaemon("register-client", () -> serve(socket));
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void serve(Socket socket) {
    try (socket;
        BufferedReader in =
            new BufferedReader(
                new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        PrintWriter out = new PrintWriter(socket.getOutputStream(), true, StandardCharsets.UTF_8)) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        out.println(write(line) ? "accepted" : "refused");
      }
    } catch (IOException clientGone) {
      // A killed client does not close its connection gracefully.
    }
  }

  private static void startDaemon(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
