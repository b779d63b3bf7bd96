package io.baton.jepsen.torture;

import io.baton.jepsen.environment.GroupPlans;
import io.baton.jepsen.nemesis.Nemeses;
import io.baton.jepsen.nemesis.Nemesis;
import io.baton.proto.v1.Mode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/**
 * The options of a torture run.
 *
 * @param minutes the time during which new storms are started
 * @param seed the seed for the random groups, storms and workloads
 * @param modes the group modes. There is one group per mode, plus a second group of the first mode.
 * @param nemeses the names of the nemeses, or empty for all that keep clocks within the drift bound
 * @param coordinators the number of coordinators
 * @param members the number of members per group
 * @param recoveryTimeout the maximum time allowed for recovery after the faults have stopped
 * @param stopOnViolation whether to stop at the first violation
 * @param folder the directory for the report, which is created if necessary
 */
public record TortureOptions(
    double minutes,
    long seed,
    List<Mode> modes,
    Set<String> nemeses,
    Set<Workload> workloads,
    int coordinators,
    int members,
    Duration recoveryTimeout,
    boolean stopOnViolation,
    Path folder) {
  /** A workload that runs against the cluster during the faults. */
  public enum Workload {
    /** Active members write to databases. */
    EXCLUSION,
    /** Clients change and read registers. */
    LINEARIZABILITY,
    /** Watchers follow the events on every coordinator. */
    WATCH
  }

  /** The usage text that is printed after a usage error. */
  static final String USAGE =
      """
      usage: torture [--minutes N] [--seed S] [--mode every] [--nemesis a,b] [--workload w,x]
                     [--coordinators 3] [--members 3] [--bound-seconds 60]
                     [--until-broken] [--folder DIR], or --list; see scripts/torture --help
      """;

  private static final String EVERY = "every";
  private static final List<Mode> MODES =
      List.of(
          Mode.MODE_ACTIVE_PASSIVE, Mode.MODE_N_ACTIVE, Mode.MODE_SHARDED, Mode.MODE_ALL_ACTIVE);

  public TortureOptions {
    modes = List.copyOf(modes);
    nemeses = Set.copyOf(nemeses);
    workloads = Set.copyOf(workloads);
  }

  /**
   * Returns the arguments that reproduce the same storms, provided that the same nemeses are
   * available.
   */
  String toCommandLine() {
    return "--seed %d --minutes %s --mode %s --coordinators %d --members %d --workload %s%s"
        .formatted(
            seed,
            minutes,
            modes.size() > 1 ? EVERY : GroupPlans.name(modes.get(0)),
            coordinators,
            members,
            workloads.stream()
                .sorted()
                .map(w -> w.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(",")),
            nemeses.isEmpty()
                ? ""
                : " --nemesis " + nemeses.stream().sorted().collect(Collectors.joining(",")));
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

  /**
   * Parses the command line.
   *
   * @throws IllegalArgumentException if an argument is invalid
   */
  static TortureOptions parse(List<String> arguments) {
    double minutes = 5;
    long seed = ThreadLocalRandom.current().nextLong(1, 1_000_000_000);
    List<Mode> modes = MODES;
    Set<String> nemeses = Set.of();
    Set<Workload> workloads = EnumSet.allOf(Workload.class);
    int coordinators = 3;
    int members = 3;
    Duration recoveryTimeout = Duration.ofSeconds(60);
    Path folder = Path.of("target", "torture");
    boolean stopOnViolation = false;
    Iterator<String> rest = arguments.iterator();
    while (rest.hasNext()) {
      String name = rest.next();
      if (name.equals("--until-broken")) {
        stopOnViolation = true;
        continue;
      }
      if (!rest.hasNext()) {
        throw new IllegalArgumentException(name + " needs a value");
      }
      String value = rest.next();
      switch (name) {
        case "--minutes" -> minutes = number(name, value, 0.1, 10_000);
        case "--seed" -> seed = (long) number(name, value, 0, 1L << 52);
        case "--mode" -> modes = modes(value);
        case "--nemesis" -> nemeses = parseNemeses(value);
        case "--workload" -> workloads = workloads(value);
        case "--coordinators" -> coordinators = (int) number(name, value, 3, 5);
        case "--members" -> members = (int) number(name, value, 2, 5);
        case "--bound-seconds" ->
            recoveryTimeout = Duration.ofSeconds((long) number(name, value, 1, 3_600));
        case "--folder" -> folder = Path.of(value);
        default -> throw new IllegalArgumentException("unknown option " + name);
      }
    }
    return new TortureOptions(
        minutes,
        seed,
        modes,
        nemeses,
        workloads,
        coordinators,
        members,
        recoveryTimeout,
        stopOnViolation,
        folder);
  }

  private static double number(String name, String text, double min, double max) {
    try {
      double value = Double.parseDouble(text);
      if (value >= min && value <= max) {
        return value;
      }
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(name + ": '" + text + "' is not a number", e);
    }
    throw new IllegalArgumentException(name + ": " + text + " is out of range");
  }

  private static List<Mode> modes(String name) {
    List<Mode> chosen = MODES.stream().filter(mode -> GroupPlans.name(mode).equals(name)).toList();
    if (chosen.isEmpty() && !name.equals(EVERY)) {
      throw new IllegalArgumentException(
          "--mode: '%s' is not one of %s, every"
              .formatted(
                  name, MODES.stream().map(GroupPlans::name).collect(Collectors.joining(", "))));
    }
    return chosen.isEmpty() ? MODES : chosen;
  }

  private static Set<String> parseNemeses(String list) {
    Set<String> all = Nemeses.all().stream().map(Nemesis::name).collect(Collectors.toSet());
    List<String> chosen = List.of(list.split(",", -1));
    for (String name : chosen) {
      if (!all.contains(name)) {
        throw new IllegalArgumentException("--nemesis: unknown nemesis '" + name + "'; see --list");
      }
    }
    return Set.copyOf(chosen);
  }

  private static Set<Workload> workloads(String list) {
    List<Workload> chosen = new ArrayList<>();
    for (String name : list.split(",", -1)) {
      try {
        chosen.add(Workload.valueOf(name.toUpperCase(Locale.ROOT)));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "--workload: '" + name + "' is not one of exclusion, linearizability, watch", e);
      }
    }
    return Set.copyOf(chosen);
  }
}
