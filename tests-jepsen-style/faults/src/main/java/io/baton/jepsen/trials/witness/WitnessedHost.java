package io.baton.jepsen.trials.witness;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.net.LinkFaults;
import io.baton.jepsen.net.ProxyLink;
import io.baton.tls.Credentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One machine of {@link WitnessTrial}: a member process, and a {@code baton witness} in its own PID
 * namespace. Each incarnation of the member uses either that sidecar or a witness of its own. The
 * member reaches the coordinators through links that can be cut, whereas the sidecar reaches them
 * directly. Not thread-safe.
 */
final class WitnessedHost implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final LocalCluster cluster;
  private final String id;
  private final List<String> namespace;
  private final List<ProxyLink> links = new ArrayList<>();
  private ChildProcess sidecar;
  private ChildProcess member;
  private boolean ownWitness;
  private int sidecarLines;

  /**
   * Starts the sidecar and the first member.
   *
   * @param namespace the command prefix that creates a PID namespace; may be empty
   */
  WitnessedHost(LocalCluster cluster, int number, List<String> namespace, boolean ownWitness)
      throws IOException {
    this.cluster = cluster;
    this.id = "m" + number;
    this.namespace = namespace;
    this.ownWitness = ownWitness;
    String address = "127.0.0." + (number + 1);
    Files.writeString(file("hosts"), address + " localhost\n");
    for (String endpoint : cluster.endpoints()) {
      int port = Integer.parseInt(endpoint.substring(endpoint.indexOf(':') + 1));
      links.add(
          ProxyLink.open(
              new InetSocketAddress(address, port),
              new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
    }
    sidecar = startSidecar();
    member = startMember();
  }

  private ChildProcess startSidecar() {
    List<String> command = new ArrayList<>(namespace);
    command.addAll(
        List.of(
            OperatorShell.of(cluster).home().resolve("bin/baton").toString(),
            "witness",
            file("watched").toString()));
    return ChildProcess.start(
        "witness of " + id,
        new ProcessBuilder(command)
            .redirectError(ProcessBuilder.Redirect.appendTo(file("witness.log").toFile())));
  }

  private ChildProcess startMember() {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-XX:-CreateCoredumpOnCrash",
                "-XX:+SuppressFatalErrorMessage",
                "-Djdk.net.hosts.file=" + file("hosts")));
    Optional.ofNullable(System.getProperty(Credentials.PROPERTY))
        .ifPresent(keys -> command.add("-D" + Credentials.PROPERTY + "=" + keys));
    command.addAll(
        List.of(
            "-cp",
            System.getProperty("java.class.path"),
            WitnessedMain.class.getName(),
            String.join(",", cluster.endpoints()),
            id,
            file(ownWitness ? "unwatched" : "watched").toString(),
            Boolean.toString(ownWitness)));
    return ChildProcess.start(
        id,
        new ProcessBuilder(command)
            .directory(cluster.directory().toFile())
            .redirectOutput(file("events").toFile())
            .redirectError(file("log").toFile()));
  }

  /** Restarts the processes that are dead. A new member gets the given kind of witness. */
  void restart(boolean withOwnWitness) {
    if (!sidecar.isAlive()) {
      sidecarLines = lines("witness.log").size();
      sidecar = startSidecar();
    }
    if (!member.isAlive()) {
      sidecarLines = lines("witness.log").size();
      ownWitness = withOwnWitness;
      member = startMember();
    }
  }

  /** Waits until a witness watches the member, and returns the witness's JVM. */
  ProcessHandle awaitWitness() throws InterruptedException {
    return Await.value(
        "the witness of " + id,
        TIMEOUT,
        Duration.ofMillis(50),
        () -> witness().filter(witness -> !hasExited(witness) && isWatching(witness)));
  }

  private Optional<ProcessHandle> witness() {
    return !ownWitness && namespace.isEmpty()
        ? Optional.of(sidecar.process().toHandle())
        : (ownWitness ? member : sidecar).process().children().findFirst();
  }

  private boolean isWatching(ProcessHandle witness) {
    return ownWitness
        ? lines("log").stream()
            .anyMatch(line -> line.contains("PID " + witness.pid() + "): watching"))
        : lines("witness.log").stream()
            .skip(sidecarLines)
            .anyMatch(line -> line.startsWith("watching"));
  }

  /**
   * Kills the witness, and waits until it is gone. A member that is not frozen restarts its own.
   */
  void killWitness() throws InterruptedException {
    ProcessHandle witness = awaitWitness();
    witness.destroyForcibly();
    Await.until(
        "the witness to exit", TIMEOUT, () -> ownWitness ? hasExited(witness) : !sidecar.isAlive());
  }

  /** Unlike {@link ProcessHandle#isAlive}, counts a zombie as exited. */
  static boolean hasExited(ProcessHandle process) {
    return process.info().command().isEmpty();
  }

  String id() {
    return id;
  }

  ChildProcess member() {
    return member;
  }

  boolean hasOwnWitness() {
    return ownWitness;
  }

  void setPartitioned(boolean cut) {
    links.forEach(link -> link.setFaults(new LinkFaults(cut, cut, 0, 0)));
  }

  void send(String command) throws IOException {
    member.process().outputWriter().append(command).append('\n').flush();
  }

  boolean isActive() {
    return member.isAlive() && times("active").count() > times("passive").count();
  }

  /** Returns the time of the member's first such event after the given time. */
  long await(String event, long sinceNanos) throws InterruptedException {
    return Await.value(
        id + ": " + event,
        TIMEOUT,
        Duration.ofMillis(50),
        () -> times(event).filter(nanos -> nanos > sinceNanos).findFirst());
  }

  private Stream<Long> times(String event) {
    return lines("events").stream()
        .filter(line -> line.endsWith(" " + event))
        .map(line -> Long.parseLong(line.substring(0, line.indexOf(' '))));
  }

  private List<String> lines(String name) {
    try {
      return Files.readAllLines(file(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path file(String name) {
    return cluster.directory().resolve(id + "." + name);
  }

  @Override
  public void close() {
    List<ProcessHandle> witnesses = member.process().children().toList();
    sidecar.kill9();
    member.kill9();
    witnesses.forEach(ProcessHandle::destroyForcibly);
    links.forEach(ProxyLink::close);
  }
}
