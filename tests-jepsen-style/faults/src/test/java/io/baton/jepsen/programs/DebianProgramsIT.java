package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.CommandResult;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Server;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Real programs under {@code baton run}, with one check and no option, survive a kill, a freeze, a
 * drain and a restart of their database. Two instances never exist at once, and the status is never
 * OK after a minute without work.
 */
@Tag(Tier.SOAK)
@Requires({Need.DATABASE_CLIENTS, Need.POSTGRES, Need.MARIADB, Need.REDIS})
final class DebianProgramsIT extends ProgramTestBase {
  private static final Duration LONGEST_FALSE_OK = Duration.ofMinutes(1);
  private static final Duration DATABASE_OUTAGE = Duration.ofSeconds(15);

  private final Map<String, SupervisorProcess> supervisors = new LinkedHashMap<>();
  private DebianProgram program;
  private long workedAtNanos;

  /** The member that has served the latest request, or empty if none has. */
  private String worker = "";

  @Test
  void tomcat() throws Exception {
    survives(DebianProgram.TOMCAT);
  }

  @Test
  void webdis() throws Exception {
    survives(DebianProgram.WEBDIS);
  }

  @Test
  void twemproxy() throws Exception {
    survives(DebianProgram.TWEMPROXY);
  }

  @Test
  void powerDns() throws Exception {
    survives(DebianProgram.POWERDNS);
  }

  @Test
  void mysqldExporter() throws Exception {
    survives(DebianProgram.MYSQLD_EXPORTER);
  }

  private void survives(DebianProgram given) throws Exception {
    program = given;
    spec.clear().getChecksBuilder().addChecks(program.check());
    Server database = program.startDatabase(testbed.machine("db"));
    try {
      start(database);
      kill();
      freeze();
      drain();
      restart(database);
    } finally {
      System.out.println(history());
    }
  }

  private void start(Server database) throws Exception {
    for (String id : List.of("a", "b")) {
      Machine machine = testbed.machine(id);
      supervisors.put(id, member(id).on(machine).start(program.install(machine, database)));
      workedAtNanos = System.nanoTime();
      observe(
          "the start of " + id, () -> group().member(id).isPresent() && instance("a").isPresent());
    }
    ProcessHandle first = instance("a").orElseThrow();
    awaitWork("the first start", "a");
    assertThat(instance("a")).as("the instance that has started first").contains(first);
  }

  private void kill() throws Exception {
    ProcessHandle killed = instance("a").orElseThrow();
    killed.destroyForcibly();
    observe("the death", () -> !killed.isAlive());

    awaitWork("the kill", "a");
    assertThat(history()).containsPattern("a restarted .*in place");
  }

  private void freeze() throws Exception {
    ProcessHandle frozen = instance("a").orElseThrow();
    host.run("kill -STOP " + frozen.pid());

    awaitWork("the freeze", "b");
    assertThat(frozen.isAlive()).as("the frozen instance is alive").isFalse();
  }

  private void drain() throws Exception {
    observe("a is a standby again", () -> isFit("a"));
    CompletableFuture<CommandResult> drain =
        CompletableFuture.supplyAsync(() -> baton("drain", GROUP, "b"));

    observe("the end of the drain", drain::isDone);
    assertThat(drain.get().exitCode()).as(drain.get().output()).isZero();
    awaitWork("the drain", "a");
    assertThat(baton("undrain", GROUP, "b").exitCode()).isZero();
  }

  private void restart(Server database) throws Exception {
    database.close();
    observe("the outage", () -> worker.isEmpty() && sinceWork().compareTo(DATABASE_OUTAGE) > 0);
    database.start();

    awaitWork("the database's restart", "[ab]");
    observe("the status is OK", this::isStatusOk);
  }

  /** Waits until a member that matches serves, and Baton knows that its start has succeeded. */
  private void awaitWork(String after, String members) {
    long startNanos = System.nanoTime();
    observe("work after " + after, () -> worker.matches(members));
    long millis = Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
    System.out.printf("%s works on %s %d ms after %s%n", program, worker, millis, after);
    observe(
        "the end of the start after " + after,
        () -> worker.matches(members) && group().actives().contains(worker) && isFit(worker));
  }

  private boolean isFit(String id) {
    return group().isReady(id)
        && group().member(id).filter(each -> each.getConditionsCount() == 0).isPresent();
  }

  /** Waits for a condition, and meanwhile sends requests and verifies the invariants. */
  private void observe(String what, Callable<Boolean> condition) {
    await(what)
        .atMost(Duration.ofMinutes(4))
        .pollInterval(Duration.ofMillis(250))
        .until(() -> {
          sample();
          return condition.call();
        });
  }

  private void sample() {
    Optional<ProcessHandle> onA = instance("a");
    assertThat(instance("b").isPresent() && onA.filter(ProcessHandle::isAlive).isPresent())
        .as("both members have an instance")
        .isFalse();
    worker =
        supervisors.keySet().stream()
            .filter(id -> program.worksOn(testbed.machine(id)))
            .findFirst()
            .orElse("");
    if (!worker.isEmpty()) {
      workedAtNanos = System.nanoTime();
    } else if (sinceWork().compareTo(LONGEST_FALSE_OK) > 0 && isStatusOk()) {
      assertThat(supervisors.keySet())
          .as("the members that work, while the status is OK")
          .anyMatch(id -> program.worksOn(testbed.machine(id)));
    }
  }

  private Duration sinceWork() {
    return Duration.ofNanos(System.nanoTime() - workedAtNanos);
  }

  private Optional<ProcessHandle> instance(String id) {
    return Optional.ofNullable(supervisors.get(id))
        .flatMap(SupervisorProcess::presentGuard)
        .stream()
        .flatMap(ProcessHandle::children)
        .filter(each -> each.info().commandLine().orElse("").contains(program.marker))
        .findFirst();
  }

  private boolean isStatusOk() {
    return baton("status", GROUP, "--check").exitCode() == 0;
  }

  private String history() {
    return baton("history", GROUP).output();
  }
}
