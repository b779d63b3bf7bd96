package io.baton.jepsen.sites;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the drills of {@code examples/site-drills.md} word for word, with a delay between the sites.
 * The role may change only where the guide waits for a new active member, and two members must
 * never work at once. Each machine has its own host name, processes, {@code /etc/baton} and {@code
 * /var/lib}, and its files survive a power cut.
 */
@Tag(Tier.SOAK)
@Tag(Area.NETWORK)
@Requires({Need.ROOT, Need.NAMESPACES, Need.PYTHON, Need.CURL})
@WithTestbed
final class DrillsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /** The machines share /tmp, where JVMs with the same process id would collide. */
  private static final String ENVIRONMENT =
      """
      export PATH=%1$s:%2$s/bin:$PATH DISK=$PWD HOSTNAME BATON_JAVA_OPTS=-XX:-UsePerfData
      export BATON_ENDPOINTS=%3$s BATON_CREDENTIALS=%1$s/admin
      """;

  private final Testbed testbed;
  private final Path tools;
  private final Map<String, FaultRepair> repairsByHostOrSite = new HashMap<>();
  private String environment = "";
  private int expectedActivations;

  DrillsIT(Testbed testbed) {
    this.testbed = testbed;
    this.tools = testbed.directory();
  }

  @ParameterizedTest
  @MethodSource("io.baton.jepsen.sites.Drill#layouts")
  void theDrillWorksAsWritten(String layout) throws Exception {
    Path home = ClusterPlan.of(1).home();
    Drill drill = Drill.parse(Files.readString(home.resolve("examples/site-drills.md")), layout);
    install(drill, new OperatorShell(home, tools, Map.of()));
    for (String host : drill.hosts()) {
      switchOn(host);
    }

    for (Drill.Step step : drill.steps()) {
      System.out.printf("%tT %s: %s%n", System.currentTimeMillis(), step.phase(), step.comment());
      perform(step);
    }

    requireNoOtherActivation();
  }

  private void install(Drill drill, OperatorShell shell) throws IOException, InterruptedException {
    for (String name : List.of("boot.sh", "delay.py", "service.sh", "systemctl.sh")) {
      try (InputStream script = DrillsIT.class.getResourceAsStream(name)) {
        Files.copy(Objects.requireNonNull(script, name), tools.resolve(name));
      }
    }
    shell.run(
        """
        install systemctl.sh systemctl
        touch work.log
        echo 127.0.0.1 localhost >hosts
        baton certs init
        baton certs issue coordinator-drill --host %s
        baton certs issue admin
        baton certs issue jobs
        """
            .formatted(String.join(",", drill.hosts())));
    String endpoints = String.join(":7000,", drill.coordinators()) + ":7000";
    environment = ENVIRONMENT.formatted(tools, shell.home(), endpoints);
    for (String host : drill.hosts()) {
      Machine machine = testbed.machine(host);
      drill.files().forEach((path, text) -> machine.write(path.substring(1), text));
      machine.write(
          "etc/baton/jobs.env",
          """
          COMMAND="bash %1$s/service.sh %1$s/work.log"
          OPTIONS=--zone=%2$s
          BATON_ENDPOINTS=%3$s
          BATON_CREDENTIALS=/etc/baton/jobs
          """
              .formatted(tools, SiteNetwork.siteOf(machine), endpoints));
      machine.run("cp -a ../coordinator-drill etc/baton/tls; cp -a ../jobs etc/baton/");
      machine.run("echo " + machine.address() + " " + host + " >>../hosts");
    }
    SiteNetwork.delay(testbed, shell);
  }

  /** Boots the machine, and starts its enabled units. */
  private void switchOn(String host) throws InterruptedException {
    testbed
        .machine(host)
        .boot(List.of("bash", "../boot.sh", host, "../hosts"), "test -e /run/booted")
        .run(environment + "systemctl default");
  }

  private void perform(Drill.Step step) throws InterruptedException {
    switch (step.action()) {
      case RUN ->
          step.hosts().forEach(host -> testbed.machine(host).run(environment + step.commands()));
      case POWER_OFF -> cutPower(step.hosts());
      case POWER_ON -> restorePower(step.hosts());
      case DISCONNECT ->
          repairsByHostOrSite.put(
              step.argument(), SiteNetwork.disconnect(step.argument(), testbed.machines().all()));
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

  /** Repeats a command on each of the machines until it succeeds. */
  private void poll(List<String> hosts, String command) throws InterruptedException {
    List<String> line = List.of("bash", "-c", environment + command);
    for (String host : hosts) {
      Await.value(
          command + " on " + host,
          TIMEOUT,
          POLL_INTERVAL,
          () -> Optional.of(testbed.machine(host).tryRun(line)).filter(end -> end.exitCode() == 0));
    }
  }

  /** Disconnects all of the machines before it kills the first, so that they fail together. */
  private void cutPower(List<String> hosts) {
    hosts.forEach(host -> repairsByHostOrSite.put(host, testbed.machine(host).isolate()));
    hosts.forEach(host -> testbed.machine(host).killAll());
  }

  private void restorePower(List<String> hosts) throws InterruptedException {
    for (String host : hosts) {
      reconnect(host);
      switchOn(host);
    }
  }

  private void reconnect(String hostOrSite) {
    Objects.requireNonNull(repairsByHostOrSite.remove(hostOrSite), hostOrSite).repair();
  }

  private void awaitActive(Drill.Step step) throws InterruptedException {
    expectedActivations++;
    WorkLog work =
        awaitWork(each ->
            each.periods().size() >= expectedActivations && each.last().host().equals(step.host()));
    requireNoOtherActivation();
    if (expectedActivations > 1) {
      System.out.printf(Locale.ROOT, "no member worked for %.1f s%n", work.lastGapSeconds());
    }
  }

  private void observe(Drill.Step step, boolean active) throws InterruptedException {
    // The guide specifies for how long nothing may change.
    TimeUnit.SECONDS.sleep(Long.parseLong(step.argument()));
    WorkLog.Period last = work().last();
    assertThat(last.host().equals(step.host())).as("%s worked last", step.host()).isEqualTo(active);
    if (active) {
      var _ = awaitWork(each -> !each.last().equals(last));
    }
    requireNoOtherActivation();
  }

  private void requireNoOtherActivation() {
    WorkLog work = work();
    assertThat(work.overlaps()).isEmpty();
    assertThat(work.periods()).as("the activations").hasSize(expectedActivations);
  }

  private WorkLog awaitWork(Predicate<WorkLog> condition) throws InterruptedException {
    return Await.value(
        "the member to work", TIMEOUT, POLL_INTERVAL, () -> Optional.of(work()).filter(condition));
  }

  private WorkLog work() {
    try {
      return WorkLog.parse(Files.readString(tools.resolve("work.log")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
