package io.baton.jepsen.trials.sites;

import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.trials.TrialLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Runs the steps of one drill on new machines. The role may change only where the guide waits for a
 * new active member, and two members must never work at once.
 */
final class DrillRun implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final Drill drill;
  private final SiteNetwork network;
  private final TrialLog log;
  private final Path workLog;
  private final Map<String, DrillMachine> machines = new TreeMap<>();
  private final Map<String, FaultRepair> repairsByHostOrSite = new HashMap<>();
  private int expectedActivations;
  private long previousStepStartNanos;

  DrillRun(Drill drill, SiteNetwork network, OperatorShell tools, TrialLog log)
      throws IOException, InterruptedException {
    this.drill = drill;
    this.network = network;
    this.log = log;
    this.workLog =
        Files.createFile(
            Files.createTempDirectory(tools.directory(), "drill-").resolve("work.log"));
    for (String host : drill.hosts()) {
      machines.put(host, new DrillMachine(host, drill, network, tools, workLog));
    }
  }

  void run() throws IOException, InterruptedException {
    for (DrillMachine machine : machines.values()) {
      machine.switchOn();
    }
    measureDelay();
    try {
      for (Drill.Step step : drill.steps()) {
        long startNanos = System.nanoTime();
        try {
          perform(step);
        } catch (IllegalStateException e) {
          throw new IllegalStateException(
              "%s: %s\n%s%s"
                  .formatted(step.phase(), step.comment(), step.commands(), e.getMessage()),
              e);
        }
        previousStepStartNanos = startNanos;
      }
      requireNoOtherActivation();
    } finally {
      log.recordViolation(work().overlaps());
    }
  }

  private void measureDelay() throws InterruptedException {
    DoubleSummaryStatistics millis = new DoubleSummaryStatistics();
    for (String from : drill.hosts()) {
      String remote =
          drill.hosts().stream()
              .filter(to -> !SiteNetwork.siteOf(to).equals(SiteNetwork.siteOf(from)))
              .collect(Collectors.joining(" "));
      machine(from)
          .run("python3 $TOOLS/delay.py measure " + remote)
          .lines()
          .mapToDouble(Double::parseDouble)
          .forEach(millis);
    }
    log.print("  Round trip between sites: %.1f to %.1f ms", millis.getMin(), millis.getMax());
    if (millis.getMin() < 2 * SiteNetwork.DELAY_MILLIS) {
      log.recordViolation("the delay between the sites is not in effect");
    }
  }

  private void perform(Drill.Step step) throws IOException, InterruptedException {
    switch (step.action()) {
      case RUN -> runOn(step.hosts(), step.commands());
      case POWER_OFF -> cutPower(step.hosts());
      case POWER_ON -> restorePower(step.hosts());
      case DISCONNECT ->
          repairsByHostOrSite.put(
              step.argument(),
              network.isolate(host -> SiteNetwork.siteOf(host).equals(step.argument())));
      case RECONNECT -> reconnect(step.argument());
      case AWAIT_ACTIVE -> awaitActive(step);
      case AWAIT_STANDBY ->
          poll(
              List.of(step.host()),
              "baton members jobs | grep -E ' " + step.host() + " +PASSIVE +READY +PRESENT'");
      case AWAIT_LEADER ->
          poll(
              List.of(step.host()),
              "baton coordinator list | grep -iE '^("
                  + String.join("|", step.hosts())
                  + ") +leader'");
      case AWAIT_LOG -> poll(step.hosts(), "grep 'for ." + step.argument() + "' baton-server.log");
      case AWAIT_READY ->
          poll(
              step.hosts(),
              "curl -fsS --noproxy '*' --cacert /etc/baton/tls/ca.crt https://$HOSTNAME:7001/ready");
      case STAYS_ACTIVE -> observe(step, true);
      case STAYS_PASSIVE -> observe(step, false);
    }
  }

  private void runOn(List<String> hosts, String commands) throws InterruptedException {
    for (String host : hosts) {
      machine(host).run(commands);
    }
  }

  /** Repeats a command until it succeeds, or the shell times out. */
  private void poll(List<String> hosts, String command) throws InterruptedException {
    runOn(hosts, "until " + command + "; do sleep 0.5; done");
  }

  /**
   * Isolates the machines first, because a machine without power does not close its connections.
   */
  private void cutPower(List<String> hosts) {
    hosts.forEach(host -> repairsByHostOrSite.put(host, network.isolate(host::equals)));
    hosts.forEach(host -> machine(host).switchOff());
  }

  private void restorePower(List<String> hosts) throws IOException, InterruptedException {
    for (String host : hosts) {
      reconnect(host);
      machine(host).switchOn();
    }
  }

  private void reconnect(String hostOrSite) {
    Objects.requireNonNull(repairsByHostOrSite.remove(hostOrSite), hostOrSite).repair();
  }

  private void awaitActive(Drill.Step step) throws InterruptedException {
    expectedActivations++;
    WorkLog work =
        awaitWork(
            each ->
                each.periods().size() >= expectedActivations
                    && each.last().host().equals(step.host()));
    requireNoOtherActivation();
    if (expectedActivations > 1) {
      log.print(
          "  %s: %s was active %.1f s after the previous step began; no member worked for %.1f s",
          step.phase(),
          step.host(),
          (System.nanoTime() - previousStepStartNanos) / 1e9,
          work.lastGapSeconds());
    }
  }

  private void observe(Drill.Step step, boolean active) throws InterruptedException {
    // The guide specifies for how long nothing may change.
    TimeUnit.SECONDS.sleep(Long.parseLong(step.argument()));
    WorkLog.Period last = work().last();
    if (last.host().equals(step.host()) != active) {
      throw new IllegalStateException("the last member that worked is " + last.host());
    }
    if (active) {
      var unused = awaitWork(each -> !each.last().equals(last));
    }
    requireNoOtherActivation();
  }

  private void requireNoOtherActivation() {
    List<WorkLog.Period> periods = work().periods();
    if (periods.size() != expectedActivations) {
      throw new IllegalStateException(
          "expected %d activations, but found %d: %s"
              .formatted(
                  expectedActivations,
                  periods.size(),
                  periods.stream().limit(expectedActivations + 2L).toList()));
    }
  }

  private WorkLog awaitWork(Predicate<WorkLog> condition) throws InterruptedException {
    return Await.value(
        "the member to work", TIMEOUT, POLL_INTERVAL, () -> Optional.of(work()).filter(condition));
  }

  private WorkLog work() {
    try {
      return WorkLog.parse(Files.readString(workLog));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private DrillMachine machine(String host) {
    return Objects.requireNonNull(machines.get(host), host);
  }

  @Override
  public void close() {
    machines.values().forEach(DrillMachine::switchOff);
    network.heal();
  }
}
