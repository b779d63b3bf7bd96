package io.baton.run.stuck;

import io.baton.agent.internal.health.ProbeStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.Comparator;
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
 * cannot be told, as for a command, the check counts unless another is known to be the program's.
 */
final class OwnChecks {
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
  private final Consumer<String> log;
  private final Map<Key, Examined> examined = new HashMap<>();

  /** {@code ports} returns the ports on which the program listens, or empty if they are hidden. */
  OwnChecks(Supplier<Optional<Set<Integer>>> ports, Consumer<String> log) {
    this.ports = ports;
    this.log = log;
  }

  /**
   * Records a sample, and returns the own check that has most recently begun to fail.
   *
   * @param startedAtNanos the start of the running instance
   */
  Optional<ProbeStatus> failing(List<ProbeStatus> probes, long startedAtNanos) {
    examined.keySet().retainAll(probes.stream().map(Key::new).toList());
    probes.stream()
        .filter(probe -> hasPassedSince(probe, startedAtNanos))
        .forEach(probe -> examine(probe, startedAtNanos));
    Subject own =
        probes.stream().anyMatch(probe -> is(Subject.PROGRAM, probe))
            ? Subject.PROGRAM
            : Subject.UNKNOWN;
    return probes.stream()
        .filter(probe -> probe.hasBegunToFail() && is(own, probe))
        .max(Comparator.comparingLong(probe -> probe.passedAtNanos().orElseThrow()));
  }

  static boolean hasPassedSince(ProbeStatus probe, long nanos) {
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
