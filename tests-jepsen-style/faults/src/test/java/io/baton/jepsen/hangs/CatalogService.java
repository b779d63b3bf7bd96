package io.baton.jepsen.hangs;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;

/** A group whose members a and b run one program of the catalog, each on its own machine. */
final class CatalogService {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** More simultaneous starts would starve the members that are already running. */
  private static final int CONCURRENT_STARTS = 4;

  private final Testbed testbed;
  private final CatalogEntry entry;
  private final String name;
  private final Map<Object, Object> settings;
  private final List<String> options;
  private final Map<String, SupervisorProcess> supervisors = new HashMap<>();
  private final List<BooleanSupplier> alive = new ArrayList<>();

  CatalogService(Testbed testbed, CatalogEntry entry, String name, Map<Object, Object> settings) {
    this.testbed = testbed;
    this.entry = entry;
    this.name = name;
    this.settings = new HashMap<>(settings);
    this.settings.put("group", name);
    options = new ArrayList<>(entry.options());
  }

  /**
   * Creates the groups, and starts all members, so that each member a works.
   *
   * @return the reason for each service that did not start, by its name
   */
  static Map<String, String> startAll(
      Testbed testbed, CatalogPrograms programs, List<CatalogService> services)
      throws IOException, InterruptedException {
    String groups =
        new Dump(DumpSettings.builder().build())
            .dumpAllToString(services.stream().map(service -> service.settings).iterator());
    Path file = Files.writeString(testbed.directory().resolve("groups.yaml"), groups);
    testbed.shell().run("baton apply --timeout 1m -f " + file);
    ExecutorService starters = Executors.newFixedThreadPool(CONCURRENT_STARTS);
    try {
      Map<String, Future<?>> starts = new TreeMap<>();
      services.forEach(one -> starts.put(one.name, starters.submit(() -> one.start(programs))));
      Map<String, String> failures = new TreeMap<>();
      for (Map.Entry<String, Future<?>> start : starts.entrySet()) {
        try {
          start.getValue().get();
        } catch (ExecutionException e) {
          failures.put(start.getKey(), String.valueOf(e.getCause()));
        }
      }
      return failures;
    } finally {
      starters.shutdownNow();
    }
  }

  CatalogEntry entry() {
    return entry;
  }

  String name() {
    return name;
  }

  TestGroup group() {
    return new TestGroup(testbed.operator(), name);
  }

  Machine machine(String member) {
    return testbed.machine(name + "-" + member);
  }

  /** Returns the directory in which the member's program keeps its files. */
  Path data(String member) throws IOException {
    return Files.createDirectories(machine(member).directory().resolve("data"));
  }

  String log(String member) {
    return machine(member).readLog(name + "." + member);
  }

  WorkRecords work() {
    return WorkRecords.read(workLog());
  }

  /** Returns the process under {@code baton run} that has recorded this work. */
  ProcessHandle process(WorkRecords.Worker worker) {
    return supervisors.get(worker.member()).descendant(worker.pid()).orElseThrow();
  }

  /** Waits for a condition, and fails early if a member has exited. */
  void await(String description, BooleanSupplier condition) throws InterruptedException {
    Await.value(
        description + " in " + name,
        TIMEOUT,
        Duration.ofMillis(250),
        () -> {
          if (!alive.stream().allMatch(BooleanSupplier::getAsBoolean)) {
            throw new IllegalStateException("a member of " + name + " has exited");
          }
          return Optional.of(true).filter(_ -> condition.getAsBoolean());
        });
  }

  /** Kills the members, and keeps their logs. */
  void remove() {
    List.of("a", "b").forEach(member -> testbed.machines().remove(machine(member)));
  }

  private CatalogService start(CatalogPrograms programs) throws IOException, InterruptedException {
    startMember(programs, "a");
    await("the first work", () -> !work().lines().isEmpty());
    if (entry.hasStandby()) {
      startMember(programs, "b");
      await("a ready member b", () -> group().isReady("b"));
    }
    if (entry.slots() > 1) {
      await(
          "work on both members",
          () ->
              work().newest().values().stream().map(l -> l.worker().member()).distinct().count()
                  > 1);
    }
    return this;
  }

  private void startMember(CatalogPrograms programs, String id) throws IOException {
    data(id);
    Machine machine = machine(id);
    Map<String, String> variables = programs.variables(machine);
    variables.putAll(Map.of("GROUP", name, "MEMBER", id, "WORK_LOG", workLog().toString()));
    if (entry.embedsAgent()) {
      ProcessBuilder builder = machine.command(name + "." + id, programs.command(entry));
      builder.environment().putAll(variables);
      alive.add(ChildProcess.start(machine.name(), builder)::isAlive);
    } else {
      Member member = testbed.member(name, id).on(machine).options(options.toArray(String[]::new));
      variables.forEach(member::variable);
      SupervisorProcess supervisor = member.start(programs.command(entry));
      supervisors.put(id, supervisor);
      alive.add(supervisor::isAlive);
    }
  }

  private Path workLog() {
    return testbed.directory().resolve(name + ".work");
  }
}
