package io.baton.jepsen.cluster;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.ProcessLocation;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.testing.FreePorts;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;

/**
 * Runs {@link AgentMain} in a child process and collects the events that it prints. One thread
 * controls the process. Any thread may read its state.
 */
public final class AgentProcess implements AutoCloseable {
  /**
   * Describes where and how the agent runs.
   *
   * @param directory the directory for the log file
   * @param trueNanos converts a time on the agent's clock to this process's clock; the identity if
   *     the agent's clock is not manipulated
   * @param classPath a class path that contains {@link AgentMain} and the agent
   */
  public record Plan(
      AgentArguments arguments,
      ProcessLocation location,
      Path directory,
      LongUnaryOperator trueNanos,
      String classPath) {
    /** Creates a plan that uses this process's class path. */
    public Plan(
        AgentArguments arguments,
        ProcessLocation location,
        Path directory,
        LongUnaryOperator trueNanos) {
      this(arguments, location, directory, trueNanos, System.getProperty("java.class.path"));
    }

    /** Returns a plan for an agent on the loopback interface. */
    public static Plan onLoopback(AgentArguments arguments, Path directory) {
      return new Plan(
          arguments, ProcessLocation.loopback(), directory, LongUnaryOperator.identity());
    }

    /** Returns a copy with another class path. */
    public Plan withClassPath(String other) {
      return new Plan(arguments, location, directory, trueNanos, other);
    }

    String member() {
      return arguments.member();
    }
  }

  private final Plan plan;
  private final ChildProcess process;
  private final BufferedWriter commands;
  private final List<AgentEvent> events = new ArrayList<>();

  private AgentProcess(Plan plan, ChildProcess process) {
    this.plan = plan;
    this.process = process;
    this.commands = process.process().outputWriter();
    Thread reader = new Thread(this::read, "events-of-" + plan.member());
    reader.setDaemon(true);
    reader.start();
  }

  /** Starts the process without waiting for it. */
  public static AgentProcess start(Plan plan) {
    return start(plan, AgentMain.class);
  }

  /** Starts the process with {@link AgentMain} or a variant of it, without waiting for it. */
  public static AgentProcess start(Plan plan, Class<?> main) {
    List<String> command = new ArrayList<>(plan.location().prefix());
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of("-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xshare:auto"));
    command.addAll(ChildProcess.JVM_WARNINGS_TO_STDERR);
    command.add("-Dorg.slf4j.simpleLogger.showDateTime=true");
    command.add("-D" + AgentMain.PEER_PORT + "=" + FreePorts.one());
    command.addAll(plan.location().jvmOptions());
    command.addAll(List.of("-cp", plan.classPath()));
    command.add(main.getName());
    command.addAll(plan.arguments().toArgs());
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(plan.location().environment());
    File log = log(plan).toFile();
    builder.redirectError(ProcessBuilder.Redirect.appendTo(log));
    return new AgentProcess(plan, ChildProcess.start(plan.member(), builder));
  }

  private static Path log(Plan plan) {
    return plan.directory().resolve(plan.arguments().host() + ".log");
  }

  /** Returns the member's id. */
  public String member() {
    return plan.member();
  }

  /** Returns all events so far, oldest first. */
  public List<AgentEvent> events() {
    synchronized (events) {
      return List.copyOf(events);
    }
  }

  /** Returns the events from index {@code position} on. */
  public List<AgentEvent> eventsAfter(int position) {
    List<AgentEvent> all = events();
    return all.subList(Math.min(position, all.size()), all.size());
  }

  /** Returns the number of events so far. */
  public int position() {
    synchronized (events) {
      return events.size();
    }
  }

  /**
   * Waits for a matching event at index {@code position} or later, and returns the first one.
   *
   * @throws IllegalStateException if the timeout expires
   */
  public AgentEvent await(
      String description, Duration timeout, int position, Predicate<AgentEvent> matcher)
      throws InterruptedException {
    return Await.value(
        member() + ": " + description,
        timeout,
        () -> eventsAfter(position).stream().filter(matcher).findFirst());
  }

  /**
   * Waits for an event of the given kind at index {@code position} or later, and returns the first
   * one.
   */
  public AgentEvent await(AgentEvent.Kind kind, Duration timeout, int position)
      throws InterruptedException {
    return await("the event " + kind, timeout, position, event -> event.kind() == kind);
  }

  /**
   * Returns the ACTIVE event of one lease that the member currently holds according to its events,
   * or empty if it is not active.
   */
  public Optional<AgentEvent> active() {
    return serving().values().stream().findFirst();
  }

  /**
   * Returns the ACTIVE event of each slot in which the member is currently active according to its
   * events.
   */
  public Map<Integer, AgentEvent> serving() {
    Map<Integer, AgentEvent> serving = new TreeMap<>();
    for (AgentEvent event : events()) {
      switch (event.kind()) {
        case ACTIVE -> serving.put(event.slot(), event);
        case PASSIVATING -> serving.remove(event.slot());
        default -> {}
      }
    }
    return process.isAlive() ? serving : Map.of();
  }

  /** Sends one of the commands that {@link AgentMain} describes. */
  public void send(String command) {
    try {
      commands.write(command);
      commands.newLine();
      commands.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sends SIGTERM without waiting for the process to exit. */
  public void terminate() {
    process.terminate();
  }

  /** Returns the process id. */
  public long pid() {
    return process.process().pid();
  }

  /** Returns whether the process is alive, even if it is frozen. */
  public boolean isRunning() {
    return process.isAlive();
  }

  /** Sends SIGKILL and waits for the process to exit. */
  public void kill9() {
    process.kill9();
  }

  /** Freezes the process with SIGSTOP until the returned suspension is released. */
  public ProcessSuspension freeze() {
    return process.freeze();
  }

  /** Returns whether the process is frozen. */
  public boolean isFrozen() {
    return process.isFrozen();
  }

  /** Releases all freezes and resumes the process with SIGCONT. */
  public void releaseAll() {
    process.releaseAll();
  }

  /** Lets the process run only a tenth of the time until the returned suspension is released. */
  public ProcessSuspension starve() {
    return process.starve();
  }

  /** Returns when the process exited, or the current time if it is still running. */
  public long endNanos() {
    return process.endNanos();
  }

  /**
   * Returns the log file. It holds all output other than events, including that of earlier
   * processes on the same host.
   */
  public Path log() {
    return log(plan);
  }

  /** Returns the exit code, or empty if the process is still running. */
  public OptionalInt exitCode() {
    return process.exitCode();
  }

  private void read() {
    try (BufferedReader in = process.process().inputReader()) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        AgentEvent event = AgentEvent.parse(line).withClock(plan.trueNanos());
        synchronized (events) {
          events.add(event);
        }
      }
    } catch (IOException killed) {
      // A killed process may close the pipe in the middle of a line.
    }
  }

  /** Kills the process if it is still running. */
  @Override
  public void close() {
    if (process.isAlive()) {
      process.kill9();
    }
  }
}
