package io.baton.jepsen.units;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.guest.Guest;
import io.baton.jepsen.guest.SharedLog;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.Lease;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The group "web" with one coordinator, and the record of its work. Each service logs "work KIND
 * HOST" several times a second, so two hosts that work at the same time alternate in the log.
 */
final class UnitGroup {
  static final String SERVICE = "baton-run@web";
  private static final Duration TIMEOUT = Duration.ofMinutes(8);
  private static final Pattern WORK = Pattern.compile("work (\\S+) (\\S+)$");

  final SharedLog log;
  final TestGroup group;
  private final Testbed testbed;
  private final List<String> expectedHosts = new ArrayList<>();

  UnitGroup(Testbed testbed, String settings) throws IOException, InterruptedException {
    this.testbed = testbed;
    testbed.startCluster(ClusterPlan.of(1).withFlags("--timing.election-timeout=1s..2s"));
    baton("group create web --promote-deadline 3m " + settings);
    group = new TestGroup(testbed.operator(), "web");
    log = testbed.closeAfterwards(new SharedLog(testbed.machines()));
  }

  /**
   * Boots a guest with Baton. The watchdog of the supervisor's own service is off, so that it does
   * not end a freeze, and does not mistake a slow guest for one.
   */
  Guest boot(String name) throws InterruptedException {
    Guest guest = new Guest(testbed.machine(name)).boot();
    testbed.closeAfterwards(guest::saveJournal);
    guest.write(
        "/etc/systemd/system/baton-run@.service.d/test.conf",
        "[Service]\nWatchdogSec=0\nTimeoutStartSec=10min\n");
    guest.installBaton(ClusterPlan.of(1).home());
    return guest;
  }

  /** Runs the CLI outside of the guests, and returns its output. */
  String baton(String arguments) throws InterruptedException {
    return testbed.shell().run("baton --timeout 2m " + arguments);
  }

  /** Returns the one command that makes units highly available. */
  String install(String options) {
    return "baton run web %s --install --settle-time 2s --timeout 8m -e %s"
        .formatted(options, testbed.cluster().endpoints().get(0));
  }

  /** Returns a Bash script that ignores SIGTERM, and works until it is killed. */
  String stubbornWork(String kind, String host) {
    return """
    #!/bin/bash
    trap '' TERM
    exec 9<> <(:)
    while :; do echo "work %s %s" >%s; read -rt 0.2 -u 9; done
    """
        .formatted(kind, host, log.bashFile());
  }

  /** Starts the member "plain", which runs a command outside of any guest. */
  void startPlainMember() throws InterruptedException {
    String work = "while :; do echo work command plain >%s; sleep 0.1; done";
    testbed.member("web", "plain").start(List.of("bash", "-c", work.formatted(log.bashFile())));
    await("plain to be ready", () -> group.isReady("plain"));
  }

  /** Freezes Baton's processes so that no signal resumes them, not even the guard's timer. */
  static void freezeBaton(Guest guest, boolean frozen) {
    System.out.printf("%s fault on %s: frozen=%s%n", Instant.now(), guest, frozen);
    guest.run(
        """
        for file in /sys/fs/cgroup/system.slice/*/%s.service/cgroup.freeze; do
          [[ %2$d == 0 && ! -e $file ]] || echo %2$d >"$file"
        done
        pkill -%3$s -fx '(.*/)?sleep infinity' || true
        """
            .formatted(SERVICE, frozen ? 1 : 0, frozen ? "STOP" : "CONT"));
  }

  long epoch() {
    return group.group().getLeasesList().stream().mapToLong(Lease::getEpoch).max().orElse(0);
  }

  /**
   * Waits for new work of each kind on the host. Asserts that the work has moved exactly as the
   * calls of this method say, and so has never overlapped.
   */
  void assertWorkOn(String host, String... kinds) throws InterruptedException {
    if (expectedHosts.isEmpty() || !expectedHosts.get(expectedHosts.size() - 1).equals(host)) {
      expectedHosts.add(host);
    }
    int before = work().size();
    for (String kind : kinds) {
      await(
          kind + " to work on " + host,
          () -> {
            assertThat(expectedHosts).as("the hosts that have worked").startsWith(hosts());
            return work().stream().skip(before).filter(new Work(kind, host)::equals).count() > 5;
          });
    }
    assertThat(hosts()).as("the hosts that have worked").containsExactlyElementsOf(expectedHosts);
    System.out.printf("%s %s works on %s%n", Instant.now(), List.of(kinds), host);
  }

  private record Work(String kind, String host) {}

  private List<Work> work() {
    return log.lines().stream()
        .flatMap(line -> WORK.matcher(line.text()).results())
        .map(match -> new Work(match.group(1), match.group(2)))
        .toList();
  }

  /** Returns the hosts in the order of their work, without repetitions in a row. */
  private String[] hosts() {
    List<Work> work = work();
    Stream<String> changes =
        IntStream.range(0, work.size())
            .filter(i -> i == 0 || !work.get(i).host().equals(work.get(i - 1).host()))
            .mapToObj(i -> work.get(i).host());
    return work.isEmpty() ? new String[] {expectedHosts.get(0)} : changes.toArray(String[]::new);
  }

  static void await(String description, BooleanSupplier condition) throws InterruptedException {
    Await.value(
        description,
        TIMEOUT,
        Duration.ofMillis(500),
        () -> Optional.of(true).filter(_ -> condition.getAsBoolean()));
  }
}
