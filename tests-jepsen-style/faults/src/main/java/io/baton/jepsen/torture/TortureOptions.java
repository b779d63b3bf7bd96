package io.baton.jepsen.torture;

import io.baton.jepsen.environment.GroupPlans;
import io.baton.jepsen.environment.Versions;
import io.baton.jepsen.nemesis.Nemeses;
import io.baton.proto.v1.Mode;
import io.baton.testing.Checkout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options of a torture run. */
@Command(
    name = "scripts/torture",
    usageHelpWidth = 110,
    sortOptions = false,
    description = {
      "Runs coordinators and the members of a few groups as separate processes, under a workload of"
          + " clients, watchers and writers. It repeatedly injects a storm of faults, repairs them,"
          + " and runs the checkers. Exits with 0 if all checkers pass, 1 if one fails, and 2 on a"
          + " usage error.",
      "",
      "As root, or with user namespaces, each machine is a network namespace, and disks can be"
          + " filled. Otherwise, the processes connect through proxies. Faults that cannot be"
          + " injected are reported as skipped.",
      ""
    })
public final class TortureOptions {
  /** A workload that runs against the cluster during the faults. */
  public enum Workload {
    /** Active members write to databases. */
    EXCLUSION,
    /** Clients change and read registers. */
    LINEARIZABILITY,
    /** Watchers follow the events on every coordinator. */
    WATCH
  }

  private static final String EVERY = "every";
  private static final List<Mode> MODES =
      List.of(
          Mode.MODE_ACTIVE_PASSIVE, Mode.MODE_N_ACTIVE, Mode.MODE_SHARDED, Mode.MODE_ALL_ACTIVE);

  private double minutes = 5;
  private List<Mode> modes = MODES;
  private Set<String> nemeses = Set.of();
  private int coordinators = 3;
  private int members = 3;
  private int oldCoordinators;
  private Duration recoveryTimeout = Duration.ofSeconds(60);

  @Option(names = "--seed", description = "Generate the same storms again. Their outcome varies.")
  private long seed = ThreadLocalRandom.current().nextLong(1, 1_000_000_000);

  @Option(
      names = "--workload",
      split = ",",
      description = "Any of exclusion, linearizability and watch. Default: all.")
  private Set<Workload> workloads = EnumSet.allOf(Workload.class);

  @Option(names = "--until-broken", description = "Stop at the first violation.")
  private boolean stopOnViolation;

  @Option(names = "--folder", description = "For report.html, history.jsonl and the logs.")
  private Path folder =
      Checkout.root().resolve("tests-jepsen-style/target/torture/" + System.currentTimeMillis());

  @Option(names = "--proxies", description = "Use proxies instead of network namespaces.")
  boolean proxies;

  @Option(names = "--tls", description = "Use mutual TLS on all connections.")
  boolean tls;

  @Option(
      names = "--old-agents",
      description = "Give every fourth member the agent of the previous release.")
  private boolean oldAgents;

  @Option(
      names = "--restore",
      description = "End with the loss of all disks, a restore from a backup, and one more storm.")
  boolean restore;

  @Option(
      names = "--every-fault",
      description = "Pick each fault once before repeating any, and go on until each was injected.")
  boolean everyFault;

  @Option(
      names = "--incidents",
      description = "Instead of storms, inject each fault once and alone, and judge its incidents.")
  boolean incidents;

  @Option(names = "--list", description = "List all faults.")
  boolean list;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this text.")
  boolean help;

  @Option(names = "--minutes", description = "Start new storms for that long. Default: 5.")
  void setMinutes(double value) {
    minutes = within("--minutes", value, 0.1, 10_000);
  }

  @Option(
      names = "--mode",
      description =
          "Two groups that are active-passive, n-active, sharded or all-active. The default,"
              + " every, is one group of each mode and a second active-passive group.")
  void setMode(String name) {
    modes =
        MODES.stream()
            .filter(mode -> name.equals(EVERY) || GroupPlans.name(mode).equals(name))
            .toList();
    require(!modes.isEmpty(), "--mode: unknown mode '" + name + "'");
  }

  @Option(names = "--nemesis", split = ",", description = "Inject only these faults.")
  void setNemeses(Set<String> names) {
    for (String name : names) {
      require(
          Nemeses.all().stream().anyMatch(nemesis -> nemesis.name().equals(name)),
          "--nemesis: unknown nemesis '" + name + "'");
    }
    nemeses = Set.copyOf(names);
  }

  @Option(names = "--coordinators", description = "1, or from 3 to 5. Default: 3.")
  void setCoordinators(int count) {
    coordinators = count == 1 ? 1 : (int) within("--coordinators", count, 3, 5);
  }

  @Option(
      names = "--old-coordinators",
      description = "Run this many coordinators, from n2 on, with the previous release: 1 or 2.")
  void setOldCoordinators(int count) {
    require(count == 1 || count == 2, "--old-coordinators: must be 1 or 2, but was " + count);
    oldCoordinators = count;
  }

  @Option(names = "--members", description = "Per group, from 2 to 5. Default: 3.")
  void setMembers(int count) {
    members = (int) within("--members", count, 2, 5);
  }

  @Option(names = "--bound-seconds", description = "The time to recover from a storm. Default: 60.")
  void setRecoveryTimeout(int seconds) {
    recoveryTimeout = Duration.ofSeconds((long) within("--bound-seconds", seconds, 1, 3_600));
  }

  private static double within(String option, double value, double min, double max) {
    require(
        value >= min && value <= max,
        option + ": " + value + " is out of range; use " + min + " to " + max);
    return value;
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new ParameterException(new CommandLine(CommandSpec.create()), message);
    }
  }

  /** Returns a parser that fills in these options. */
  CommandLine parser() {
    return new CommandLine(this).setCaseInsensitiveEnumValuesAllowed(true);
  }

  /** Parses arguments that are separated by spaces. */
  static TortureOptions parse(String arguments) {
    TortureOptions options = new TortureOptions();
    options.parser().parseArgs(arguments.isEmpty() ? new String[0] : arguments.split(" ", -1));
    return options;
  }

  /** Returns the arguments that reproduce the storms, if the same nemeses are available. */
  String toCommandLine() {
    return "--seed %d --minutes %s --mode %s --coordinators %d --members %d --workload %s%s%s%s%s%s%s%s%s"
        .formatted(
            seed,
            minutes,
            modes.size() > 1 ? EVERY : GroupPlans.name(modes.get(0)),
            coordinators,
            members,
            workloads.stream()
                .sorted()
                .map(workload -> workload.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(",")),
            nemeses.isEmpty()
                ? ""
                : " --nemesis " + nemeses.stream().sorted().collect(Collectors.joining(",")),
            tls ? " --tls" : "",
            oldAgents ? " --old-agents" : "",
            oldCoordinators == 0 ? "" : " --old-coordinators " + oldCoordinators,
            restore ? " --restore" : "",
            everyFault ? " --every-fault" : "",
            incidents ? " --incidents" : "",
            proxies ? " --proxies" : "");
  }

  boolean has(Workload workload) {
    return workloads.contains(workload);
  }

  /**
   * Returns whether clocks may exceed the drift bound. Two members may then be active at once, and
   * only fencing is guaranteed.
   */
  boolean exceedsDriftBound() {
    return nemeses.contains(Nemeses.BEYOND_DRIFT_BOUND);
  }

  Versions versions() {
    require(
        oldCoordinators < coordinators, "--old-coordinators: needs at least three coordinators");
    return new Versions(oldAgents, oldCoordinators);
  }

  double minutes() {
    return minutes;
  }

  long seed() {
    return seed;
  }

  List<Mode> modes() {
    return modes;
  }

  /** Returns the chosen faults. None means all that keep clocks within the drift bound. */
  Set<String> nemeses() {
    return nemeses.isEmpty() && coordinators == 1 ? Nemeses.FOR_ONE_COORDINATOR : nemeses;
  }

  int coordinators() {
    return coordinators;
  }

  int members() {
    return members;
  }

  Duration recoveryTimeout() {
    return recoveryTimeout;
  }

  boolean stopOnViolation() {
    return stopOnViolation;
  }

  Path folder() {
    return folder;
  }
}
