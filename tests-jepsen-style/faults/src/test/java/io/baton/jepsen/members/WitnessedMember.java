package io.baton.jepsen.members;

import static io.baton.jepsen.members.MemberGroup.TIMEOUT;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.tls.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A member, and a {@code baton witness} in a PID namespace of its own. Each process of the member
 * uses either that sidecar or a witness that it starts itself. The sidecar shares the member's
 * files but not its network, so a partition of the member leaves it free to report.
 */
final class WitnessedMember {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  final Machine machine;
  private final Machine sidecarMachine;
  private final List<String> endpoints;
  private ChildProcess sidecar;
  private ChildProcess process;
  private boolean ownWitness;
  private int starts;

  /** The length of the sidecar's log when the member or the sidecar was last started. */
  private int sidecarLogStart;

  WitnessedMember(Testbed testbed, String id, boolean ownWitness) {
    this.machine = testbed.machine(id);
    this.sidecarMachine = testbed.machine(id + "-sidecar");
    this.endpoints = testbed.cluster().endpoints();
    this.ownWitness = ownWitness;
    sidecar = startSidecar();
    process = startMember();
  }

  private ChildProcess startSidecar() {
    String baton = ClusterPlan.of(1).home().resolve("bin/baton").toString();
    return sidecarMachine.start(
        "witness",
        List.of(
            "unshare",
            "--pid",
            "--mount-proc",
            "--kill-child",
            baton,
            "witness",
            stateDirectory(false)));
  }

  private ChildProcess startMember() {
    List<String> options =
        new ArrayList<>(
            List.of(
                "-Xmx64m",
                "-XX:-UsePerfData",
                "-XX:-CreateCoredumpOnCrash",
                "-XX:+SuppressFatalErrorMessage"));
    Optional.ofNullable(System.getProperty(Credentials.PROPERTY))
        .map(admin -> Path.of(admin).resolveSibling("member"))
        .ifPresent(keys -> options.add("-D" + Credentials.PROPERTY + "=" + keys));
    List<String> command =
        machine.java(
            options,
            WitnessedMain.class,
            String.join(",", endpoints),
            machine.name(),
            stateDirectory(ownWitness),
            Boolean.toString(ownWitness));
    starts++;
    return ChildProcess.start(
        machine.name(),
        machine.command("member-" + starts, command).redirectInput(ProcessBuilder.Redirect.PIPE));
  }

  private String stateDirectory(boolean own) {
    return machine.directory().resolve(own ? "private" : "shared").toString();
  }

  /** Restarts the processes that are dead. A new member gets the given kind of witness. */
  void restart(boolean withOwnWitness) {
    if (!sidecar.isAlive() || !process.isAlive()) {
      sidecarLogStart = sidecarMachine.readLog("witness").length();
    }
    if (!sidecar.isAlive()) {
      sidecar = startSidecar();
    }
    if (!process.isAlive()) {
      ownWitness = withOwnWitness;
      process = startMember();
    }
  }

  /** Waits until a witness watches the member, and returns the witness's process. */
  ProcessHandle awaitWitness() throws InterruptedException {
    return Await.value(
        "the witness of " + machine,
        TIMEOUT,
        POLL_INTERVAL,
        () ->
            (ownWitness ? process : sidecar)
                .process()
                .children()
                .filter(witness -> !hasExited(witness) && isWatching(witness))
                .findFirst());
  }

  private boolean isWatching(ProcessHandle witness) {
    return ownWitness
        ? log().contains("PID " + witness.pid() + "): watching")
        : sidecarMachine
            .readLog("witness")
            .substring(sidecarLogStart)
            .lines()
            .anyMatch(line -> line.startsWith("watching"));
  }

  /** Kills the witness. A member that is not frozen restarts its own. */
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

  ChildProcess process() {
    return process;
  }

  boolean hasOwnWitness() {
    return ownWitness;
  }

  void send(String command) throws IOException {
    process.process().outputWriter().append(command).append('\n').flush();
  }

  boolean isActive() {
    return process.isAlive() && times("active").count() > times("passive").count();
  }

  /** Returns the time of the member's first such event after the given time. */
  long await(String event, long sinceNanos) throws InterruptedException {
    return Await.value(
        machine + ": " + event,
        TIMEOUT,
        POLL_INTERVAL,
        () -> times(event).filter(nanos -> nanos > sinceNanos).findFirst());
  }

  private Stream<Long> times(String event) {
    return Pattern.compile("(?m)^(\\d+) " + event + "\n")
        .matcher(log())
        .results()
        .map(line -> Long.parseLong(line.group(1)));
  }

  private String log() {
    return machine.readLog("member-" + starts);
  }
}
