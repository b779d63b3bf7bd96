package io.baton.jepsen.jobs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Event;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Seed;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs ten crontabs under Debian's cron on one machine, and under {@code baton cron} on three, for
 * four of cron's minutes. Machines are killed while lines run, and all three are down for the third
 * minute. Each of cron's runs must have one run with the same files, or be reported.
 */
@Tag(Tier.SOAK)
@Tag(Area.JOBS)
@Requires({Need.NAMESPACES, Need.CRON})
@WithTestbed
final class CrontabFaultsIT {
  private static final Path RESOURCES = Path.of("src/test/resources/io/baton/jepsen/jobs");
  private static final String BATON = ClusterPlan.of(1).home().toAbsolutePath() + "/bin/baton";
  private static final String ADDED_LINE = "LINE=added\n* * * * * root echo new > $RUN/added\n";
  private static final long MINUTE_MILLIS = 60_000;

  private final Random random = new Random(Seed.get());
  private final Map<Machine, ChildProcess> daemons = new HashMap<>();
  private Testbed testbed;
  private Site cron;
  private Site baton;

  /** One copy of the crontabs, and the home directory in which its runs are recorded. */
  private record Site(Path home, List<Path> files) {
    List<String> starts() throws IOException {
      return Files.readAllLines(home.resolve("starts"));
    }

    boolean hasStarted(String run) {
      return Files.exists(home.resolve(run));
    }

    boolean hasEnded(String run) {
      return Files.exists(home.resolve(run).resolve("status"));
    }

    Map<Path, String> results(String run) throws IOException {
      Map<Path, String> contents = new TreeMap<>();
      for (Path file : list(home.resolve(run))) {
        contents.put(file.getFileName(), Files.readString(file, ISO_8859_1));
      }
      return contents;
    }
  }

  @Test
  void eachRunIsAsUnderCronOrIsReported(Testbed given) throws Exception {
    testbed = given;
    testbed.startCluster(1);
    testbed.shell().run("baton group create batch --ttl 15s --timeout 1m");
    cron = install("cron");
    baton = install("baton");
    List<Machine> machines = Stream.of("a", "b", "c").map(testbed::machine).toList();
    machines.forEach(this::startBaton);
    int lines = jobsByLine().size();
    until(() -> testbed.operator().jobs().list("batch").size() >= lines);
    startCron();

    long first = (System.currentTimeMillis() + 3_000) / MINUTE_MILLIS + 1;
    killOneDuring(first, machines);
    // Cron reads its files a second or two late, and would run the new line for this minute.
    awaitTime(first, 10_000);
    for (Site site : List.of(cron, baton)) {
      Files.writeString(site.files().getFirst(), ADDED_LINE, StandardOpenOption.APPEND);
    }
    until(() ->
        machines.stream()
            .allMatch(each -> each.readLog("baton").contains("commands: " + (lines + 1))));
    killOneDuring(first + 1, machines);
    awaitTime(first + 1, 50_000);
    machines.forEach(Machine::killAll);
    awaitTime(first + 3, 0);
    machines.forEach(this::startBaton);
    awaitTime(first + 3, 10_000);

    Map<String, String> jobs = jobsByLine();
    List<String> expected = within(cron.starts(), first, first + 3);
    await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() ->
            assertThat(expected)
                .allMatch(cron::hasEnded)
                .filteredOn(run -> !baton.hasEnded(run) && !isReported(run, first, jobs))
                .as("runs that have neither ended nor been reported")
                .isEmpty());
    daemons.values().forEach(daemon -> assertThat(daemon.stop()).isZero());

    assertThat(baton.starts()).doesNotHaveDuplicates();
    assertThat(within(baton.starts(), first, first + 3)).isSubsetOf(expected);
    List<String> ended = expected.stream().filter(baton::hasEnded).toList();
    System.out.printf("%d of cron's %d runs have ended%n", ended.size(), expected.size());
    for (String run : ended) {
      assertThat(baton.results(run)).as(run).isEqualTo(cron.results(run));
    }
    assertThat(ended).containsAll(within(expected, first + 3, first + 3));
    assertThat(within(ended, first, first + 1)).isNotEmpty();
    assertThat(testbed.operator().history().list("batch").toString()).doesNotContain("marker");
  }

  /** Copies the crontabs, and adds the variables that {@code record-run.sh} needs. */
  private Site install(String name) throws Exception {
    Path home = Files.createDirectories(testbed.directory().resolve(name + "-home"));
    Path directory = Files.createDirectories(testbed.directory().resolve(name + "-crontabs"));
    List<Path> files = new ArrayList<>();
    int number = 0;
    for (Path source : list(RESOURCES.resolve("crontabs"))) {
      StringBuilder text = new StringBuilder("HOME=%s\nSHELL=/bin/sh\n".formatted(home));
      for (String line : Files.readAllLines(source)) {
        text.append(line.matches("\\s*[0-9*@].*") ? "LINE=" + ++number + "\n" : "");
        text.append(line).append('\n');
      }
      String recorded = text.toString().replace("SHELL=/bin/", "SHELL=" + home + "/record-");
      files.add(Files.writeString(directory.resolve(source.getFileName()), recorded));
    }
    testbed
        .shell()
        .run(
            """
            for shell in sh bash; do install %s %s/record-$shell; done
            cd %2$s; touch starts; chmod 666 starts; chmod 777 .; chmod o+x ..; chmod 644 %s/*
            """
                .formatted(RESOURCES.resolve("record-run.sh").toAbsolutePath(), home, directory));
    assertThat(files).hasSize(10);
    return new Site(home, files);
  }

  /** The mounts hide the host's own crontabs and PID file. */
  private void startCron() {
    String script =
        """
        for directory in /run /var/spool/cron; do mount -t tmpfs -o mode=755 cron $directory; done
        mount --bind /dev/null /etc/crontab; mount --bind %s /etc/cron.d; exec cron -f -L 0
        """
            .formatted(cron.files().getFirst().getParent());
    testbed.machine("reference").start("cron", List.of("unshare", "--mount", "sh", "-ec", script));
  }

  private void startBaton(Machine machine) {
    daemons.put(machine, machine.start("baton", batonCron()));
  }

  private List<String> batonCron(String... options) {
    List<String> command = new ArrayList<>(List.of(BATON, "cron", "batch", "--system"));
    command.addAll(List.of("-e", String.join(",", testbed.cluster().endpoints())));
    command.addAll(List.of(options));
    baton.files().forEach(file -> command.add(file.toString()));
    return command;
  }

  /** Returns the name of the job for each value of {@code LINE}. */
  private Map<String, String> jobsByLine() throws IOException {
    Map<String, String> jobs = new HashMap<>();
    for (String row : testbed.machine("a").run(batonCron("--check")).lines().toList()) {
      String[] cells = row.split("[: ]+", -1);
      if (row.startsWith("/")) {
        String above = Files.readAllLines(Path.of(cells[0])).get(Integer.parseInt(cells[1]) - 2);
        jobs.put(above.substring("LINE=".length()), cells[2]);
      }
    }
    return jobs;
  }

  private void killOneDuring(long minute, List<Machine> machines) {
    awaitTime(minute, random.nextInt(3_000));
    Machine victim = machines.get(random.nextInt(machines.size()));
    victim.killAll();
    startBaton(victim);
  }

  /**
   * Of several missed runs in a row, the history lists the first, and says that more may follow.
   */
  private boolean isReported(String run, long first, Map<String, String> jobs) {
    String line = run.substring(run.indexOf('-') + 1);
    String job = jobs.get(line);
    return hasEvent("JOB_INTERRUPTED", run, job)
        || LongStream.iterate(minuteOf(run), minute -> minute >= first, minute -> minute - 1)
            .mapToObj(minute -> minute + "-" + line)
            .takeWhile(each -> !baton.hasStarted(each))
            .anyMatch(each -> hasEvent("JOB_MISSED", each, job));
  }

  private boolean hasEvent(String types, String run, String job) {
    String due = Long.toString(minuteOf(run) * MINUTE_MILLIS);
    return testbed.operator().history().list("batch").stream()
        .filter(event -> event.getType().matches(types))
        .map(Event::getDetailsMap)
        .anyMatch(
            details -> job.equals(details.get("job")) && due.equals(details.get("due_millis")));
  }

  private static List<String> within(List<String> runs, long first, long last) {
    return runs.stream().filter(run -> minuteOf(run) >= first && minuteOf(run) <= last).toList();
  }

  private static long minuteOf(String run) {
    return Long.parseLong(run.substring(0, run.indexOf('-')));
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  private static void awaitTime(long minute, long offsetMillis) {
    until(() -> System.currentTimeMillis() >= minute * MINUTE_MILLIS + offsetMillis);
  }

  private static void until(Callable<Boolean> condition) {
    await().pollInSameThread().atMost(Duration.ofMinutes(3)).until(condition);
  }
}
