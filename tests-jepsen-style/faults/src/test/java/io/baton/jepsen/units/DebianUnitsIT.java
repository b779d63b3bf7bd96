package io.baton.jepsen.units;

import static io.baton.jepsen.units.UnitGroup.SERVICE;
import static io.baton.jepsen.units.UnitGroup.await;
import static io.baton.jepsen.units.UnitGroup.freezeBaton;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.guest.Guest;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs Debian's unchanged nginx and cron units. Clients keep asking each guest's nginx, which logs
 * its responses. Cron runs a long job that ignores SIGTERM, and one that PAM moves into a session.
 */
@Tag(Area.PROGRAMS)
@Requires({Need.ROOT, Need.NAMESPACES, Need.C_COMPILER, Need.SYSTEMD})
@WithTestbed
final class DebianUnitsIT {
  private static final String UNITS = "--unit nginx.service --unit cron";
  private static final String FLOATING_IP = "10.77.9.9";

  private Testbed testbed;
  private UnitGroup web;

  @BeforeEach
  void keepTestbed(Testbed given) {
    testbed = given;
  }

  @Test
  @Tag(Tier.GATE)
  void systemdKillsTheUnitsOfAFrozenSupervisor() throws Exception {
    web = new UnitGroup(testbed, "--ttl 15s");
    Guest a = boot("a");
    a.run(web.install(UNITS));
    web.assertWorkOn("a", "nginx", "cron");
    stoppedUnitsAreRestartedInPlace(a);
    web.startPlainMember();
    testbed.shell().awaitStatusOk();

    freezeBaton(a, true);

    web.assertWorkOn("plain", "command");
    a.run("systemctl start nginx cron; ! pgrep -x 'nginx|cron'");
    web.assertWorkOn("plain", "command");
  }

  @Test
  @Tag(Tier.SOAK)
  void theUnitsNeverRunOnTwoMachines() throws Exception {
    web = new UnitGroup(testbed, "--ttl 30s --demote-deadline 20s");
    Guest a = boot("a");
    Guest b = boot("b");
    adoptRunningUnits(a, b);
    operateAsUsual(a, b);

    web.group.switchoverTo("b");
    assertServing(b);

    b.reboot();
    assertServing(a);
    awaitStandby(b);

    FaultRepair partition = a.machine().isolate();
    assertServing(b);
    partition.repair();
    awaitStandby(a);

    freezeBaton(b, true);
    assertServing(a);
    freezeBaton(b, false);
    awaitStandby(b);

    freezeDuringStop(a);
    assertServing(b);
    freezeBaton(a, false);
    a.run("systemctl start " + SERVICE);
    awaitStandby(a);

    // The supervisor is not restarted, because its successor would kill the units.
    b.run(
        """
        printf '[Service]\\nRestart=no\\n' >/etc/systemd/system/baton-run@.service.d/once.conf
        systemctl daemon-reload; systemctl kill -s KILL baton-run@web
        """);
    assertServing(a);

    giveBack(b, a);
  }

  private void stoppedUnitsAreRestartedInPlace(Guest guest) throws InterruptedException {
    long epoch = web.epoch();
    web.baton("group set web --max-silence 5s");

    guest.run("systemctl kill -s STOP nginx cron");

    await(
        "the restart",
        () ->
            testbed.operator().history().list("web").stream()
                .anyMatch(event -> event.getText().contains("the service hung")));
    web.assertWorkOn("a", "nginx", "cron");
    assertThat(web.baton("history web -o wide")).contains("is stopped by a signal");
    assertThat(web.epoch()).isEqualTo(epoch);
    web.baton("group set web --max-silence 0s");
  }

  private Guest boot(String name) throws InterruptedException {
    Guest guest = web.boot(name);
    guest.write(
        "/etc/nginx/conf.d/work.conf",
        """
        log_format work 'work nginx $hostname';
        server { listen 8080; access_log syslog:server=%s work; return 200 $hostname; }
        """
            .formatted(web.log.address()));
    guest.write("/root/job", web.stubbornWork("cron", name));
    guest.write("/root/session-job", web.stubbornWork("session", name));
    // Without its marker file, cron runs the @reboot jobs at each start.
    guest.write("/etc/cron.d/work", "@reboot root rm /run/crond.reboot; exec bash /root/job\n");
    ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor();
    testbed.closeAfterwards(client::shutdownNow);
    var _ =
        client.scheduleWithFixedDelay(
            () -> get(guest.machine().address()), 0, 200, TimeUnit.MILLISECONDS);
    return guest;
  }

  private void adoptRunningUnits(Guest a, Guest b) throws InterruptedException {
    String command = web.install(UNITS + " --ip " + FLOATING_IP + "/16 --dev " + Guest.INTERFACE);
    a.run("systemctl enable --now nginx cron");
    web.assertWorkOn("a", "nginx", "cron");
    String earlierJob = a.run("pgrep -of /root/job");
    for (Guest guest : List.of(a, b)) {
      guest.write("/etc/cron.d/session", "@reboot root su -c 'bash /root/session-job'\n");
    }

    assertThat(a.run(command)).contains("cron.service, nginx.service");

    a.run("test ! -e /proc/" + earlierJob);
    assertServing(a);
    assertThat(a.run("cat /proc/$(pgrep -nf session-job)/cgroup")).contains("/session-");
    b.run("systemctl enable nginx cron; " + command);
    awaitStandby(b);
  }

  private void operateAsUsual(Guest active, Guest standby) throws InterruptedException {
    long epoch = web.epoch();
    standby.run("systemctl start nginx cron; dpkg -i /var/cache/packages/*.deb");
    awaitStandby(standby);
    String master = active.run("cat /run/nginx.pid");

    active.run("systemctl reload nginx; systemctl daemon-reload; systemctl daemon-reexec");
    assertThat(active.run("cat /run/nginx.pid")).isEqualTo(master);
    active.run("systemctl restart nginx cron");
    assertThat(active.run("cat /run/nginx.pid")).isNotEqualTo(master);

    assertServing(active);
    assertThat(web.epoch()).isEqualTo(epoch);
  }

  /** The jobs keep the stop going after nginx has ended. */
  private void freezeDuringStop(Guest guest) {
    guest.run("systemctl stop --no-block " + SERVICE + "; while pgrep -x nginx; do sleep 1; done");
    freezeBaton(guest, true);
    assertThat(guest.run("pgrep -f /root/job; systemctl show -P ActiveState " + SERVICE))
        .endsWith("deactivating");
  }

  private void giveBack(Guest standby, Guest active) throws InterruptedException {
    assertThat(standby.run("baton run web --uninstall")).contains("nginx.service");
    web.assertWorkOn(active.toString(), "nginx");
    active.powerOff();
    assertThat(standby.run("find /etc/baton /etc/systemd -name web.env -o -name '*baton*.conf'"))
        .isEmpty();

    standby.reboot();

    web.assertWorkOn(standby.toString(), "nginx", "cron");
    assertThat(standby.run("systemctl show -P ActiveState " + SERVICE)).isEqualTo("inactive");
  }

  private void assertServing(Guest guest) throws InterruptedException {
    web.assertWorkOn(guest.toString(), "nginx", "cron", "session");
    await("the floating IP to lead to " + guest, () -> get(FLOATING_IP).equals(guest.toString()));
    web.group.awaitActive(guest.toString());
  }

  private void awaitStandby(Guest guest) throws InterruptedException {
    await(guest + " to stand by", () -> web.group.isReady(guest.toString()));
    assertThat(guest.run("pgrep -ax 'nginx|cron' || true; ip -br address"))
        .doesNotContain("nginx", "cron", FLOATING_IP);
  }

  /** Returns the name of the host that responds, or an empty string. */
  private static String get(String address) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address, 8080), 1_000);
      socket.setSoTimeout(5_000);
      socket.getOutputStream().write("GET /\r\n".getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    } catch (IOException notServing) {
      return "";
    }
  }
}
