package io.baton.cli.command.sidecar;

import io.baton.cli.command.Subcommand;
import io.baton.files.internal.fitness.TrackRecord;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.run.RunSettings;
import io.baton.run.Supervisor;
import io.baton.run.os.Signal;
import io.baton.run.recipe.RecipeLocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** Runs a supervisor in this process until the command has finished or a signal shuts it down. */
@Command(
    name = "run",
    abbreviateSynopsis = true,
    description = {
      "Run a command only while this member of the group is active.",
      "The command runs on one machine at a time. If it or its machine fails, another member takes"
          + " over. SIGHUP, SIGQUIT, SIGUSR1, SIGUSR2 and SIGWINCH are forwarded to it."
    })
public final class RunCommand extends Subcommand implements Callable<Integer> {
  @Spec @Nullable CommandSpec spec;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "GROUP",
      description = "Group to join. It must exist, unless --file or --create-group is given.")
  String group = "";

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "COMMAND",
      description =
          "The program and its arguments, after --. No shell is involved. Optional with --ip or --unit.")
  List<String> command = List.of();

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description =
          "A service file, with the group, the command and these options. The command line"
              + " overrides it. A missing group is created, and an existing one is never changed.")
  @Nullable Path file;

  @Mixin RunMemberOptions member = new RunMemberOptions();

  @Option(
      names = "--environment",
      paramLabel = "NAME=VALUE",
      description =
          "A variable for the command, its hooks and its checks, which is never sent to the"
              + " coordinators. May be repeated. Not with --recipe or --unit.")
  Map<String, String> environment = new LinkedHashMap<>();

  @Mixin FloatingIpOptions floatingIp = new FloatingIpOptions();

  @Option(
      names = "--forking",
      description =
          "Follow whatever process the command leaves behind at status 0. Without this, a daemon is"
              + " followed only if it is less than 90s old by then, and never with --recipe.")
  boolean forking;

  @Mixin UnitOptions units = new UnitOptions();

  @Mixin ApiOptions api = new ApiOptions();

  @Mixin ContainmentOption containment = new ContainmentOption();

  @Mixin CrashWitnessOption crashWitness = new CrashWitnessOption();

  @Option(
      names = "--recipe",
      paramLabel = "NAME|PATH",
      description =
          "Run a replicated service, as the primary while active and otherwise as a replica: postgres,"
              + " redis, valkey, or the path of your own recipe. Needs --address, and a group with"
              + " `replication`. The command is restarted even if it exits with status 0.")
  @Nullable String recipe;

  @Option(
      names = "--warm",
      description =
          "Keep the command running in both roles, and switch it with --on-active and --on-passive."
              + " It is killed and restarted if it does not become passive in time.")
  boolean warm;

  @Option(
      names = "--on-active",
      paramLabel = "SIGNAL|URL|LINE",
      description =
          "How to make a warm command active: a signal such as SIGUSR1, a URL that responds to a"
              + " POST with 2xx, or a shell command line that exits with status 0.")
  String onActive = "";

  @Option(
      names = "--on-passive",
      paramLabel = "SIGNAL|URL|LINE",
      description =
          "How to make a warm command passive, in the same forms as --on-active. This also runs"
              + " after each start, so it must succeed if the command is already passive. A signal"
              + " is not acknowledged, so the next member waits for all of --stop-grace, or for up"
              + " to one TTL without that option.")
  String onPassive = "";

  @Option(
      names = "--starts-passive",
      description =
          "The warm command is always passive when it starts, even after a crash while it was"
              + " active, so do not run --on-passive after a start.")
  boolean startsPassive;

  @Option(
      names = "--start-timeout",
      paramLabel = "DURATION",
      description =
          "How long --on-passive or --on-active is retried if it fails after the command has"
              + " started. With --recipe, how long a primary may take to recover from a crash"
              + " before the group fails over. Default: 30s.")
  Duration startTimeout = RunSettings.Warm.DEFAULT_START_TIMEOUT;

  @Option(
      names = "--linger",
      paramLabel = "DURATION",
      description =
          "How long the command keeps running at the start of a handover, so that load balancers"
              + " can route away from it. Default: 50ms.")
  Duration linger = Duration.ofMillis(50);

  @Option(
      names = "--stop-signal",
      paramLabel = "SIGNAL",
      description = "The signal that stops the command gracefully. Default: TERM, or the recipe's.")
  @Nullable String stopSignal;

  @Option(
      names = "--stop-grace",
      paramLabel = "DURATION",
      description =
          "How long the command may take to stop, or to become passive, before it is killed. A"
              + " planned handover is also limited by the group's demote-deadline. Default: that"
              + " deadline, whose own default is 10s.")
  @Nullable Duration stopGrace;

  @Option(
      names = "--restarts",
      paramLabel = "N",
      description =
          "How often a crashed command is restarted in place before the group fails over. A failed"
              + " start fails over at once. If the command exits with status 0 after a successful"
              + " start, so does baton run. Default: ${DEFAULT-VALUE}.")
  int restarts = TrackRecord.TOLERATED_FAILURES;

  @Option(
      names = "--restart-window",
      paramLabel = "DURATION",
      description =
          "The period in which --restarts are counted. Default: until the command has worked for a"
              + " minute, plus the group's max-silence; with --recipe, 1m.")
  @Nullable Duration restartWindow;

  @Option(
      names = "--restart-unhealthy",
      negatable = true,
      description =
          "A program that hangs for 30 s is restarted by default, unless another member takes over"
              + " or the group is paused. With this option, it is also restarted as soon as a check"
              + " of its own port has failed without a response. The negated form restarts nothing.")
  @Nullable Boolean restartUnhealthy;

  @Option(
      names = "--epoch-file",
      paramLabel = "FILE",
      description =
          "Where to write BATON_GROUP, BATON_MEMBER, BATON_EPOCH and BATON_RESOURCE while active.")
  @Nullable Path epochFile;

  @Option(
      names = "--standby-check",
      paramLabel = "LINE",
      description =
          "A shell command line that tests whether this member could take over, such as 'nginx -t'."
              + " It runs every 10s on a standby. While it fails, planned moves skip the member,"
              + " and a failover chooses it last.")
  String standbyCheck = "";

  @Option(
      names = "--standby-check-timeout",
      paramLabel = "DURATION",
      description =
          "How long --standby-check may run before it is killed and has failed. Default: 10s.")
  @Nullable Duration standbyCheckTimeout;

  @Override
  public Integer call() throws InterruptedException {
    if (file != null) {
      new ServiceFileRun(context, this, file).execute();
    } else if (group.isEmpty()) {
      throw CommandFailure.usage("missing GROUP; give it, or a service file with -f FILE");
    } else {
      execute();
    }
    return ExitCode.OK.number();
  }

  ParseResult parsed() {
    return Objects.requireNonNull(spec).commandLine().getParseResult();
  }

  /** Throws the usage errors that an installed service would report only in its log. */
  void check() {
    units.validate(parsed(), command);
    try {
      var _ =
          List.of(
              api.applyTo(settings(), context),
              floatingIp.parse(),
              member.agent(context, group, false));
    } catch (IOException | IllegalArgumentException e) {
      throw CommandFailure.usage(String.valueOf(e.getMessage()));
    }
  }

  void execute() throws InterruptedException {
    units.validate(parsed(), command);
    try {
      if (units.install) {
        check();
      }
      if (units.install || units.uninstall) {
        units.setUp(context, group, parsed());
      } else {
        supervise();
      }
    } catch (IOException
        | UncheckedIOException
        | IllegalArgumentException
        | IllegalStateException e) {
      throw CommandFailure.usage(String.valueOf(e.getMessage()));
    }
  }

  private void supervise() throws IOException, InterruptedException {
    try (Supervisor supervisor =
        Supervisor.start(
            api.applyTo(settings(), context),
            environment,
            floatingIp.parse(),
            member.agent(context, group, recipe != null),
            member.prepareStateDirectory(),
            context::notice)) {
      if (!crashWitness.off) {
        supervisor.reportCrashes();
      }
      // Only a JVM that the launcher script did not start runs this hook for SIGTERM.
      Thread hook = new Thread(() -> shutDown(supervisor), "baton-shutdown");
      Runtime.getRuntime().addShutdownHook(hook);
      Optional<Thread> drift = reportDrift(supervisor);
      try {
        Optional<String> defect = supervisor.await();
        if (defect.isPresent()) {
          throw new CommandFailure(ExitCode.FAILED, defect.get());
        }
      } finally {
        drift.ifPresent(Thread::interrupt);
        Runtime.getRuntime().removeShutdownHook(hook);
      }
    }
  }

  private Optional<Thread> reportDrift(Supervisor supervisor) {
    if (file == null || member.service == null) {
      return Optional.empty();
    }
    DriftReporter reporter =
        new DriftReporter(context, file, member.service, supervisor::reportChecksNotRun);
    return Optional.of(Thread.ofPlatform().daemon().name("baton-drift").start(reporter));
  }

  private void checkEnvironment() {
    if (!environment.isEmpty() && (recipe != null || !units.names.isEmpty())) {
      throw CommandFailure.usage(
          "--environment cannot be used with --recipe or --unit; set the variables for baton run"
              + " itself, or in the unit");
    }
    for (String name : environment.keySet()) {
      if (!name.matches("[A-Za-z_][A-Za-z0-9_]*")) {
        throw CommandFailure.usage("--environment: '" + name + "' is not the name of a variable");
      }
      if (name.startsWith("BATON_")) {
        throw CommandFailure.usage(
            "--environment: " + name + " is one of Baton's variables; set it for baton run itself");
      }
    }
  }

  private void shutDown(Supervisor supervisor) {
    supervisor.close();
    context.streams().err().close(); // waits for the last lines
    Runtime.getRuntime().halt(ExitCode.OK.number());
  }

  private RunSettings settings() throws IOException {
    if (command.isEmpty() && floatingIp.addresses.isEmpty() && units.names.isEmpty()) {
      throw CommandFailure.usage(
          "missing COMMAND; give it after -- or as run.command in a service file, or use --ip to hold only an address");
    }
    if (command.isEmpty() && (warm || forking || recipe != null || epochFile != null)) {
      throw CommandFailure.usage("--warm, --forking, --recipe and --epoch-file need a command");
    }
    if (Boolean.TRUE.equals(restartUnhealthy) && recipe != null) {
      throw CommandFailure.usage(
          "--restart-unhealthy cannot be used with --recipe, whose probes decide when to restart"
              + " the service");
    }
    if (Boolean.TRUE.equals(restartUnhealthy) && command.isEmpty() && units.names.isEmpty()) {
      throw CommandFailure.usage("--restart-unhealthy needs a command or --unit");
    }
    if (member.surviveOutages && !(units.names.isEmpty() && floatingIp.addresses.isEmpty())) {
      throw CommandFailure.usage(
          "--survive-outages cannot be used with --unit or --ip, because the peers' promises are too"
              + " short to keep a unit or an address; run three coordinators instead");
    }
    if (restarts < 0) {
      throw CommandFailure.usage("--restarts: must not be negative");
    }
    checkEnvironment();
    RunSettings.Mode mode = mode();
    if (warm ? onActive.isEmpty() || onPassive.isEmpty() : !(onActive + onPassive).isEmpty()) {
      throw CommandFailure.usage("--warm, --on-active and --on-passive must be used together");
    }
    if (startsPassive && !warm) {
      throw CommandFailure.usage("--starts-passive needs --warm");
    }
    if (standbyCheckTimeout != null && standbyCheck.isEmpty()) {
      throw CommandFailure.usage("--standby-check-timeout needs --standby-check");
    }
    return new RunSettings(
        group,
        member.id(context),
        command,
        forking,
        containment.level(),
        mode,
        new RunSettings.Stop(stopSignal(), linger, stopGrace),
        restarts,
        restartWindow,
        hangRestarts(mode),
        epochFile,
        standbyCheck.isEmpty()
            ? null
            : new RunSettings.CheckLine(
                standbyCheck,
                Objects.requireNonNullElse(standbyCheckTimeout, Duration.ofSeconds(10))));
  }

  private RunSettings.Mode mode() throws IOException {
    if (recipe != null) {
      return replicated(recipe);
    }
    if (warm) {
      return new RunSettings.Warm(onActive, onPassive, startTimeout, startsPassive);
    }
    if (!units.names.isEmpty()) {
      return new RunSettings.Units(units.names);
    }
    return command.isEmpty() ? new RunSettings.AddressOnly() : new RunSettings.Cold();
  }

  private RunSettings.Replicated replicated(String nameOrPath) throws IOException {
    if (warm || !(onActive + onPassive).isEmpty()) {
      throw CommandFailure.usage(
          "--recipe cannot be used with --warm, --on-active or --on-passive, because the recipe"
              + " switches the service's role");
    }
    if (member.address.isEmpty()) {
      throw CommandFailure.usage(
          "--recipe needs --address HOST:PORT, at which the other members reach this service");
    }
    return new RunSettings.Replicated(
        RecipeLocator.locate(nameOrPath), member.address, startTimeout, stopSignal == null);
  }

  private Signal stopSignal() {
    return Signal.parse(stopSignal == null ? "TERM" : stopSignal)
        .orElseThrow(() ->
            CommandFailure.usage(
                "--stop-signal: '" + stopSignal + "' is not a signal, such as TERM or INT"));
  }

  private RunSettings.HangRestarts hangRestarts(RunSettings.Mode mode) {
    if (restartUnhealthy != null) {
      return restartUnhealthy ? RunSettings.HangRestarts.EARLY : RunSettings.HangRestarts.NEVER;
    }
    return recipe != null || mode instanceof RunSettings.AddressOnly
        ? RunSettings.HangRestarts.NEVER
        : RunSettings.HangRestarts.AT_THE_LIMIT;
  }
}
