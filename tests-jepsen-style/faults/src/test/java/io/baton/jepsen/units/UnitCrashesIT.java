package io.baton.jepsen.units;

import static io.baton.jepsen.units.UnitGroup.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.guest.Guest;
import io.baton.jepsen.members.DefaultWitnessMain;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks which crashes are reported by default under systemd. The tests share one guest. */
@Tag(Tier.SOAK)
@Tag(Area.MEMBERS)
@Requires({Need.ROOT, Need.NAMESPACES, Need.C_COMPILER, Need.SYSTEMD})
@WithTestbed
final class UnitCrashesIT {
  private static final Class<?> MAIN = DefaultWitnessMain.class;

  private static Testbed testbed;
  private static UnitGroup web;
  private static Guest guest;

  @BeforeAll
  static void boot(Testbed given) throws Exception {
    testbed = given;
    web = new UnitGroup(testbed, "--ttl 45s --gather 0s");
    guest = web.boot("a");
    String directory = "/opt/app/" + MAIN.getPackageName().replace('.', '/');
    guest.run("mkdir -p " + directory);
    guest.copy(Path.of(MAIN.getResource(MAIN.getSimpleName() + ".class").toURI()), directory);
  }

  @Test
  void aJavaServiceIsReportedOnceSystemdHasEndedItsDaemon() throws Exception {
    TestGroup group = startJava("plain", "daemon");
    guest.run("systemd-run --unit=younger sleep 1d");

    killMainProcess("plain");

    assertThat(isReported(group)).isTrue();
  }

  @Test
  void aJavaServiceIsNotReportedWhileItsDaemonIgnoresSigterm() throws Exception {
    TestGroup group = startJava("ignoring", "daemon stubborn");

    killMainProcess("ignoring");

    assertThat(guest.run("systemctl show -P TasksCurrent ignoring")).isEqualTo("1");
    assertThat(isReported(group)).isFalse();
  }

  @Test
  void aSupervisorOfUnitsIsNeverReported() throws Exception {
    guest.write("/etc/systemd/system/worker.service", "[Service]\nExecStart=sleep 1d\n");
    guest.write("/etc/systemd/system/baton-run@.service.d/once.conf", "[Service]\nRestart=no\n");
    guest.run("systemctl daemon-reload; " + web.install("--unit worker"));
    web.group.awaitActive("a");

    guest.run("kill -9 $(systemctl show -P MainPID %s)".formatted(UnitGroup.SERVICE));
    await("the end of the lease", () -> web.group.group().getLeasesCount() == 0);

    assertThat(isReported(web.group)).isFalse();
  }

  /** Starts a service with the default {@code KillMode}, in a group of the same name. */
  private static TestGroup startJava(String name, String words) throws InterruptedException {
    TestGroup group =
        testbed.createGroup(
            name, GroupSpec.newBuilder().setTtlMillis(45_000).setGatherMillis(0).build());
    guest.run(
        """
        systemd-run --unit=%s -p TimeoutStopSec=10min \\
          java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '/opt/app:/opt/baton/lib/*' %s %s %1$s %s
        """
            .formatted(name, MAIN.getName(), testbed.cluster().endpoints().getFirst(), words));
    await(name + " to be active", () -> !group.actives().isEmpty());
    await("the witness", UnitCrashesIT::witnessRuns);
    return group;
  }

  /** Returns when the witness has exited. */
  private static void killMainProcess(String unit) throws InterruptedException {
    guest.run("kill -9 $(systemctl show -P MainPID %s)".formatted(unit));
    await("the witness to exit", () -> !witnessRuns());
  }

  private static boolean witnessRuns() {
    return guest.tryRun("pgrep -f 'baton-[w]itness'").exitCode() == 0;
  }

  private static boolean isReported(TestGroup group) {
    return testbed.operator().history().list(group.name()).stream()
        .anyMatch(event -> event.getCause() == Cause.CAUSE_CRASHED);
  }
}
