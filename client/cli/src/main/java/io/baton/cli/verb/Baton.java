package io.baton.cli.verb;

import io.baton.cli.text.Moment;
import io.baton.files.Quantities;
import io.baton.operator.internal.Words;
import io.baton.proto.v1.Cause;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The command itself: the options that every verb takes, before it or after it. */
@Command(
    name = "baton",
    description = "Decides which copy of a service is active.",
    synopsisSubcommandLabel = "VERB",
    commandListHeading = "%nVerbs:%n",
    footer = {
      "",
      "Exit codes: 0 done, 1 failed, 2 usage, 3 no coordinator reachable, "
          + "4 no leader or quorum, 5 precondition failed, 6 not found, "
          + "7 waiting ran out of time, 8 permission denied, 130/143 interrupted; "
          + "of status --check and doctor: 10 WARNING, 11 DOWN.",
      "$BATON_CREDENTIALS names the directory of a certificate or token.",
      "All times are UTC. \"baton VERB --help\" says more."
    })
public final class Baton implements Runnable {
  /** In the order in which help lists them. */
  private static final List<String> VERBS =
      List.of(
          "status",
          "doctor",
          "top",
          "members",
          "groups",
          "group",
          "apply",
          "leases",
          "locks",
          "watch",
          "history",
          "timeline",
          "switchover",
          "failover",
          "revoke",
          "drain",
          "undrain",
          "pause",
          "resume",
          "ack",
          "explain",
          "coordinator",
          "cluster",
          "log-level",
          "access",
          "certs",
          "snapshot",
          "recover",
          "run",
          "proxy",
          "lb",
          "server",
          "version");

  /** Of help: longer lines are no pleasure to read. */
  private static final int MOST_WIDTH = 100;

  private static final int LEAST_WIDTH = 80;

  static final String DEFAULT_ENDPOINTS = "127.0.0.1:7000";

  @Option(
      names = {"-e", "--endpoints"},
      paramLabel = "HOST:PORT,...",
      scope = ScopeType.INHERIT,
      description =
          "Coordinators to ask; any of them will do. Default: $BATON_ENDPOINTS or 127.0.0.1:7000.")
  String endpoints = "";

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      scope = ScopeType.INHERIT,
      description =
          "How to print: table; wide, with every column; for programs json=v2, yaml, or json as the"
              + " first release printed it. Default: table, which fits the terminal.")
  Format output = Format.table;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      scope = ScopeType.INHERIT,
      description =
          "How long to try, such as 500ms or 1m. A verb that waits names its own default at the end"
              + " of its help. Default: 5s.")
  Duration timeout = Duration.ZERO;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Say how it is used.")
  boolean help;

  @CommandLine.Spec CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

  private Baton() {}

  /**
   * The command line for these arguments. It has the verbs that they name, since all of them take
   * longer to make than one takes to run; and all where they name none, or ask for help.
   */
  public static CommandLine commandLine(Shell shell, String... arguments) {
    Baton root = new Baton();
    Context context = new Context(shell, root);
    List<String> words = List.of(arguments);
    Set<String> named = new LinkedHashSet<>(VERBS);
    boolean helps = words.contains("--help") || words.contains("-h");
    if (!helps) {
      named.retainAll(words);
    }
    CommandLine line = new CommandLine(root);
    for (String name : named.isEmpty() ? VERBS : named) {
      line.addSubcommand(name, verb(name, context));
    }
    return line.setExpandAtFiles(false)
        .setUsageHelpWidth(named.isEmpty() || helps ? helpWidth(shell) : LEAST_WIDTH)
        .registerConverter(Duration.class, Baton::duration)
        .registerConverter(Instant.class, Baton::instant)
        .registerConverter(Format.class, Baton::format)
        .registerConverter(Cause.class, Baton::cause);
  }

  private static int helpWidth(Shell shell) {
    return Math.max(LEAST_WIDTH, Math.min(shell.display().columns(), MOST_WIDTH));
  }

  private static Object verb(String name, Context context) {
    return switch (name) {
      case "status" -> new StatusVerb(context);
      case "doctor" -> new DoctorVerb(context);
      case "top" -> new TopVerb(context);
      case "members" -> new MembersVerb(context);
      case "groups" -> new GroupsVerb(context);
      case "group" -> group(context);
      case "apply" -> new ApplyVerb(context);
      case "leases" -> new LeasesVerb(context);
      case "locks" -> new LocksVerb(context);
      case "watch" -> new WatchVerb(context);
      case "history" -> new HistoryVerb(context);
      case "timeline" -> new TimelineVerb(context);
      case "switchover" -> new SwitchoverVerb(context);
      case "failover" -> new FailoverVerb(context);
      case "revoke" -> new RevokeVerb(context);
      case "drain" -> new DrainVerb(context);
      case "undrain" -> new UndrainVerb(context);
      case "pause" -> new PauseVerb(context);
      case "resume" -> new ResumeVerb(context);
      case "ack" -> new AckVerb(context);
      case "explain" -> new ExplainVerb(context);
      case "coordinator" -> coordinator(context);
      case "cluster" -> cluster(context);
      case "log-level" -> new LogLevelVerb(context);
      case "access" -> access(context);
      case "certs" -> certs(context);
      case "snapshot" -> snapshot(context);
      case "recover" -> new RecoverVerb(context);
      case "run" -> new RunVerb(context);
      case "proxy" -> new ProxyVerb(context);
      case "lb" -> balancer(context);
      case "server" -> new ServerVerb();
      case "version" -> new VersionVerb(context);
      default -> throw new IllegalArgumentException(name);
    };
  }

  private static CommandLine group(Context context) {
    return new CommandLine(new GroupVerb())
        .addSubcommand("list", new GroupsVerb(context))
        .addSubcommand("create", new GroupCreateVerb(context))
        .addSubcommand("describe", new GroupDescribeVerb(context))
        .addSubcommand("set", new GroupSetVerb(context))
        .addSubcommand("edit", new GroupEditVerb(context))
        .addSubcommand("diff", new GroupDiffVerb(context))
        .addSubcommand("delete", new GroupDeleteVerb(context));
  }

  private static CommandLine coordinator(Context context) {
    return new CommandLine(new CoordinatorVerb())
        .addSubcommand("list", new CoordinatorListVerb(context))
        .addSubcommand("add", new CoordinatorAddVerb(context))
        .addSubcommand("replace", new CoordinatorReplaceVerb(context))
        .addSubcommand("remove", new CoordinatorRemoveVerb(context));
  }

  private static CommandLine cluster(Context context) {
    return new CommandLine(new ClusterVerb())
        .addSubcommand("raise-level", new RaiseLevelVerb(context));
  }

  private static CommandLine access(Context context) {
    return new CommandLine(new AccessVerb())
        .addSubcommand("list", new AccessListVerb(context))
        .addSubcommand("grant", new AccessGrantVerb(context))
        .addSubcommand("revoke", new AccessChange.Revoke(context))
        .addSubcommand("enable", new AccessChange.Enable(context))
        .addSubcommand("disable", new AccessChange.Disable(context));
  }

  private static CommandLine certs(Context context) {
    return new CommandLine(new CertsVerb())
        .addSubcommand("init", new CertsInitVerb(context))
        .addSubcommand("issue", new CertsIssueVerb(context));
  }

  private static CommandLine snapshot(Context context) {
    return new CommandLine(new SnapshotVerb())
        .addSubcommand("save", new SnapshotSaveVerb(context))
        .addSubcommand("verify", new SnapshotVerifyVerb(context))
        .addSubcommand("restore", new SnapshotRestoreVerb(context));
  }

  private static CommandLine balancer(Context context) {
    return new CommandLine(new BalancerVerb())
        .addSubcommand("haproxy", new HaproxyVerb(context))
        .addSubcommand("kubernetes", new KubernetesVerb(context));
  }

  private static Duration duration(String text) {
    try {
      Duration duration = Quantities.duration(text);
      if (duration.isZero()) {
        throw new CommandLine.TypeConversionException("'" + text + "' is no time at all");
      }
      return duration;
    } catch (IllegalArgumentException wrong) {
      throw new CommandLine.TypeConversionException(String.valueOf(wrong.getMessage()));
    }
  }

  private static Instant instant(String text) {
    try {
      return Moment.parse(text, Instant.now());
    } catch (IllegalArgumentException wrong) {
      throw new CommandLine.TypeConversionException(String.valueOf(wrong.getMessage()));
    }
  }

  private static Format format(String text) {
    try {
      return Format.parse(text);
    } catch (IllegalArgumentException wrong) {
      throw new CommandLine.TypeConversionException(String.valueOf(wrong.getMessage()));
    }
  }

  private static Cause cause(String text) {
    return Words.cause(text)
        .orElseThrow(
            () ->
                new CommandLine.TypeConversionException(
                    "'" + text + "' is no cause: write one of " + Words.causes()));
  }

  /** What is wrong with a word that is no verb, with the one that is meant where that is known. */
  public static String noVerb(String word) {
    return "there is no verb '" + word + "'" + Habits.suggestion(word, VERBS);
  }

  @Override
  public void run() {
    throw new CommandLine.ParameterException(spec.commandLine(), "a verb is missing");
  }
}
