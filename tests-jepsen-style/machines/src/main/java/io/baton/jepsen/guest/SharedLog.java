package io.baton.jepsen.guest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.jepsen.machine.Machines;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * A log to which programs on all machines write, one UDP datagram for each line. All lines pass
 * through the queue of one socket, so their order depends on no guest's clock. Partitions do not
 * affect it. Thread-safe.
 */
public final class SharedLog implements AutoCloseable {
  /**
   * One datagram.
   *
   * @param nanos the test's {@link System#nanoTime} at its arrival
   * @param text the content, without surrounding white space
   */
  public record Line(long nanos, String text) {}

  private final DatagramSocket socket;
  private final List<Line> lines = new ArrayList<>();

  /** Starts to listen at the test's address in the machines' network. */
  public SharedLog(Machines machines) throws IOException {
    socket = new DatagramSocket(new InetSocketAddress(machines.network().harnessHost(), 0));
    socket.setReceiveBufferSize(4 << 20);
    Thread receiver = new Thread(this::receive, "shared-log");
    receiver.setDaemon(true);
    receiver.start();
  }

  /** Returns HOST:PORT, for programs that can log to a syslog server. */
  public String address() {
    return socket.getLocalAddress().getHostAddress() + ":" + socket.getLocalPort();
  }

  /** Returns the name to which Bash can redirect the output of {@code echo}. */
  public String bashFile() {
    return "/dev/udp/" + address().replace(':', '/');
  }

  /** Returns the lines so far, in the order of their arrival. */
  public synchronized List<Line> lines() {
    return List.copyOf(lines);
  }

  private void receive() {
    byte[] buffer = new byte[65_536];
    try {
      while (true) {
        DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
        socket.receive(packet);
        String text = new String(buffer, 0, packet.getLength(), UTF_8).strip();
        synchronized (this) {
          lines.add(new Line(System.nanoTime(), text));
        }
      }
    } catch (IOException e) {
      if (!socket.isClosed()) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public void close() {
    socket.close();
  }
}
