package io.baton.agent.internal.witness;

import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.witness.WitnessSettings.Mode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Registers an agent with its crash witnesses: its process's own witness or guard, and any that
 * connect to its state directory. The secret exists only in the memory of these processes. A
 * witness merely speeds up the failover, so its failures do not stop the agent. Thread-safe.
 */
public final class CrashWitnesses implements AutoCloseable {
  private final String secret;
  private final String name;
  private final String marker;
  private final String directory;
  private final @Nullable WitnessSocket socket;
  private final AsyncLog log;
  private Mode mode;
  private @Nullable Consumer<String> guard;
  private List<String> coordinators = List.of();
  private long holdMillis;
  private int slot = ChildWitness.NO_SLOT;
  private boolean closed;

  /**
   * Starts nothing yet.
   *
   * @param name the member's name in log messages
   * @param socket the state directory's socket, which the caller closes
   */
  public CrashWitnesses(
      WitnessSettings settings,
      String secret,
      String name,
      @Nullable Path stateDirectory,
      @Nullable WitnessSocket socket,
      AsyncLog log) {
    this.mode = settings.mode();
    this.marker = settings.marker();
    this.secret = secret;
    this.name = name;
    this.directory = stateDirectory == null ? "" : stateDirectory.toAbsolutePath().toString();
    this.socket = socket;
    this.log = log;
  }

  /** Registers at the socket, and warns if an explicit witness is impossible. */
  public synchronized void start() {
    if (socket != null || mode == Mode.EXPLICIT) {
      publish();
    }
  }

  /**
   * Tells the witnesses where to report. May block while a guard is frozen.
   *
   * @param stopMarginMillis the hold of a default witness or a guard, or 0 while it is unknown
   */
  public synchronized void update(Collection<String> addresses, long stopMarginMillis) {
    coordinators = List.copyOf(addresses);
    holdMillis = stopMarginMillis;
    publish();
  }

  /**
   * Passes the report to a guard whenever it changes, and an empty string when the agent is closed.
   * The guard delivers it with {@link PendingReports#deliver(List)}.
   */
  public synchronized void useGuard(Consumer<String> receiver) {
    guard = receiver;
    publish();
  }

  private void publish() {
    if (closed || (socket == null && guard == null && mode == Mode.OFF)) {
      return;
    }
    try {
      WatchedProcess process = WatchedProcess.current();
      Registration member = new Registration(secret, name, process, marker, coordinators);
      if (socket != null) {
        socket.update(member);
      }
      if (mode == Mode.EXPLICIT && process.pid().equals("1")) {
        giveUp(
            "this process is PID 1 and the witness would die with it; run baton witness in another container");
      }
      if (!coordinators.isEmpty()) {
        leaveReport(member);
      }
    } catch (IOException e) {
      // An error on Linux may pass, and the next update tries again.
      if (mode == Mode.EXPLICIT && coordinators.isEmpty()) {
        giveUp(
            "it needs Linux, with /proc mounted ("
                + e
                + "); a crash is detected only after the TTL");
      }
    }
  }

  private void giveUp(String reason) {
    mode = Mode.OFF;
    log.warn("not starting a crash witness, because " + reason);
  }

  private void leaveReport(Registration member) throws IOException {
    if (mode == Mode.EXPLICIT) {
      leaveWithShell(new PendingReport(member, directory, 0, PendingReport.NO_SESSION));
    } else if (holdMillis > 0 && guard != null) {
      // The marker is the guard's own statement.
      Registration unmarked = new Registration(secret, name, member.process(), "", coordinators);
      guard.accept(new PendingReport(unmarked, "", holdMillis, PendingReport.NO_SESSION).encode());
    } else if (holdMillis > 0
        && mode == Mode.DEFAULT
        && member.process().allowsDefaultWitness()
        && WitnessLauncher.isInstalled()) {
      int session = WatchedProcess.stat("self").session();
      leaveWithShell(new PendingReport(member, directory, holdMillis, session));
    }
  }

  private void leaveWithShell(PendingReport report) {
    slot =
        ChildWitness.OF_THIS_PROCESS.put(
            slot, new ChildWitness.AgentReport(report, mode == Mode.EXPLICIT, log));
  }

  /** Withdraws the report from the process's own witness or guard. */
  @Override
  public synchronized void close() {
    closed = true;
    if (slot != ChildWitness.NO_SLOT) {
      ChildWitness.OF_THIS_PROCESS.remove(slot);
      slot = ChildWitness.NO_SLOT;
    }
    if (guard != null) {
      guard.accept("");
    }
  }
}
