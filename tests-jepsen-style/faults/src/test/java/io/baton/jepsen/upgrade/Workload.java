package io.baton.jepsen.upgrade;

import static io.baton.jepsen.upgrade.InstalledRelease.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.upgrade.WorkJournal.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/**
 * The services that run during an upgrade. Each version has a machine with the program {@code
 * Worker}, which embeds the agent, and a shell script under {@code baton run}.
 */
final class Workload {
  /** The manual's TTL for busy machines. */
  static final Duration TTL = Duration.ofSeconds(Long.getLong("ttlSeconds", 15));

  /** The lock that the workers take in turns. Like a job's run, each turn needs the Raft log. */
  private static final String TURNS = "turns";

  private static final Set<String> RESOURCES =
      Set.of("role", "slot-0", "slot-1", "kept-lock", "script", TURNS, "job");

  private static final String GROUPS =
      """
      {group: service, ttl: %1$ds}
      ---
      {group: orders, ttl: %1$ds, mode: sharded, slots: 2}
      ---
      {group: script, ttl: %1$ds}
      """;

  private static final String SCRIPT =
      """
      record() { echo "$(date +%s%3N) script $BATON_MEMBER $BATON_EPOCH $1" >>"$JOURNAL"; }
      trap 'record stop; exit' TERM
      record start
      while :; do record work; sleep 0.5; done
      """;

  private final Testbed testbed;
  private final Path file;
  private final Path classes;
  private final List<Machine> machines = new ArrayList<>();

  /** Creates the groups with the release's CLI, and compiles the worker for its agent. */
  Workload(Testbed testbed, InstalledRelease release) throws IOException, InterruptedException {
    this.testbed = testbed;
    file = Files.createFile(testbed.directory().resolve("work.log"));
    classes = testbed.directory().resolve("worker");
    Files.writeString(
        testbed.directory().resolve("groups.yaml"), GROUPS.formatted(TTL.toSeconds()));
    release.in(testbed.shell()).run("baton apply -f groups.yaml --timeout 2m");
    String source = "src/test/resources/io/baton/jepsen/upgrade/Worker.java";
    String[] arguments = {"-proc:none", "-d", classes.toString(), "-cp", release.agent(), source};
    assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
        .as("the exit code of javac")
        .isZero();
  }

  /** Starts the members of a version, and does not wait. */
  void start(InstalledRelease release) throws IOException {
    Machine machine = testbed.machine(release.name());
    machines.add(machine);
    machine.start(
        "worker",
        List.of(
            Path.of(System.getProperty("java.home"), "bin/java").toString(),
            "-Xmx128m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dorg.slf4j.simpleLogger.showDateTime=true",
            "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS",
            "-cp",
            classes + ":" + release.agent(),
            "Worker",
            String.join(",", testbed.cluster().endpoints()),
            release.name(),
            file.toString()));
    testbed
        .member("script", release.name())
        .from(release.home())
        .variable("JOURNAL", file.toString())
        .start(List.of("sh", "-c", SCRIPT));
  }

  WorkJournal journal() {
    return WorkJournal.read(file);
  }

  /** Returns the starts and stops of all work that an upgrade must not move. */
  List<Entry> roleChanges() {
    return journal().entries().stream()
        .filter(entry -> entry.isChange() && !entry.resource().equals(TURNS))
        .toList();
  }

  void await(String description, Predicate<WorkJournal> condition) throws InterruptedException {
    Await.value(
        description,
        TIMEOUT,
        Duration.ofMillis(200),
        () -> Optional.of(journal()).filter(condition));
  }

  /** Returns whether every role, slot, lock and job has been worked on after that time. */
  static boolean allWorkedAfter(Instant time, WorkJournal journal) {
    return journal.entries().stream()
        .filter(entry -> entry.time().isAfter(time))
        .map(Entry::resource)
        .collect(Collectors.toSet())
        .containsAll(RESOURCES);
  }

  /** Kills all members. */
  void kill() {
    machines.forEach(Machine::killAll);
  }
}
