package io.baton.jepsen.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Records what the applications really do. An active one sends "POD RELEASE ACTIVATION NANOS" every
 * 20 ms. All pods share the test's monotonic clock. The log listens until the JVM exits.
 */
final class WorkLog {
  /** The work of one pod between a promotion and the next demotion or exit. */
  record Activation(String pod, String release, long firstNanos, long lastNanos) {
    private Activation merge(Activation other) {
      return new Activation(
          pod,
          release,
          Math.min(firstNanos, other.firstNanos),
          Math.max(lastNanos, other.lastNanos));
    }
  }

  private final Map<String, Activation> activations = new ConcurrentHashMap<>();

  WorkLog() throws IOException {
    DatagramSocket socket = new DatagramSocket(new InetSocketAddress("10.99.0.1", 9000));
    Thread receiver = new Thread(() -> receive(socket), "work-log");
    receiver.setDaemon(true);
    receiver.start();
  }

  private void receive(DatagramSocket socket) {
    try (socket) {
      while (true) {
        DatagramPacket packet = new DatagramPacket(new byte[256], 256);
        socket.receive(packet);
        String[] words = new String(packet.getData(), 0, packet.getLength(), UTF_8).split(" ", -1);
        long nanos = Long.parseLong(words[3]);
        if (!activations.containsKey(words[2])) {
          System.out.printf("%s %s (%s) is activated%n", Instant.now(), words[0], words[1]);
        }
        activations.merge(
            words[2], new Activation(words[0], words[1], nanos, nanos), Activation::merge);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a Deployment's activations in order, and asserts that they did not overlap. */
  List<Activation> of(String deployment) {
    List<Activation> work =
        activations.values().stream()
            .filter(each -> each.pod().startsWith(deployment + "-"))
            .sorted(Comparator.comparingLong(Activation::firstNanos))
            .toList();
    assertThat(pauses(work)).as("the pauses between %s", work).noneMatch(Duration::isNegative);
    return work;
  }

  /** Returns for how long the work stopped at each handover. */
  static List<Duration> pauses(List<Activation> work) {
    List<Duration> pauses = new ArrayList<>();
    for (int i = 1; i < work.size(); i++) {
      pauses.add(Duration.ofNanos(work.get(i).firstNanos() - work.get(i - 1).lastNanos()));
    }
    return pauses;
  }
}
