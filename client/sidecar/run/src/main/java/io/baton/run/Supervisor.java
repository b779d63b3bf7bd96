package io.baton.run;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.health.Check;
import io.baton.agent.internal.runtime.AgentMeters;
import io.baton.run.guard.Containment;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.GuardMonitor;
import io.baton.run.guard.Program;
import io.baton.run.guard.ProgramExit;
import io.baton.run.os.InheritedEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Joins a group, and keeps a command active only while this member holds the lease. */
public final class Supervisor implements AutoCloseable {
  private static final Duration DEADLINE_REFRESH = Duration.ofMillis(100);
  private static final Duration ONE_SECOND = Duration.ofSeconds(1);

  /** The time allowed for closing the agent, in addition to the time to stop the command. */
  private static final Duration CLOSE_ALLOWANCE = Duration.ofSeconds(5);

  /**
   * The number of threads. Each periodic task has its own, because the start probe and a write to
   * the guard can block.
   */
  private static final int THREADS = 4;

  private final Consumer<String> log;
  private final SystemdNotifier systemd = new SystemdNotifier(System.getenv());
  private final CountDownLatch finished = new CountDownLatch(1);
  private final ScheduledExecutorService timers =
      Executors.newScheduledThreadPool(THREADS, Supervisor::daemonThread);
  private final GuardClient guard;
  private final AgentStatus status;
  private final CommandRoleListener listener;
  private final StartProbe probe;
  private final Agent agent;
  private final ProblemLog problems;
  private boolean closed;

  private Supervisor(
      RunSettings settings,
      AgentBuilder agentBuilder,
      @Nullable Path stateDirectory,
      Consumer<String> log)
      throws IOException, InterruptedException {
    this.log = log;
    // The supervisor notifies systemd itself, so the command must not do so.
    InheritedEnvironment inheritance =
        InheritedEnvironment.fromLauncher().without(List.of(SystemdNotifier.SOCKET_VARIABLE));
    SupervisorMarker marker = stateDirectory == null ? null : new SupervisorMarker(stateDirectory);
    guard = startGuard(settings.containment(), inheritance, marker);
    status = new AgentStatus(settings.group(), this::logStatus, finished::countDown);
    RunSettings.Replicated replicated = settings.replicated();
    problems =
        replicated == null
            ? new ProblemLog(log, false)
            : ProblemLog.forRecipe(log, replicated.recipe());
    String program =
        replicated == null ? settings.command().get(0) : replicated.recipe().toString();
    probe = new StartProbe(program, inheritance, guard);
    CommandMetrics metrics = new CommandMetrics();
    boolean started = false;
    try {
      listener = new CommandRoleListener(settings, guard, status, metrics);
      if (marker != null) {
        agentBuilder
            .stateDirectory(marker.directory())
            .detectDeadPredecessors(marker.haveEarlierCommandsExited());
      }
      agent = configure(agentBuilder, settings).start();
      started = true;
    } finally {
      if (!started) {
        guard.close();
      }
    }
    if (marker != null) {
      marker.deleteEarlier();
    }
    status.attach(agent);
    AgentMeters.of(agent)
        .orElseThrow()
        .addToPage(
            meters ->
                metrics.register(
                    meters.child("group", settings.group(), "member", settings.member()),
                    listener::isCommandRunning));
    if (InheritedEnvironment.wasSavedByLauncher()) {
      SignalForwarder.start(inheritance, listener::forward, signal -> finished.countDown());
    }
  }

  /**
   * Starts the guard and the agent, and returns without waiting for the coordinators.
   *
   * @param agentBuilder the agent's connection and identity, with the group already named
   * @param stateDirectory null for none
   * @param log receives one line for each event
   * @throws IOException if the guard cannot be started, or the recipe's check fails
   * @throws IllegalArgumentException if a setting is invalid
   */
  public static Supervisor start(
      RunSettings settings,
      AgentBuilder agentBuilder,
      @Nullable Path stateDirectory,
      Consumer<String> log)
      throws IOException, InterruptedException {
    if (!System.getProperty("os.name", "").equals("Linux")) {
      throw new IOException("baton run needs Linux");
    }
    if (settings.epochFile() != null) {
      new EpochFileWriter(settings.epochFile()).requireWritable();
    }
    Supervisor supervisor = new Supervisor(settings, agentBuilder, stateDirectory, log);
    supervisor.begin(settings.containment());
    return supervisor;
  }

  private GuardClient startGuard(
      Containment containment, InheritedEnvironment inheritance, @Nullable SupervisorMarker marker)
      throws IOException, InterruptedException {
    try {
      return new GuardClient(
          inheritance, containment, marker == null ? "" : marker.file().toString(), log);
    } catch (IOException e) {
      if (marker != null) {
        Files.deleteIfExists(marker.file());
      }
      throw containment.explain(e);
    }
  }

  private AgentBuilder configure(AgentBuilder agentBuilder, RunSettings settings) {
    Map<String, String> variables = LeaseEnvironment.passive(settings).variables();
    agentBuilder
        .listener(listener)
        .emergencyHook(lease -> listener.emergencyStop())
        // A cold command can be checked only while it runs.
        .checksWhileActive(settings.isCold())
        .specCommandRunner(arguments -> checkInGuard(new Program(arguments, variables)));
    listener.replicatedService().ifPresent(agentBuilder::replicatedService);
    Duration grace = settings.stop().grace();
    return grace == null ? agentBuilder : agentBuilder.closeTimeout(grace.plus(CLOSE_ALLOWANCE));
  }

  private Check checkInGuard(Program program) {
    return () -> {
      ProgramExit exit = guard.runCheck(program);
      if (!exit.isSuccess()) {
        throw new IOException(exit.describe(program.arguments().get(0)));
      }
    };
  }

  private void begin(Containment containment) {
    log.accept("containment: " + containment.optionValue() + " (" + containment.guarantee() + ")");
    if (!systemd.problem().isEmpty()) {
      log.accept(systemd.problem());
    }
    systemd.send("READY=1\nSTATUS=passive");
    probeStart();
    schedulePeriodically(DEADLINE_REFRESH, listener::refreshDeadline);
    schedulePeriodically(ONE_SECOND, new GuardMonitor(guard, log));
    schedulePeriodically(ONE_SECOND, this::probeStart);
    schedulePeriodically(ONE_SECOND, this::reportLiveness);
    listener.start();
  }

  private void schedulePeriodically(Duration period, Runnable task) {
    var unused =
        timers.scheduleWithFixedDelay(
            task, period.toMillis(), period.toMillis(), TimeUnit.MILLISECONDS);
  }

  private static Thread daemonThread(Runnable task) {
    Thread thread = new Thread(task, "baton-run");
    thread.setDaemon(true);
    return thread;
  }

  /**
   * Tests whether the command could be started. An active member is not tested, because its command
   * is already running and a failed test would cause a needless failover.
   */
  private void probeStart() {
    try {
      String problem = listener.holdsLease() ? "" : probe.findProblem();
      status.setStartProblem(listener.holdsLease() ? "" : problem);
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  private void reportLiveness() {
    systemd.send("WATCHDOG=1");
    problems.sample(agent.problem().orElse(""));
  }

  private void logStatus(String line) {
    systemd.send("STATUS=" + line);
    log.accept(line);
  }

  /** Blocks until the command has completed its work, or a signal requests a shutdown. */
  public void await() throws InterruptedException {
    finished.await();
  }

  /** Stops the command gracefully, hands the lease over, and waits for the command's output. */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    systemd.send("STOPPING=1");
    agent.close();
    listener.close();
    timers.shutdownNow();
    guard.close();
    systemd.close();
  }
}
