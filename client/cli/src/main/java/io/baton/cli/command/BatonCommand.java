package io.baton.cli.command;

import io.baton.cli.command.access.AccessChangeCommand;
import io.baton.cli.command.access.AccessCommands;
import io.baton.cli.command.access.AccessEnableCommand;
import io.baton.cli.command.access.AccessGrantCommand;
import io.baton.cli.command.access.AccessListCommand;
import io.baton.cli.command.access.AccessProposeCommand;
import io.baton.cli.command.access.AccessTokenCommand;
import io.baton.cli.command.access.CertsCommands;
import io.baton.cli.command.access.CertsInitCommand;
import io.baton.cli.command.access.CertsIssueCommand;
import io.baton.cli.command.access.CertsRenewCommand;
import io.baton.cli.command.bundle.BundleClusterCommand;
import io.baton.cli.command.bundle.BundleCommands;
import io.baton.cli.command.bundle.BundleCoordinatorCommand;
import io.baton.cli.command.bundle.BundleLayoutCommand;
import io.baton.cli.command.bundle.BundleServiceCommand;
import io.baton.cli.command.bundle.InstallCommand;
import io.baton.cli.command.cluster.BootstrapCommand;
import io.baton.cli.command.cluster.ClusterCommands;
import io.baton.cli.command.cluster.CoordinatorAddCommand;
import io.baton.cli.command.cluster.CoordinatorCommands;
import io.baton.cli.command.cluster.CoordinatorListCommand;
import io.baton.cli.command.cluster.CoordinatorRejoinCommand;
import io.baton.cli.command.cluster.CoordinatorRemoveCommand;
import io.baton.cli.command.cluster.CoordinatorReplaceCommand;
import io.baton.cli.command.cluster.CoordinatorTransferCommand;
import io.baton.cli.command.cluster.LogLevelCommand;
import io.baton.cli.command.cluster.RaiseLevelCommand;
import io.baton.cli.command.cluster.RecoverCommand;
import io.baton.cli.command.cluster.SnapshotCommands;
import io.baton.cli.command.cluster.SnapshotRestoreCommand;
import io.baton.cli.command.cluster.SnapshotSaveCommand;
import io.baton.cli.command.cluster.SnapshotVerifyCommand;
import io.baton.cli.command.failover.AckCommand;
import io.baton.cli.command.failover.DrainCommand;
import io.baton.cli.command.failover.FailoverCommand;
import io.baton.cli.command.failover.PauseCommand;
import io.baton.cli.command.failover.RebalanceCommand;
import io.baton.cli.command.failover.ResumeCommand;
import io.baton.cli.command.failover.RevokeCommand;
import io.baton.cli.command.failover.SwitchoverCommand;
import io.baton.cli.command.failover.UndrainCommand;
import io.baton.cli.command.group.ApplyCommand;
import io.baton.cli.command.group.GroupCommands;
import io.baton.cli.command.group.GroupCreateCommand;
import io.baton.cli.command.group.GroupDeleteCommand;
import io.baton.cli.command.group.GroupDescribeCommand;
import io.baton.cli.command.group.GroupDiffCommand;
import io.baton.cli.command.group.GroupEditCommand;
import io.baton.cli.command.group.GroupSetCommand;
import io.baton.cli.command.group.JobDeleteCommand;
import io.baton.cli.command.group.JobResumeCommand;
import io.baton.cli.command.group.JobRunCommand;
import io.baton.cli.command.group.JobSuspendCommand;
import io.baton.cli.command.group.LockReleaseCommand;
import io.baton.cli.command.inspect.DoctorCommand;
import io.baton.cli.command.inspect.ExplainCommand;
import io.baton.cli.command.inspect.GroupsCommand;
import io.baton.cli.command.inspect.HistoryCommand;
import io.baton.cli.command.inspect.JobsCommand;
import io.baton.cli.command.inspect.LeasesCommand;
import io.baton.cli.command.inspect.LocksCommand;
import io.baton.cli.command.inspect.MembersCommand;
import io.baton.cli.command.inspect.StatusCommand;
import io.baton.cli.command.inspect.TimelineCommand;
import io.baton.cli.command.inspect.TopCommand;
import io.baton.cli.command.inspect.WaitCommand;
import io.baton.cli.command.inspect.WatchCommand;
import io.baton.cli.command.replica.ForgetCommand;
import io.baton.cli.command.replica.RecloneCommand;
import io.baton.cli.command.replica.RestartCommand;
import io.baton.cli.command.sidecar.BalancerCommands;
import io.baton.cli.command.sidecar.CronCommand;
import io.baton.cli.command.sidecar.HaproxyCommand;
import io.baton.cli.command.sidecar.KubernetesCommand;
import io.baton.cli.command.sidecar.LockCommand;
import io.baton.cli.command.sidecar.OnceCommand;
import io.baton.cli.command.sidecar.ProxyCommand;
import io.baton.cli.command.sidecar.RunCommand;
import io.baton.cli.command.sidecar.RunHelp;
import io.baton.cli.command.sidecar.WitnessCommand;
import io.baton.cli.output.OutputFormat;
import io.baton.cli.output.ProcessStreams;
import io.baton.cli.text.TimeArgument;
import io.baton.files.Quantities;
import io.baton.operator.internal.EnumNames;
import io.baton.proto.v1.Cause;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The root command. It defines the global options, which may appear before or after the subcommand.
 */
@Command(
    name = "baton",
    description = "Manage leader election and failover for services.",
    synopsisSubcommandLabel = "SUBCOMMAND",
    footer = {
      "",
      "Exit codes: 0 success, 1 failure, 2 usage error, 3 no coordinator reachable, 4 no leader or"
          + " quorum, 5 precondition failed, 6 not found, 7 timed out waiting, 8 permission denied,"
          + " 130/143 interrupted. status --check and doctor also use 10 WARNING and 11 DOWN, and restart uses 10.",
      "Set $BATON_CREDENTIALS to the directory that contains your certificate or token.",
      "All times are UTC. Run \"baton SUBCOMMAND --help\" for details."
    })
public final class BatonCommand implements Runnable {
  private static final List<String> SUBCOMMANDS = HelpSection.allSubcommands();

  /** The maximum width of help text. Longer lines are hard to read. */
  private static final int MAX_HELP_WIDTH = 100;

  private static final int MIN_HELP_WIDTH = 80;

  static final String DEFAULT_ENDPOINTS = "127.0.0.1:7000";

  @Option(
      names = {"-e", "--endpoints"},
      paramLabel = "HOST:PORT,...",
      scope = ScopeType.INHERIT,
      description =
          "Coordinator addresses. One reachable coordinator is enough. Default: $BATON_ENDPOINTS,"
              + " those in $BATON_CREDENTIALS, or 127.0.0.1:7000. Subcommands that join no group"
              + " first try ~/.config/baton/default and /etc/baton.")
  String endpoints = "";

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      scope = ScopeType.INHERIT,
      description =
          "Output format: table (fits the terminal), wide (all columns), json or yaml."
              + " json=v2 is the same as json. Default: table.")
  OutputFormat output = OutputFormat.table;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      scope = ScopeType.INHERIT,
      description =
          "Request timeout, such as 500ms or 1m. Subcommands that wait longer state their own"
              + " default at the end of their help. Default: 5s, which most subcommands extend to 20s"
              + " while a coordinator is slow to respond.")
  Duration timeout = Duration.ZERO;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Show this help and exit.")
  boolean help;

  @CommandLine.Spec CommandLine.Model.@Nullable CommandSpec spec;

  BatonCommand() {}

  /**
   * Builds the picocli command line. Only the subcommands that appear in the arguments are
   * registered, because building all of them takes longer than running one. All are registered if
   * the arguments name none, or request help.
   */
  public static CommandLine commandLine(ProcessStreams streams, String... arguments) {
    BatonCommand root = new BatonCommand();
    List<String> words = List.of(arguments);
    Set<String> named = new LinkedHashSet<>(SUBCOMMANDS);
    boolean wantsHelp = words.contains("--help") || words.contains("-h");
    if (!wantsHelp) {
      named.retainAll(words);
    }
    CommandLine line = new CommandLine(root);
    for (String name : named.isEmpty() ? SUBCOMMANDS : named) {
      line.addSubcommand(name, createSubcommand(name, streams, words));
    }
    provideContext(line, new CliContext(streams, root));
    boolean mayPrintHelp = named.isEmpty() || wantsHelp;
    if (mayPrintHelp) {
      RootHelp.applyTo(line.getCommandSpec().usageMessage());
      RunHelp.applyTo(Objects.requireNonNull(line.getSubcommands().get("run")).getCommandSpec());
    }
    return configureParser(line)
        .setUsageHelpWidth(mayPrintHelp ? helpWidth(streams) : MIN_HELP_WIDTH);
  }

  private static void provideContext(CommandLine line, CliContext context) {
    if (line.getCommand() instanceof Subcommand command) {
      command.context = context;
    }
    line.getSubcommands().values().forEach(child -> provideContext(child, context));
  }

  private static CommandLine configureParser(CommandLine line) {
    return line.setExpandAtFiles(false)
        .registerConverter(Duration.class, converter(BatonCommand::duration))
        .registerConverter(Path.class, FileArgument::parsePath)
        .registerConverter(
            Instant.class, converter(text -> TimeArgument.parse(text, Instant.now())))
        .registerConverter(OutputFormat.class, converter(OutputFormat::parse))
        .registerConverter(Cause.class, BatonCommand::cause);
  }

  private static int helpWidth(ProcessStreams streams) {
    return Math.max(MIN_HELP_WIDTH, Math.min(streams.display().columns(), MAX_HELP_WIDTH));
  }

  private static Object createSubcommand(String name, ProcessStreams streams, List<String> words) {
    return switch (name) {
      case "status" -> new StatusCommand();
      case "doctor" -> new DoctorCommand();
      case "top" -> new TopCommand();
      case "members" -> new MembersCommand();
      case "groups" -> new GroupsCommand();
      case "group" -> group();
      case "apply" -> new ApplyCommand();
      case "leases" -> new LeasesCommand();
      case "locks" -> locks(words);
      case "jobs" -> jobs(words);
      case "watch" -> new WatchCommand();
      case "history" -> new HistoryCommand();
      case "timeline" -> new TimelineCommand();
      case "switchover" -> new SwitchoverCommand();
      case "failover" -> new FailoverCommand();
      case "revoke" -> new RevokeCommand();
      case "drain" -> new DrainCommand();
      case "rebalance" -> new RebalanceCommand();
      case "undrain" -> new UndrainCommand();
      case "restart" -> new RestartCommand();
      case "reclone" -> new RecloneCommand();
      case "forget" -> new ForgetCommand();
      case "pause" -> new PauseCommand();
      case "resume" -> new ResumeCommand();
      case "wait" -> new WaitCommand();
      case "ack" -> new AckCommand();
      case "explain" -> new ExplainCommand();
      case "coordinator" -> coordinator();
      case "cluster" -> cluster();
      case "log-level" -> new LogLevelCommand();
      case "access" -> access();
      case "certs" -> certs();
      case "bundle" -> bundle();
      case "install" -> new InstallCommand(other -> commandLine(streams, other).parseArgs(other));
      case "snapshot" -> snapshot();
      case "recover" -> new RecoverCommand();
      case "run" -> new RunCommand();
      case "cron" -> new CronCommand();
      case "once" -> new OnceCommand();
      case "lock" -> new LockCommand();
      case "witness" -> new WitnessCommand();
      case "proxy" -> new ProxyCommand();
      case "lb" -> balancer();
      case "server" -> new ServerCommand();
      case "version" -> new VersionCommand();
      default -> throw new IllegalArgumentException(name);
    };
  }

  private static CommandLine group() {
    return new CommandLine(new GroupCommands())
        .addSubcommand("create", new GroupCreateCommand())
        .addSubcommand("describe", new GroupDescribeCommand())
        .addSubcommand("set", new GroupSetCommand())
        .addSubcommand("edit", new GroupEditCommand())
        .addSubcommand("diff", new GroupDiffCommand())
        .addSubcommand("delete", new GroupDeleteCommand());
  }

  private static CommandLine locks(List<String> words) {
    CommandLine locks = new CommandLine(new LocksCommand());
    return words.contains("release") && isListing(new LocksCommand(), words)
        ? locks
        : locks.addSubcommand("release", new LockReleaseCommand());
  }

  /**
   * Returns whether the arguments are a complete {@code baton locks [GROUP]} or {@code baton jobs
   * [GROUP]}. A group may be called "release" or "run", which picocli would always take for the
   * subcommand.
   */
  private static boolean isListing(ClusterSubcommand command, List<String> words) {
    CommandLine listing = new CommandLine(new BatonCommand()).addSubcommand(command);
    try {
      return configureParser(listing)
          .parseArgs(words.toArray(String[]::new))
          .asCommandLineList()
          .stream()
          .noneMatch(CommandLine::isUsageHelpRequested);
    } catch (CommandLine.ParameterException otherCommand) {
      return false;
    }
  }

  private static CommandLine jobs(List<String> words) {
    CommandLine jobs = new CommandLine(new JobsCommand());
    if (Stream.of("run", "suspend", "resume").noneMatch(words::contains)
        || !isListing(new JobsCommand(), words)) {
      jobs.addSubcommand("run", new JobRunCommand())
          .addSubcommand("suspend", new JobSuspendCommand())
          .addSubcommand("resume", new JobResumeCommand());
    }
    return jobs.addSubcommand("delete", new JobDeleteCommand());
  }

  private static CommandLine coordinator() {
    return new CommandLine(new CoordinatorCommands())
        .addSubcommand("list", new CoordinatorListCommand())
        .addSubcommand("add", new CoordinatorAddCommand())
        .addSubcommand("replace", new CoordinatorReplaceCommand())
        .addSubcommand("remove", new CoordinatorRemoveCommand())
        .addSubcommand("rejoin", new CoordinatorRejoinCommand())
        .addSubcommand("transfer", new CoordinatorTransferCommand());
  }

  private static CommandLine cluster() {
    return new CommandLine(new ClusterCommands())
        .addSubcommand("bootstrap", new BootstrapCommand())
        .addSubcommand("raise-level", new RaiseLevelCommand());
  }

  private static CommandLine access() {
    return new CommandLine(new AccessCommands())
        .addSubcommand("list", new AccessListCommand())
        .addSubcommand("grant", new AccessGrantCommand())
        .addSubcommand("token", new AccessTokenCommand())
        .addSubcommand("revoke", new AccessChangeCommand.Revoke())
        .addSubcommand("propose", new AccessProposeCommand())
        .addSubcommand("enable", new AccessEnableCommand())
        .addSubcommand("disable", new AccessChangeCommand.Disable());
  }

  private static CommandLine certs() {
    return new CommandLine(new CertsCommands())
        .addSubcommand("init", new CertsInitCommand())
        .addSubcommand("issue", new CertsIssueCommand())
        .addSubcommand("renew", new CertsRenewCommand());
  }

  private static CommandLine bundle() {
    return new CommandLine(new BundleCommands())
        .addSubcommand("cluster", new BundleClusterCommand())
        .addSubcommand("service", new BundleServiceCommand())
        .addSubcommand("coordinator", new BundleCoordinatorCommand())
        .addSubcommand("layout", new BundleLayoutCommand());
  }

  private static CommandLine snapshot() {
    return new CommandLine(new SnapshotCommands())
        .addSubcommand("save", new SnapshotSaveCommand())
        .addSubcommand("verify", new SnapshotVerifyCommand())
        .addSubcommand("restore", new SnapshotRestoreCommand());
  }

  private static CommandLine balancer() {
    return new CommandLine(new BalancerCommands())
        .addSubcommand("haproxy", new HaproxyCommand())
        .addSubcommand("kubernetes", new KubernetesCommand());
  }

  /** Reports an invalid value as picocli expects it, so that the message names the option. */
  private static <T> ITypeConverter<T> converter(Function<String, T> parser) {
    return text -> {
      try {
        return parser.apply(text);
      } catch (IllegalArgumentException invalid) {
        throw new CommandLine.TypeConversionException(String.valueOf(invalid.getMessage()));
      }
    };
  }

  private static Duration duration(String text) {
    Duration duration = Quantities.duration(text);
    if (duration.isZero()) {
      throw new IllegalArgumentException("'" + text + "' must be greater than zero");
    }
    return duration;
  }

  private static Cause cause(String text) {
    return EnumNames.cause(text)
        .orElseThrow(() ->
            new CommandLine.TypeConversionException(
                "'" + text + "' is not a valid cause; use one of " + EnumNames.causes()));
  }

  /** Returns the error message for an unknown subcommand, with a suggestion if there is one. */
  public static String unknownSubcommandMessage(String word) {
    return "unknown subcommand '" + word + "'" + ArgumentAliases.suggestion(word, SUBCOMMANDS);
  }

  @Override
  public void run() {
    throw new CommandLine.ParameterException(
        Objects.requireNonNull(spec).commandLine(), "missing subcommand");
  }
}
