package io.baton.agent.internal.witness;

import io.baton.agent.internal.concurrent.AsyncLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Registers an agent with its crash witnesses: its own process, and any that connect to its state
 * directory. The secret exists only in the memory of these processes. A witness merely speeds up
 * the failover, so its failures are logged and do not stop the agent. Thread-safe.
 */
public final class CrashWitnesses implements AutoCloseable {
  private final Registration registration;
  private final @Nullable WitnessSocket socket;
  private final @Nullable ChildWitness child;

  private CrashWitnesses(
      Registration registration, @Nullable WitnessSocket socket, @Nullable ChildWitness child) {
    this.registration = registration;
    this.socket = socket;
    this.child = child;
  }

  /**
   * Starts the witness process and registers at the socket, as far as they are wanted.
   *
   * @param name the member's name in log messages
   * @param socket the state directory's socket, which the caller closes
   * @return null if this system does not support witnesses
   */
  public static @Nullable CrashWitnesses start(
      WitnessSettings settings,
      String secret,
      String name,
      @Nullable Path stateDirectory,
      @Nullable WitnessSocket socket,
      AsyncLog log) {
    Registration registration;
    try {
      registration =
          new Registration(secret, name, WatchedProcess.current(), settings.marker(), List.of());
    } catch (IOException e) {
      log.warn(
          "a crash witness needs Linux, with /proc mounted ("
              + e
              + "); a crash is detected only after the TTL");
      return null;
    }
    if (socket != null) {
      socket.update(registration);
    }
    boolean startsProcess = settings.startsProcess();
    if (startsProcess && ProcessHandle.current().pid() == 1) {
      startsProcess = false;
      log.warn(
          "not starting a crash witness, because this process is PID 1 and the witness would die with it; run baton witness in another container");
    }
    return new CrashWitnesses(
        registration,
        socket,
        startsProcess ? new ChildWitness(registration, stateDirectory, log) : null);
  }

  /** Tells the witnesses where to report. May block. */
  public void setCoordinators(Collection<String> addresses) {
    Registration next = registration.withCoordinators(addresses);
    if (socket != null) {
      socket.update(next);
    }
    if (child != null) {
      child.update(next);
    }
  }

  /** Dismisses the agent's own witness without a report. */
  @Override
  public void close() {
    if (child != null) {
      child.close();
    }
  }
}
