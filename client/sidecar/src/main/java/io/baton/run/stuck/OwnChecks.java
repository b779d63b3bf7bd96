package io.baton.run.stuck;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.baton.agent.internal.health.ProbeStatus;
import io.baton.run.stuck.StallRule.Port;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Tells the checks of the program itself from those of its dependencies. Not thread-safe.
 *
 * <p>A check is the program's own if the program listened on its port when it passed. If that
 * cannot be told, as for a command, the check counts only with {@code max-silence}, and unless
 * another is known to be the program's.
 */
final class OwnChecks {
  /** Every HTTP server answers this without its application. Other servers reject it. */
  private static final byte[] TRIVIAL_REQUEST = "OPTIONS * HTTP/1.0\r\n\r\n".getBytes(US_ASCII);

  private static final int TIMEOUT_MILLIS = 450;
  private static final int SAMPLES_PER_REQUEST = 5;

  private enum Subject {
    PROGRAM,
    DEPENDENCY,
    UNKNOWN
  }

  private record Key(String name, Optional<InetSocketAddress> address) {
    Key(ProbeStatus probe) {
      this(probe.name(), probe.address());
    }
  }

  /** The subject of a check, and the start of the instance with which it was examined. */
  private record Examined(Subject subject, long startedAtNanos) {}

  private final Supplier<Optional<Set<Integer>>> ports;
  private final boolean early;
  private final Consumer<String> log;
  private final Map<Key, Examined> examined = new HashMap<>();
  private long samples;

  /**
   * Creates an instance that knows no check yet.
   *
   * @param ports returns the ports on which the program listens, or empty if they are hidden
   * @param early whether a silent port is a hang as soon as its check has failed
   */
  OwnChecks(Supplier<Optional<Set<Integer>>> ports, boolean early, Consumer<String> log) {
    this.ports = ports;
    this.early = early;
    this.log = log;
  }

  /**
   * Records a sample, and returns what the program's own checks show.
   *
   * @param startedAtNanos the start of the running instance
   * @param limited whether the group has {@code max-silence}. Without it, a check's timeouts are
   *     not enough, because its handler may just be waiting for a lost database.
   * @param young whether a check that this instance has not passed yet may be due to its start
   */
  Port sample(List<ProbeStatus> probes, long startedAtNanos, boolean limited, boolean young) {
    samples++;
    examined.keySet().retainAll(probes.stream().map(Key::new).toList());
    probes.stream()
        .filter(probe -> hasPassedSince(probe, startedAtNanos))
        .forEach(probe -> examine(probe, startedAtNanos));
    boolean known = probes.stream().anyMatch(probe -> is(Subject.PROGRAM, probe));
    Subject subject = known || !limited ? Subject.PROGRAM : Subject.UNKNOWN;
    List<ProbeStatus> own =
        probes.stream()
            .filter(probe -> is(subject, probe))
            .filter(probe -> !young || hasPassedSince(probe, startedAtNanos))
            .toList();
    if (own.stream().anyMatch(probe -> isSilent(probe, limited))) {
      return early && own.stream().anyMatch(probe -> isDead(probe, limited))
          ? Port.DEAD
          : Port.SILENT;
    }
    return known && !own.isEmpty() && own.stream().allMatch(probe -> probe.verdict().isHealthy())
        ? Port.PASSING
        : Port.INCONCLUSIVE;
  }

  /** Returns whether a check has passed at an address where this very instance listens. */
  boolean reachesProgram(List<ProbeStatus> probes, long startedAtNanos) {
    return probes.stream()
        .filter(probe -> hasPassedSince(probe, startedAtNanos))
        .flatMap(probe -> probe.address().stream())
        .anyMatch(address -> subjectAt(address) == Subject.PROGRAM);
  }

  private boolean isSilent(ProbeStatus probe, boolean limited) {
    return probe.silentSinceNanos().isPresent()
        && ((limited && probe.verdict().isUnhealthy())
            || samples % SAMPLES_PER_REQUEST != 0
            || probe.address().filter(OwnChecks::responds).isEmpty());
  }

  private static boolean isDead(ProbeStatus probe, boolean limited) {
    return probe.silentSinceNanos().isPresent()
        && probe.verdict().isUnhealthy()
        && (limited || probe.address().filter(OwnChecks::responds).isEmpty());
  }

  /** The kernel accepts connections for a program that hangs, but neither writes nor closes. */
  private static boolean responds(InetSocketAddress address) {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(
          new InetSocketAddress(address.getHostString(), address.getPort()), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(TRIVIAL_REQUEST);
      var _ = socket.getInputStream().read();
      return true;
    } catch (ConnectException | SocketTimeoutException _) {
      return false;
    } catch (IOException reset) {
      return true;
    }
  }

  private static boolean hasPassedSince(ProbeStatus probe, long nanos) {
    return probe.passedAtNanos().orElse(nanos) - nanos > 0;
  }

  private boolean is(Subject subject, ProbeStatus probe) {
    Examined known = examined.get(new Key(probe));
    return known != null && known.subject() == subject;
  }

  /** Reads the ports at most once per instance, because a server may have many open files. */
  private void examine(ProbeStatus probe, long startedAtNanos) {
    Examined known = examined.get(new Key(probe));
    if (known != null
        && (known.subject() == Subject.PROGRAM || known.startedAtNanos() == startedAtNanos)) {
      return;
    }
    Subject subject = probe.address().map(this::subjectAt).orElse(Subject.UNKNOWN);
    examined.put(new Key(probe), new Examined(subject, startedAtNanos));
    if (subject == Subject.DEPENDENCY && known == null) {
      log.accept(
          "the program does not listen at the address of "
              + probe.name()
              + ", so a failure of that check will not count as a hang, or cause a restart");
    }
  }

  private Subject subjectAt(InetSocketAddress address) {
    Optional<Set<Integer>> listening = ports.get();
    if (!listening.map(each -> each.contains(address.getPort())).orElse(true)
        || !isLocal(address.getHostString())) {
      return Subject.DEPENDENCY;
    }
    return listening.isPresent() ? Subject.PROGRAM : Subject.UNKNOWN;
  }

  /** The check has just resolved the name, so the JVM has cached it. */
  private static boolean isLocal(String host) {
    try {
      InetAddress address = InetAddress.getByName(host);
      return address.isLoopbackAddress()
          || address.isAnyLocalAddress()
          || NetworkInterface.getByInetAddress(address) != null;
    } catch (IOException unknown) {
      return false;
    }
  }
}
