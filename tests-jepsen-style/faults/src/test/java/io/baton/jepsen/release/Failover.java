package io.baton.jepsen.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.Readiness;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** A failover of the group "jobs", whose members print "active under epoch N". */
final class Failover {
  private Failover() {}

  /** Runs coordinators from the distribution and the members a and b, and kills the active one. */
  static void assertStandbyTakesOver(
      Testbed testbed, Path home, Function<String, List<String>> member)
      throws InterruptedException {
    Artifacts.shell(home, "bin/baton server --prepare");
    testbed.startCluster(ClusterPlan.of(3).withHome(home));
    testbed.shell().run("baton group create jobs --ttl 20s --timeout 2m");
    Machine a = testbed.machine("a");
    Machine b = testbed.machine("b");
    a.start("member", member.apply("a"));
    await("a to be active", () -> !epochs(a.readLog("member")).isEmpty());
    b.start("member", member.apply("b"));
    await(
        "b to be a standby",
        () ->
            testbed.operator().status().getMembersList().stream()
                .anyMatch(one ->
                    one.getId().equals("b") && one.getReadiness() == Readiness.READINESS_READY));
    assertThat(epochs(b.readLog("member"))).isEmpty();
    testbed.shell().awaitStatusOk();

    a.killAll();

    await("b to take over", () -> !epochs(b.readLog("member")).isEmpty());
    assertThat(epochs(a.readLog("member")))
        .allMatch(old -> old < epochs(b.readLog("member")).get(0));
  }

  /** Returns the epoch of each activation in a member's output. */
  static List<Long> epochs(String log) {
    return log.lines()
        .filter(line -> line.matches("active under epoch \\d+"))
        .map(line -> Long.valueOf(line.replaceAll("\\D", "")))
        .toList();
  }

  /** Polls slowly, because most conditions start processes. */
  static void await(String description, BooleanSupplier condition) throws InterruptedException {
    Await.value(
        description,
        Duration.ofMinutes(5),
        Duration.ofMillis(500),
        () -> Optional.of(true).filter(_ -> condition.getAsBoolean()));
  }
}
