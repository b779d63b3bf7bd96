package io.baton.jepsen.server;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.testing.FreePorts;
import io.baton.testing.MavenJars;
import io.baton.testing.Need;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A real server with its own port and directory on a {@link Machine}, whose faults it suffers.
 *
 * <p>A test either starts the server itself, or passes its {@link #command} to a supervisor such as
 * {@code baton run}. Closing the machines kills the server. Not thread-safe.
 */
public abstract class Server implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final Machine machine;
  private final int port = FreePorts.one();
  private final String name;
  private final Path directory;
  private @Nullable ChildProcess process;

  Server(Machine machine, String kind) {
    this.machine = machine;
    this.name = kind + "-" + port;
    this.directory = machine.directory().resolve(name);
    machine.run(List.of("mkdir", "-m755", name));
    if (Need.ROOT.isMet()) {
      machine.run(List.of("chown", "nobody", name));
    }
  }

  /** Returns the command that runs the server in the foreground. */
  public abstract List<String> command();

  /** Returns whether the server accepts clients now. */
  public abstract boolean responds();

  /** Returns the machine that the server runs on. */
  public final Machine machine() {
    return machine;
  }

  /** Returns the port for clients. */
  public final int port() {
    return port;
  }

  /** Returns the address for clients, as {@code host:port}. */
  public final String address() {
    return machine.address() + ":" + port;
  }

  /** Returns the directory with the server's files, which {@link #unprivileged} can write to. */
  public final Path directory() {
    return directory;
  }

  /** Starts the server without waiting, so that several servers can start at once. */
  public final void launch() {
    process = machine.start(name, command());
  }

  /** Launches the server unless it is running, and waits until it accepts clients. */
  public final void start() throws InterruptedException {
    if (process == null || !process.isAlive()) {
      launch();
    }
    Await.value(
        this + " to accept clients",
        START_TIMEOUT,
        POLL_INTERVAL,
        () -> {
          if (!process().isAlive()) {
            throw new IllegalStateException(this + " has exited:\n" + log());
          }
          return responds() ? Optional.of(true) : Optional.empty();
        });
  }

  /** Returns the process that this fixture has started last. */
  public final ChildProcess process() {
    if (process == null) {
      throw new IllegalStateException(this + " was not started by its fixture");
    }
    return process;
  }

  /** Returns the output of the processes that this fixture has started. */
  public final String log() {
    return machine.readLog(name);
  }

  /** Returns a command that runs as nobody if this process is root, which databases refuse. */
  public static List<String> unprivileged(List<String> command) {
    return Need.ROOT.isMet() ? Machine.asUser("nobody", command) : command;
  }

  /** Ends the process that this fixture has started. The data stays, so it can start again. */
  @Override
  public final void close() {
    if (process != null && process.isAlive()) {
      end(process);
    }
  }

  void end(ChildProcess running) {
    // The machine cannot find an orphaned worker that has overwritten its environment.
    List<ProcessHandle> workers = running.process().descendants().toList();
    running.kill9();
    workers.forEach(ProcessHandle::destroyForcibly);
  }

  /** Appends lines to a file in the server's directory, and creates the file if necessary. */
  final Path append(String file, String... lines) {
    try {
      return Files.write(
          directory.resolve(file),
          List.of(lines),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static List<String> concat(List<String> first, String... more) {
    return Stream.concat(first.stream(), Stream.of(more)).toList();
  }

  static List<String> java(MavenJars jars, String... arguments) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return concat(
        List.of(
            java,
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            jars.classPath()),
        arguments);
  }

  @Override
  public final String toString() {
    return name + " on " + machine;
  }
}
