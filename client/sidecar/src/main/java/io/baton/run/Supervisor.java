package io.baton.run;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.GroupHandle;
import io.baton.agent.ReportableException;
import io.baton.agent.health.Check;
import io.baton.agent.internal.base.FailureText;
import io.baton.agent.internal.runtime.AgentMeters;
import io.baton.agent.internal.runtime.Supervision;
import io.baton.agent.internal.stuck.Silence;
import io.baton.files.internal.MetadataKeys;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.metrics.MeterGroup;
import io.baton.run.address.AddressKeeper;
import io.baton.run.address.FloatingAddress;
import io.baton.run.api.ApiCommand;
import io.baton.run.core.Effect;
import io.baton.run.core.Event;
import io.baton.run.core.SupervisorDriver;
import io.baton.run.guard.Containment;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.GuardMonitor;
import io.baton.run.guard.GuardReports;
import io.baton.run.guard.Program;
import io.baton.run.guard.ProgramExit;
import io.baton.run.os.Capabilities;
import io.baton.run.os.InheritedEnvironment;
import io.baton.run.os.Spawner;
import io.baton.run.recipe.RecipeMode;
import io.baton.run.stuck.Watchdog;
import io.baton.run.unit.UnitDeadline;
import io.baton.run.unit.UnitWorkload;
import io.baton.run.warm.WarmMode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Joins a group, and keeps a command active and floating addresses in place only while this member
 * holds the lease. This class only wires the parts: {@link io.baton.run.core.SupervisorCore}
 * decides.
 */
public final class Supervisor implements AutoCloseable {
  private static final Duration DEADLINE_REFRESH = Duration.ofMillis(100);
  private static final Duration JOIN_POLL = Duration.ofMillis(50);
  private static final Duration ONE_SECOND = Duration.ofSeconds(1);

  /** How long a command that runs in both roles waits for the group's settings before it starts. */
  private static final Duration JOIN_WAIT = Duration.ofSeconds(3);

  /** The time allowed for closing the agent, in addition to the time to stop the command. */
  private static final Duration CLOSE_ALLOWANCE = Duration.ofSeconds(5);

  /**
   * The number of threads. Each slow periodic task has its own, because the checks and a write to
   * the guard can block.
   */
  private static final int THREADS = 6;

  private final Consumer<String> log;
  private final SystemdNotifier systemd = new SystemdNotifier(System.getenv());
  private final CompletableFuture<String> exit = new CompletableFuture<>();
  private final SupervisorThreads threads = new SupervisorThreads(this::onDefect);
  private final CommandMetrics metrics = new CommandMetrics();
  private final SupervisorDriver driver;
  private final ScheduledExecutorService timers =
      Executors.newScheduledThreadPool(THREADS, SupervisorThreads.FACTORY);
  private final GuardClient guard;
  private final AgentStatus status;
  private final Optional<Workload> command;
  private final Optional<StartProbe> probe;
  private final Optional<AddressKeeper> addresses;
  private final Optional<HangMonitor> watch;
  private final Agent agent;
  private final ProblemLog problems;
  private final String group;

  /** Whether an address or a unit can outlive the guard, so that no death can be proved. */
  private final boolean outlived;

  private boolean closed;

  /** Used only by the periodic liveness report. */
  private boolean roleIsLogged;

  private Supervisor(
      RunSettings settings,
      InheritedEnvironment inheritance,
      List<FloatingAddress> floating,
      AgentBuilder agentBuilder,
      @Nullable Path stateDirectory,
      Consumer<String> log)
      throws IOException, InterruptedException {
    this.log = log;
    group = settings.group();
    Path epochFile = settings.epochFile();
    String guardedFile =
        epochFile == null ? "" : new EpochFileWriter(epochFile).prepare().toString();
    status = new AgentStatus(settings.group(), this::logStatus);
    addresses =
        floating.isEmpty() ? Optional.empty() : Optional.of(new AddressKeeper(floating, status));
    outlived = !floating.isEmpty() || settings.mode() instanceof RunSettings.Units;
    SupervisorMarker marker =
        stateDirectory == null ? null : new SupervisorMarker(stateDirectory, outlived);
    guard = startGuard(settings.containment(), inheritance, marker, guardedFile);
    Path recipe =
        settings.mode() instanceof RunSettings.Replicated replicated ? replicated.recipe() : null;
    problems = recipe == null ? new ProblemLog(log, false) : ProblemLog.forRecipe(log, recipe);
    probe =
        settings.command().stream()
            .findFirst()
            .map(program -> recipe == null ? program : recipe.toString())
            .map(program -> new StartProbe(program, inheritance, guard));
    Optional<Workload> created = Optional.empty();
    boolean started = false;
    try {
      created = Optional.ofNullable(workload(settings, guard, status, metrics));
      command = created;
      if (marker != null) {
        marker.configure(agentBuilder);
      }
      agent =
          configure(agentBuilder, settings, floating)
              .shutdownHook(false)
              .crashWitness(false)
              .start();
      started = true;
    } finally {
      if (!started) {
        created.ifPresent(Workload::close);
        guard.close();
        addresses.ifPresent(AddressKeeper::close);
        if (marker != null) {
          marker.delete();
        }
      }
    }
    if (marker != null) {
      marker.deleteEarlier();
    }
    Supervision member = Supervision.of(agent, group);
    // Under --api, the checks pass in both roles, so they say nothing about the active work.
    if (settings.isCold() || settings.mode() instanceof RunSettings.Api) {
      member.settleUnless(false);
    }
    driver =
        new SupervisorDriver(
            settings.policy(),
            new WorkloadThread(command, threads.worker(), log),
            member,
            threads,
            new Host());
    status.attach(member, driver);
    watch =
        command
            .flatMap(Workload::program)
            .map(program ->
                new HangMonitor(
                    settings, program, status, this::commandHoldsLease, driver::hasSucceeded));
    status.attach(agent);
    AgentMeters.of(agent)
        .orElseThrow()
        .addToPage(meters -> register(meters.child("group", group, "member", settings.member())));
    if (InheritedEnvironment.wasSavedByLauncher()) {
      SignalForwarder.start(
          inheritance,
          signal -> command.ifPresent(each -> each.forward(signal)),
          signal -> driver.post(new Event.ShutDown("")));
    }
  }

  /**
   * Starts the guard and the agent, and returns without waiting for the coordinators.
   *
   * @param environment the variables to add for every program that the guard starts
   * @param floating the addresses to hold while active
   * @param agentBuilder the agent's connection and identity, with the group already named
   * @param stateDirectory null for none
   * @param log receives one line for each event
   * @throws IOException if the guard cannot be started, an address cannot be managed, or the
   *     recipe's check fails
   * @throws IllegalArgumentException if a setting is invalid, or the command delegates its work
   */
  public static Supervisor start(
      RunSettings settings,
      Map<String, String> environment,
      List<FloatingAddress> floating,
      AgentBuilder agentBuilder,
      @Nullable Path stateDirectory,
      Consumer<String> log)
      throws IOException, InterruptedException {
    if (!System.getProperty("os.name", "").equals("Linux")) {
      throw new IOException("baton run needs Linux");
    }
    // The supervisor notifies systemd itself, so the command must not do so.
    InheritedEnvironment inheritance =
        InheritedEnvironment.fromLauncher().with(environment).without(Watchdog.VARIABLES);
    refuseDelegation(settings.command(), inheritance);
    if (!floating.isEmpty()) {
      Capabilities.withholdNetworkCapabilities();
    }
    Supervisor supervisor =
        new Supervisor(settings, inheritance, floating, agentBuilder, stateDirectory, log);
    try {
      if (supervisor.command.isPresent()) {
        supervisor.command.get().attach(supervisor.agent);
      }
      supervisor.systemd.ready();
    } catch (IOException e) {
      supervisor.close();
      throw e;
    }
    supervisor.begin(settings);
    return supervisor;
  }

  /** Makes the guard report the death of this process, unless work can outlive the guard. */
  public void reportCrashes() {
    if (!outlived) {
      GuardReports reports = new GuardReports();
      reports.add(guard);
      reports.follow(agent);
    }
  }

  /** Warns in the cluster's status of checks that do not run. An empty text clears the warning. */
  public void reportChecksNotRun(String text) {
    status.set("checks-not-run", Source.CHECK, Kind.UNCHECKED, text);
  }

  private static void refuseDelegation(List<String> command, InheritedEnvironment inheritance) {
    Optional<DelegatedWork> work =
        DelegatedWork.find(command)
            .or(() ->
                DelegatedWork.findInScripts(command, program -> locate(program, inheritance)));
    if (work.isPresent()) {
      throw new IllegalArgumentException(
          work.get().describe()
              + ", so Baton could not stop it when the lease ends; "
              + work.get().remedy()
              + ". If that step only prepares the service, put it into a script that ends with the service");
    }
  }

  private static String locate(String program, InheritedEnvironment inheritance) {
    try {
      return Spawner.locate(program, inheritance);
    } catch (IOException reportedAtTheStart) {
      return "";
    }
  }

  /** Returns the program of the settings' mode, or null if there are only addresses. */
  static @Nullable Workload workload(
      RunSettings settings, GuardClient guard, AgentStatus status, CommandMetrics metrics)
      throws IOException, InterruptedException {
    return switch (settings.mode()) {
      case RunSettings.Cold _ -> new ColdMode(settings, guard, status, metrics);
      case RunSettings.Warm warm -> new WarmMode(settings, warm, guard, status, metrics);
      case RunSettings.Replicated recipe ->
          RecipeMode.check(settings, recipe, guard, status, metrics);
      case RunSettings.Units(var names) ->
          new UnitWorkload(settings, names, guard, status, metrics);
      case RunSettings.Api(var api) -> new ApiCommand(settings, api, guard, status, metrics);
      case RunSettings.AddressOnly _ -> null;
    };
  }

  private GuardClient startGuard(
      Containment containment,
      InheritedEnvironment inheritance,
      @Nullable SupervisorMarker marker,
      String epochFile)
      throws IOException, InterruptedException {
    try {
      return new GuardClient(
          inheritance, containment, marker == null ? "" : marker.pathForGuard(), epochFile, log);
    } catch (IOException e) {
      if (marker != null) {
        marker.delete();
      }
      throw containment.explain(e);
    }
  }

  private void register(MeterGroup meters) {
    command.ifPresent(each -> metrics.register(meters, each::isCommandRunning));
    addresses.ifPresent(each ->
        meters.flag(
            "baton_run_address_up",
            "Whether the floating IP addresses are on this machine.",
            each::isHeld));
  }

  private AgentBuilder configure(
      AgentBuilder agentBuilder, RunSettings settings, List<FloatingAddress> floating) {
    Map<String, String> variables = LeaseEnvironment.passive(settings).variables();
    if (addresses.isPresent()) {
      agentBuilder
          .listener(
              new AddressRoleListener(
                  addresses.get(),
                  command.map(each -> each.listener(new RoleEvents(each, status))),
                  status))
          .metadata(
              MetadataKeys.FLOATING_IP,
              String.join(",", floating.stream().map(FloatingAddress::cidr).sorted().toList()));
    } else {
      Workload workload = command.orElseThrow();
      workload.listenTo(agentBuilder, new RoleEvents(workload, status));
    }
    agentBuilder
        .emergencyHook(lease -> command.ifPresent(Workload::emergencyStop))
        // A cold command can be checked only while it runs.
        .checksWhileActive(settings.isCold())
        .specCommandRunner(arguments -> checkInGuard(new Program(arguments, variables)));
    command.flatMap(Workload::replicatedService).ifPresent(agentBuilder::replicatedService);
    if (settings.mode() instanceof RunSettings.Units) {
      agentBuilder.metadata(
          MetadataKeys.MIN_TTL_MILLIS, Long.toString(UnitDeadline.MIN_TTL.toMillis()));
    }
    if (settings.hangRestarts() != RunSettings.HangRestarts.NEVER) {
      agentBuilder.metadata(MetadataKeys.RESTART_UNHEALTHY, "true");
    }
    Duration grace = settings.stop().grace();
    return grace == null ? agentBuilder : agentBuilder.closeTimeout(grace.plus(CLOSE_ALLOWANCE));
  }

  private Check checkInGuard(Program program) {
    return () -> {
      ProgramExit exit;
      try {
        exit = guard.runCheck(program);
      } catch (IOException e) {
        throw OwnFailures.reportable(e);
      }
      if (!exit.isSuccess()) {
        throw new ReportableException(
            exit.describe(program.arguments().get(0)), FailureText.asCause(exit.outputForLog()));
      }
    };
  }

  private void begin(RunSettings settings) throws InterruptedException {
    if (!settings.command().isEmpty()) {
      Containment containment = settings.containment();
      log.accept(
          "containment: " + containment.optionValue() + " (" + containment.guarantee() + ")");
    }
    if (command.isPresent()) {
      schedulePeriodically(DEADLINE_REFRESH, command.get()::refreshDeadline);
    }
    if (addresses.isPresent()) {
      status.setWithheld(true);
      checkGroupOnce();
    }
    schedulePeriodically(ONE_SECOND, new GuardMonitor(guard, log));
    schedulePeriodically(ONE_SECOND, () -> guard.lastingStartFailure().ifPresent(status::abort));
    schedulePeriodically(systemd.interval(), this::reportLiveness);
    // The first results must reach the coordinators no later than the readiness.
    runNowAndEverySecond(this::probeStart);
    runNowAndEverySecond(new StandbyCheck(settings, command, guard, status, this::holdsLease));
    if (watch.isPresent()) {
      schedulePeriodically(Silence.SAMPLE_INTERVAL, watch.get());
      if (!settings.isCold()) {
        awaitGroupSettings();
      }
    }
    driver.start();
    if (command.isEmpty()) {
      status.ready();
    }
  }

  /** The command's environment depends on {@code max-silence}, but it starts without it too. */
  private void awaitGroupSettings() throws InterruptedException {
    MonotonicDeadline deadline = MonotonicDeadline.after(JOIN_WAIT);
    while (status.groupTimes().isEmpty() && !deadline.hasPassed()) {
      Thread.sleep(JOIN_POLL.toMillis() / 5);
    }
  }

  private void runNowAndEverySecond(Runnable task) {
    task.run();
    schedulePeriodically(ONE_SECOND, task);
  }

  private void schedulePeriodically(Duration period, Runnable task) {
    var _ =
        timers.scheduleWithFixedDelay(
            new VitalTask(task, status::abort),
            period.toMillis(),
            period.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  /**
   * Tests whether the member could become active. The command of an active member is not tested,
   * because it is already running and a failed test would cause a needless failover.
   */
  private void probeStart() {
    try {
      String problem = commandHoldsLease() || probe.isEmpty() ? "" : probe.get().findProblem();
      status.set(
          "program-unusable", Source.STANDBY, Kind.FAILING, commandHoldsLease() ? "" : problem);
      if (problem.isEmpty() || commandHoldsLease()) {
        problem = addresses.map(AddressKeeper::findProblem).orElse("");
      }
      if (problem.isEmpty()) {
        problem = command.map(Workload::findProblem).orElse("");
      }
      status.set(
          "start-problem",
          Source.SERVICE,
          Kind.FAILING,
          problem.isEmpty() ? systemd.problem() : problem);
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean holdsLease() {
    return commandHoldsLease() || !agent.group(group).leases().isEmpty();
  }

  private boolean commandHoldsLease() {
    return command.filter(Workload::holdsLease).isPresent();
  }

  /**
   * Unsafe settings at the first join are a usage error. Later ones only make the member UNHEALTHY.
   */
  private void checkGroupOnce() {
    Optional<String> obstacle = status.floatingIpObstacle();
    if (obstacle.isEmpty()) {
      var _ = timers.schedule(this::checkGroupOnce, JOIN_POLL.toMillis(), TimeUnit.MILLISECONDS);
    } else if (obstacle.get().isEmpty()) {
      status.setWithheld(false);
    } else {
      status.refuse("--ip: cannot use the group " + group + ": " + obstacle.get());
    }
  }

  private void reportLiveness() {
    if (!agent.isBroken()) {
      systemd.keepAlive();
    }
    problems.sample(agent.problems());
    logStandbyOnce();
  }

  /** Confirms the start of a member that begins as a standby, and so has no role change to log. */
  private void logStandbyOnce() {
    GroupHandle member = agent.group(group);
    if (!member.leases().isEmpty()) {
      roleIsLogged = true;
    } else if (!roleIsLogged && agent.problems().isEmpty() && member.activeMember().isPresent()) {
      roleIsLogged = true;
      log.accept("joined group " + group + " as a standby");
    }
  }

  private void logStatus(String line) {
    systemd.send("STATUS=" + line);
    log.accept(line);
  }

  /**
   * Blocks until the supervisor has shut down: its command has completed its work, or a signal has
   * asked for that.
   *
   * @return why the supervisor has to be restarted, or empty after a regular end
   * @throws IllegalArgumentException if the group is unsafe for the floating addresses or the units
   */
  public Optional<String> await() throws InterruptedException {
    String error;
    try {
      error = exit.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the exit never completes exceptionally", e);
    }
    if (!status.refusal().isEmpty()) {
      throw new IllegalArgumentException(status.refusal());
    }
    return Optional.of(error).filter(why -> !why.isEmpty());
  }

  /** Shuts down as {@link io.baton.run.core.StopSequence} says, and waits for the last output. */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    driver.post(new Event.ShutDown(""));
    var _ = exit.join();
    timers.shutdownNow();
    threads.close();
    watch.ifPresent(HangMonitor::close);
    guard.close();
  }

  /** Without its loop, the supervisor can only exit. The guard then kills the command. */
  private void onDefect(String why) {
    command.ifPresent(Workload::emergencyStop);
    exit.complete(why + "; restart baton run");
  }

  private final class Host implements SupervisorDriver.Host {
    @Override
    public void log(String line) {
      logStatus(line);
    }

    @Override
    public void count(Effect.Counter counter) {
      metrics.count(counter);
    }

    @Override
    public void leave(Runnable onLeft) {
      Runnable leave =
          () -> {
            // The agent has a timeout of its own, which covers the group's demote deadline.
            systemd.stopping(MonotonicDeadline.NONE);
            command.ifPresent(Workload::prepareShutdown);
            agent.close();
            command.ifPresent(
                each -> systemd.stopping(MonotonicDeadline.after(each.shutdownGrace())));
            addresses.ifPresent(AddressKeeper::close);
            schedulePeriodically(ONE_SECOND, this::exitIfUnkillable);
            onLeft.run();
          };
      SupervisorThreads.FACTORY.newThread(new VitalTask(leave, Supervisor.this::onDefect)).start();
    }

    /**
     * A process that outlives SIGKILL runs none of its own code again, so it can be left behind.
     */
    private void exitIfUnkillable() {
      if (watch.filter(HangMonitor::isUnkillable).isPresent()) {
        log.accept("warning: exiting although the program has not ended after SIGKILL");
        exit("");
      }
    }

    @Override
    public void exit(String error) {
      exit.complete(error);
    }
  }
}
