package io.baton.jepsen.programs;

import static io.baton.jepsen.programs.ProgramTestBase.IDLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.coordinators.MutualTls;
import io.baton.jepsen.guest.Guest;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the shipped units, unchanged but for {@code User=}, under a real systemd on a hardened host.
 * The member "a" is in the guest. The coordinator and the member "b" are outside.
 */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@Requires({Need.ROOT, Need.NAMESPACES, Need.C_COMPILER, Need.SYSTEMD})
@WithTestbed
final class ShippedUnitsIT {
  private static final Path HOME = ClusterPlan.of(1).home();

  /** Its stop takes as many seconds as the file "stop-seconds" says. */
  private static final String SERVICE =
      """
      cd /var/lib/jobs
      trap 'echo reloaded >>events' HUP
      trap 'kill $!; sleep "$(cat stop-seconds)"; echo stopped >>events; exit 0' TERM
      echo $$ >pid
      while :; do sleep 600 & wait; kill $!; done
      """;

  private Testbed testbed;
  private Guest guest;
  private TestGroup group;

  @BeforeEach
  void bootHardenedGuest(Testbed given) throws Exception {
    testbed = given;
    guest = new Guest(testbed.machine("a")).boot();
    testbed.closeAfterwards((AutoCloseable) guest::saveJournal);
    try (InputStream script = ShippedUnitsIT.class.getResourceAsStream("harden.sh")) {
      guest.run(new String(script.readAllBytes(), StandardCharsets.UTF_8));
    }
    guest.installBaton(HOME);
  }

  @Test
  void theSupervisorsUnitDeliversEveryFeature() throws Exception {
    startCluster();

    anOrdinaryUserGetsTheCredentialsAndTheirRenewal();
    testbed
        .member("jobs", "b")
        .variable("BATON_CREDENTIALS", testbed.directory().resolve("jobs").toString())
        .startReady(IDLE);

    assertAll(
        this::aReloadReachesTheCommand,
        this::theWitnessReportsAKilledSupervisor,
        this::aStopMayTakeLongerThanTheUnitsTimeout,
        this::theMemberReturnsAfterItsCommandHasExited);
  }

  @Test
  void withTheShippedDropInOnlyAKilledSupervisorIsRestarted() throws Exception {
    testbed.startCluster(1);
    testbed.createGroup("jobs", GroupSpec.newBuilder().setTtlMillis(30_000).build());
    guest.write("/usr/local/bin/service.sh", SERVICE);
    guest.write(
        "/etc/baton/jobs.env",
        "COMMAND=/bin/sh /usr/local/bin/service.sh\nBATON_SETTLE_TIME=0s\nBATON_ENDPOINTS=%s\n"
            .formatted(testbed.cluster().apiAddress(0)));
    guest.run(
        """
        mkdir /var/lib/jobs; echo 0 >/var/lib/jobs/stop-seconds
        install -D -t /etc/systemd/system/baton-run@jobs.service.d /opt/baton/examples/stay-finished.conf
        systemctl daemon-reload; systemctl start baton-run@jobs
        """);
    await("the command runs", this::commandRuns);

    guest.run("rm /var/lib/jobs/pid; kill -9 $(systemctl show --value -p MainPID baton-run@jobs)");
    await("the command runs again", this::commandRuns);
    guest.run("kill $(cat /var/lib/jobs/pid)");

    await(
        "the unit has ended",
        () -> guest.run("systemctl show --value -p SubState baton-run@jobs").equals("dead"));
  }

  private void startCluster() throws InterruptedException {
    testbed.prepareCluster(ClusterPlan.of(1));
    MutualTls.require(testbed);
    testbed.cluster().startAll();
    testbed.cluster().awaitServing();
    MutualTls.admit(testbed, "jobs");
    GroupSpec.Builder spec = GroupSpec.newBuilder().setTtlMillis(60_000);
    group = testbed.createGroup("jobs", spec.setDemoteMillis(300_000).build());
    testbed
        .shell()
        .run(
            """
            baton certs issue jobs
            mkdir foreign; cd foreign; baton certs init; baton certs issue jobs
            """);
  }

  /** The first certificate is from another CA, so the member joins only with the second. */
  private void anOrdinaryUserGetsTheCredentialsAndTheirRenewal() throws InterruptedException {
    guest.copy(testbed.directory().resolve("foreign/jobs"), "/root");
    guest.write("/usr/local/bin/service.sh", SERVICE);
    guest.write("/etc/systemd/system/baton-run@jobs.service.d/user.conf", "[Service]\nUser=jobs\n");
    guest.run(
        """
        umask 027
        useradd --system --create-home --home-dir /var/lib/jobs jobs
        echo 0 >/var/lib/jobs/stop-seconds; chown jobs /var/lib/jobs/stop-seconds
        cp -r jobs /etc/baton/
        cat >/etc/baton/jobs.env <<END
        COMMAND=/bin/sh /usr/local/bin/service.sh
        OPTIONS=--state-directory=/var/lib/jobs/baton
        BATON_ENDPOINTS=%s
        BATON_CREDENTIALS=/etc/baton/jobs
        END
        systemctl daemon-reload
        systemctl start baton-witness@jobs baton-run@jobs
        """
            .formatted(testbed.cluster().apiAddress(0)));

    guest.copy(testbed.directory().resolve("jobs"), "/root");
    guest.run("umask 027; cp -r jobs /etc/baton/");

    group.awaitActive("a");
    assertThat(guest.run("systemctl show --value -p NRestarts baton-run@jobs")).isEqualTo("0");
    await("the command runs", this::commandRuns);
    assertThat(guest.run("ps -o user= -p $(cat /var/lib/jobs/pid)")).isEqualTo("jobs");
  }

  private void aReloadReachesTheCommand() {
    guest.run("systemctl reload baton-run@jobs");

    await("the command has reloaded", () -> events().contains("reloaded"));
  }

  private void theWitnessReportsAKilledSupervisor() throws InterruptedException {
    await("the witness watches", () -> witnessLog().contains("watching member"));

    guest.run("kill -9 $(systemctl show --value -p MainPID baton-run@jobs)");

    group.awaitActive("b");
    assertThat(group.awaitHandover().getCause()).isEqualTo(Cause.CAUSE_CRASHED);
    assertThat(commandRuns()).isFalse();
    await("the witness has reported", () -> witnessLog().contains("reported the crash"));
  }

  private void aStopMayTakeLongerThanTheUnitsTimeout() throws InterruptedException {
    activateGuest();

    guest.run("echo 45 >/var/lib/jobs/stop-seconds; systemctl stop baton-run@jobs");

    String result = guest.run("systemctl show --value -p Result baton-run@jobs");
    guest.run("echo 0 >/var/lib/jobs/stop-seconds; systemctl start baton-run@jobs");
    assertThat(events()).endsWith("stopped");
    assertThat(result).isEqualTo("success");
  }

  private void theMemberReturnsAfterItsCommandHasExited() throws InterruptedException {
    activateGuest();

    guest.run("kill $(cat /var/lib/jobs/pid)");

    group.awaitActive("b");
    await("a stands by", () -> group.isReady("a"));
    assertThat(commandRuns()).isFalse();
  }

  /** Without the AppCDS archive, which has RocksDB's library, the coordinator must unpack it. */
  @Test
  void theCoordinatorsUnitStarts() {
    guest.copy(Path.of(guest.machine().run("ls " + HOME + "/lib/rocksdbjni-*")), "/opt/baton/lib");
    guest.write(
        "/etc/baton/baton.yaml",
        """
        cluster: test
        node: {id: n1, data-dir: /var/lib/baton}
        coordinators:
          - {id: n1, api: "127.0.0.1:7000", http: "127.0.0.1:7001", raft: "127.0.0.1:7002"}
        """);

    // Under a memory limit, the launcher does not build the archive in the background.
    guest.run(
        """
        useradd --system --user-group --home-dir /nonexistent baton
        install -d -o baton -g baton /var/lib/baton; touch /var/lib/baton/baton.bootstrap
        systemctl set-property baton-server MemoryMax=1G; systemctl start baton-server
        """);

    await(
        "the coordinator is ready",
        () -> {
          assertThat(guest.run("systemctl show --value -p NRestarts baton-server")).isEqualTo("0");
          return guest.tryRun("curl -fs http://127.0.0.1:7001/ready").exitCode() == 0;
        });
  }

  private void activateGuest() throws InterruptedException {
    await("a is ready", () -> group.isReady("a"));
    group.switchoverTo("a");
    group.awaitActive("a");
    await("the command runs", this::commandRuns);
  }

  private boolean commandRuns() {
    return guest.tryRun("kill -0 $(cat /var/lib/jobs/pid)").exitCode() == 0;
  }

  private String events() {
    return guest.tryRun("cat /var/lib/jobs/events").output();
  }

  private String witnessLog() {
    return guest.run("journalctl -q -o cat -u baton-witness@jobs");
  }

  /** Polls slowly, because each command in the guest is expensive. */
  private static void await(String what, Callable<Boolean> condition) {
    ProgramTestBase.await(what)
        .atMost(Duration.ofMinutes(4))
        .pollInterval(Duration.ofSeconds(2))
        .until(condition);
  }
}
