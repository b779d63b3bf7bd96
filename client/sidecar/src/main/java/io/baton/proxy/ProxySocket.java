package io.baton.proxy;

import static java.nio.channels.SelectionKey.OP_CONNECT;
import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;

import io.grpc.netty.shaded.io.netty.channel.IoEvent;
import io.grpc.netty.shaded.io.netty.channel.IoRegistration;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoEvent;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandle;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoOps;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * A non-blocking socket to a client or a member. Owned by its event loop, which runs all callbacks,
 * possibly before the method that causes them has returned.
 *
 * <p>This is no Netty channel, because setting up and closing a channel with its pipeline costs
 * several times as much as relaying a request.
 */
final class ProxySocket implements NioIoHandle {
  private static final int KEEPALIVE_IDLE_SECONDS = 30;
  private static final int KEEPALIVE_INTERVAL_SECONDS = 10;
  private static final int KEEPALIVE_PROBES = 3;
  private static final long ERROR_POLL_SECONDS = 2;

  /** Receives what arrives on a socket. */
  interface Reader {
    /** Receives data, which must be {@linkplain #retain retained} for any use after the call. */
    void onData(ByteBuffer data);

    /** Receives the end of the input, which is not clean after a reset or a timeout. */
    void onEnd(boolean clean);
  }

  private final ProxyLoop loop;
  private final SocketChannel channel;
  private final Queue<ByteBuffer> unsent = new ArrayDeque<>(1);
  private final List<Runnable> closeTasks = new ArrayList<>(2);
  private @Nullable IoRegistration registration;
  private @Nullable Reader reader;

  /** Receives the result of the connect or the write that is in progress. */
  private Consumer<@Nullable IOException> onResult = _ -> {};

  private int interest;
  private long writes;
  private boolean inputEnded;
  private boolean outputEnded;
  private boolean closed;

  private ProxySocket(ProxyLoop loop, SocketChannel channel) {
    this.loop = loop;
    this.channel = channel;
  }

  /** Takes over a channel, and closes it if that fails. The socket does not read yet. */
  static ProxySocket of(SocketChannel channel, ProxyLoop loop) throws IOException {
    ProxySocket socket = new ProxySocket(loop, channel);
    try {
      channel.configureBlocking(false);
      socket.registration = loop.events().register(socket).getNow();
    } finally {
      if (socket.registration == null) {
        socket.close();
      }
    }
    if (socket.closed) {
      throw new IOException("cannot register the socket with the event loop");
    }
    loop.add(socket);
    return socket;
  }

  /** Returns the remaining data in a buffer that no later read overwrites. */
  static ByteBuffer retain(ByteBuffer data) {
    return data.isDirect() ? ByteBuffer.allocate(data.remaining()).put(data).flip() : data;
  }

  ProxyLoop loop() {
    return loop;
  }

  /**
   * Connects, and passes null or the failure to the callback, unless the socket is closed first.
   */
  void connect(InetSocketAddress address, Consumer<@Nullable IOException> onConnected) {
    onResult = onConnected;
    try {
      var _ = channel.connect(address);
    } catch (IOException e) {
      onConnected.accept(e);
      return;
    }
    // A connection within the machine is established by now.
    process(OP_CONNECT);
  }

  private void finishConnect() {
    IOException failure = null;
    try {
      boolean connected = channel.finishConnect();
      setInterest(OP_CONNECT, !connected);
      if (!connected) {
        return;
      }
    } catch (IOException e) {
      failure = e;
    }
    onResult.accept(failure);
  }

  void setReader(Reader next) {
    reader = next;
  }

  /** Sets whether the socket passes what arrives to its reader. */
  void setReading(boolean reading) {
    setInterest(OP_READ, reading && !inputEnded);
  }

  /** Reads once, if the socket is reading, without waiting for the event loop's next pass. */
  void readNow() {
    process(OP_READ);
  }

  private void read(Reader to) {
    ByteBuffer buffer = loop.buffer();
    boolean clean = true;
    int count = -1;
    try {
      count = channel.read(buffer);
    } catch (IOException e) {
      clean = false;
    }
    if (count > 0) {
      to.onData(buffer.flip());
    } else if (count < 0) {
      inputEnded = true;
      setReading(false);
      to.onEnd(clean);
    }
  }

  /**
   * Writes the data behind any earlier data. The callback gets null once everything is written, or
   * else the failure. A failure leaves the socket open, because a response may be left to read.
   */
  void write(ByteBuffer data, Consumer<@Nullable IOException> onWritten) {
    onResult = onWritten;
    // Nagle's algorithm never delays the first write, which is often the only one.
    if (++writes == 2) {
      setOption(StandardSocketOptions.TCP_NODELAY, true);
    }
    if (isWriting()) {
      unsent.add(retain(data));
      return;
    }
    unsent.add(data);
    flush();
    if (isWriting()) {
      unsent.add(retain(unsent.remove()));
    }
  }

  private void flush() {
    IOException failure = null;
    try {
      for (ByteBuffer next = unsent.peek(); next != null; next = unsent.peek()) {
        channel.write(next);
        if (next.hasRemaining()) {
          setInterest(OP_WRITE, true);
          return;
        }
        unsent.remove();
      }
    } catch (IOException e) {
      failure = e;
      outputEnded = true;
      unsent.clear();
    }
    setInterest(OP_WRITE, false);
    onResult.accept(failure);
  }

  boolean isWriting() {
    return !unsent.isEmpty();
  }

  /** Sends a clean end of stream. */
  void endOutput() {
    outputEnded = true;
    resetOnClose(false);
    try {
      channel.shutdownOutput();
    } catch (IOException ignored) {
      // The connection is broken, which the next read reports.
    }
  }

  boolean hasInputEnded() {
    return inputEnded;
  }

  boolean hasOutputEnded() {
    return outputEnded;
  }

  /** Sets whether closing the socket sends a reset instead of a clean end of stream. */
  void resetOnClose(boolean reset) {
    setOption(StandardSocketOptions.SO_LINGER, reset ? 0 : -1);
  }

  void startKeepalives() {
    setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEPALIVE_IDLE_SECONDS);
    setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, KEEPALIVE_INTERVAL_SECONDS);
    setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, KEEPALIVE_PROBES);
    setOption(StandardSocketOptions.SO_KEEPALIVE, true);
  }

  /**
   * Closes the socket once it is reset, or its keepalives fail. No read reports that after the end
   * of the input. The output must still be open, because Java reports its end as an error too.
   */
  void closeWhenBroken() {
    Future<?> timer =
        loop.events()
            .scheduleWithFixedDelay(
                this::closeIfBroken, ERROR_POLL_SECONDS, ERROR_POLL_SECONDS, TimeUnit.SECONDS);
    onClose(() -> timer.cancel(false));
  }

  /** A connected channel is selected for a connect only if it has an error. */
  private void closeIfBroken() {
    boolean broken;
    try (Selector selector = Selector.open()) {
      channel.register(selector, OP_CONNECT);
      broken = selector.selectNow() > 0;
    } catch (IOException noFileDescriptor) {
      return;
    }
    if (broken) {
      close();
    }
  }

  private <T> void setOption(SocketOption<T> option, T value) {
    try {
      channel.setOption(option, value);
    } catch (IOException | UnsupportedOperationException ignored) {
      // The socket is closed or broken, or the platform lacks the option.
    }
  }

  private void setInterest(int operation, boolean wanted) {
    int next = wanted ? interest | operation : interest & ~operation;
    if (next != interest && !closed && registration != null) {
      interest = next;
      registration.submit(NioIoOps.valueOf(next));
    }
  }

  @Override
  public SocketChannel selectableChannel() {
    return channel;
  }

  @Override
  public void handle(IoRegistration unused, IoEvent event) {
    process(((NioIoEvent) event).ops().value());
  }

  private void process(int ready) {
    try {
      if ((ready & OP_CONNECT) != 0) {
        finishConnect();
      }
      if ((ready & interest & OP_WRITE) != 0) {
        flush();
      }
      if ((ready & interest & OP_READ) != 0 && reader != null) {
        read(reader);
      }
    } catch (RuntimeException | Error e) {
      // An error, such as a full heap, would otherwise end the event loop with all its connections.
      close();
    }
  }

  boolean isOpen() {
    return !closed;
  }

  /** Runs the task when the socket is closed, which may be at once. */
  void onClose(Runnable task) {
    if (closed) {
      task.run();
    } else {
      closeTasks.add(task);
    }
  }

  /** Closes the socket, and drops the data that is not written yet. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    interest = 0;
    unsent.clear();
    loop.remove(this);
    if (registration != null) {
      registration.cancel();
    }
    try {
      channel.close();
    } catch (IOException ignored) {
      // The descriptor is released nevertheless.
    }
    closeTasks.forEach(Runnable::run);
  }
}
