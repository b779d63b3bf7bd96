package io.baton.jepsen.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Generates a realistic synthetic run for testing and previewing the HTML report. */
final class SampleRun {
  private static final long SECOND = 1_000_000_000L;
  private static final List<String> FAULTS =
      List.of(
          "kill leader",
          "isolate",
          "pause",
          "fsync delay",
          "clock rate",
          "cut one link",
          "restart agent",
          "suspend");

  private final SplittableRandom random;
  private final long end;
  private final List<Lane> lanes = new ArrayList<>();
  private final List<FaultBand> bands = new ArrayList<>();
  private final List<ViolationMark> marks = new ArrayList<>();

  private SampleRun(int minutes, long seed) {
    random = new SplittableRandom(seed);
    end = minutes * 60L * SECOND;
  }

  static RunTimeline of(int minutes, long seed) {
    SampleRun run = new SampleRun(minutes, seed);
    run.addFaults();
    run.addCoordinators();
    for (int group = 1; group <= 4; group++) {
      run.addAgents(group);
    }
    run.addAvailability();
    run.addViolations(minutes);
    long acks = minutes * 60L * 1711;
    return new RunTimeline(
        minutes + " minutes of faults, seed " + seed,
        run.end,
        List.of(
            new SummaryLine("seed", Long.toString(seed)),
            new SummaryLine("coordinators", "3"),
            new SummaryLine("agents", "12 in 4 groups"),
            new SummaryLine("TTL", "3 s"),
            new SummaryLine("commands acknowledged", String.format("%,d", acks)),
            new SummaryLine("role changes", "1,204"),
            new SummaryLine("leader changes", "311"),
            new SummaryLine("commit", "3ebdee2")),
        List.of(
            new CheckSummary(
                "one active at a time",
                "pairs of active intervals in one group",
                48_211,
                run.marks.isEmpty() ? CheckerVerdict.PASSED : CheckerVerdict.FAILED,
                run.marks.isEmpty() ? "" : "2 overlaps, the longest of 212 ms: a-2.1 and a-2.3"),
            new CheckSummary("epochs increase", "grants", 1_204, CheckerVerdict.PASSED, ""),
            new CheckSummary(
                "nothing acknowledged is lost",
                "acknowledged commands",
                acks,
                CheckerVerdict.PASSED,
                ""),
            new CheckSummary(
                "linearizable",
                "commands and reads, by group",
                acks + 991,
                CheckerVerdict.PASSED,
                "4 histories; the longest search took 212,000 steps"),
            new CheckSummary(
                "fences hold", "writes to the register", 93_112, CheckerVerdict.PASSED, ""),
            new CheckSummary(
                "a full disk is detected",
                "",
                0,
                CheckerVerdict.SKIPPED,
                "no permission to mount a file system")),
        run.lanes,
        run.bands,
        run.marks);
  }

  private void addFaults() {
    long at = 8 * SECOND;
    while (at < end - 15 * SECOND) {
      String fault = FAULTS.get(random.nextInt(FAULTS.size()));
      long until = at + randomNanos(500, 9000);
      bands.add(new FaultBand(fault, "n" + (1 + random.nextInt(3)), at, until));
      if (random.nextInt(4) == 0) {
        bands.add(
            new FaultBand(
                "pause", "a-" + (1 + random.nextInt(4)) + ".1", at + SECOND, until + SECOND));
      }
      at = until + randomNanos(2000, 9000);
    }
  }

  private void addCoordinators() {
    List<List<Bar>> bars = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    long at = SECOND;
    int term = 1;
    bars.forEach(b -> b.add(new Bar(0, end, BarKind.RUNNING, "", "pid 4711")));
    while (at < end) {
      int leader = random.nextInt(3);
      long until = Math.min(end, at + randomNanos(4000, 30_000));
      bars.get(leader).add(new Bar(at, until, BarKind.LEADER, "term " + term++, "elected by 2"));
      if (random.nextInt(3) == 0 && until + 3 * SECOND < end) {
        BarKind kind = random.nextBoolean() ? BarKind.DOWN : BarKind.FROZEN;
        bars.get(leader)
            .add(
                new Bar(
                    until, until + 3 * SECOND, kind, kind == BarKind.DOWN ? "kill -9" : "", ""));
      }
      at = until + randomNanos(600, 1900);
    }
    for (int i = 0; i < 3; i++) {
      lanes.add(new Lane("n" + (i + 1), "coordinators", bars.get(i)));
    }
  }

  private void addAgents(int group) {
    List<List<Bar>> bars = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    bars.forEach(b -> b.add(new Bar(SECOND, end, BarKind.WAITING, "", "")));
    long at = 2 * SECOND;
    int epoch = 1000 + group;
    while (at < end) {
      int holder = random.nextInt(3);
      long until = Math.min(end, at + randomNanos(1000, 12_000));
      List<Bar> lane = bars.get(holder);
      lane.add(new Bar(at, at + 40_000_000, BarKind.CHANGING, "", "onActive"));
      epoch += 1 + random.nextInt(9);
      lane.add(
          new Bar(
              at + 40_000_000,
              until,
              BarKind.ACTIVE,
              "epoch " + epoch,
              "granted by n2; ended because the session expired"));
      if (random.nextInt(12) == 0) {
        lane.add(new Bar(until, Math.min(end, until + 2 * SECOND), BarKind.DOWN, "killed", ""));
      }
      at = until + randomNanos(50, 3000);
    }
    for (int i = 0; i < 3; i++) {
      lanes.add(new Lane("a-" + group + "." + (i + 1), "agents of g-" + group, bars.get(i)));
    }
  }

  private void addAvailability() {
    for (String operation : List.of("writes", "reads")) {
      List<Bar> bars = new ArrayList<>();
      long at = 0;
      while (at < end) {
        long until = Math.min(end, at + randomNanos(5000, 30_000));
        long back = Math.min(end, until + randomNanos(100, 2500));
        bars.add(new Bar(at, until, BarKind.AVAILABLE, "", "1,711 per second"));
        bars.add(new Bar(until, back, BarKind.UNAVAILABLE, (back - until) / 1_000_000 + " ms", ""));
        at = back;
      }
      lanes.add(new Lane(operation, "availability", bars));
    }
  }

  private void addViolations(int minutes) {
    if (minutes > 1) {
      marks.add(
          new ViolationMark(
              "one active at a time",
              "a-2.1 (epoch 1456) and a-2.3 (epoch 1460) both active",
              end / 3,
              end / 3 + 212_000_000));
      marks.add(
          new ViolationMark(
              "one active at a time", "a-2.1 and a-2.2 both active", end / 2, end / 2 + 9_000_000));
    }
  }

  private long randomNanos(int fromMillis, int untilMillis) {
    return random.nextInt(fromMillis, untilMillis) * 1_000_000L;
  }

  /**
   * Writes the report of a sample run. The arguments are the duration in minutes, the seed and the
   * output file.
   */
  public static void main(String[] args) throws IOException {
    RunTimeline run = of(Integer.parseInt(args[0]), Long.parseLong(args[1]));
    Files.writeString(Path.of(args[2]), HtmlReport.render(run));
  }
}
