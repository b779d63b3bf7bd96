package io.baton.jepsen.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Page;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows the guides for programs with the pages' own files and commands, on the machines a and b.
 * Each setup must work, and end with {@code baton status --check} OK.
 */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@Requires({
  Need.ROOT,
  Need.NAMESPACES,
  Need.PYTHON,
  Need.PYTHON_SERVICES,
  Need.CURL,
  Need.CRON,
  Need.HAPROXY
})
@WithTestbed
final class ProgramGuidesIT extends ProgramGuideTestBase {
  /** Also the control: the check fails for as long as the setup is incomplete. */
  @Test
  void runningACommand() throws InterruptedException {
    Page guide = guide("run", "Running a command");
    a.write("web.yaml", guide.blocks("yaml").get(0));
    type(a, guide.shellCommands().get(0));
    start(a, guide.shellCommands().get(1));
    group("web").awaitActive("a");
    assertThatThrownBy(
            () -> testbed.shell().run("baton status --check --ignore insecure --timeout 1m"))
        .hasMessageContainingAll("WARNING", "web");

    start(b, guide.shellCommands().get(1));

    awaitMembers("web");
    awaitResponse(a.address() + ":8080", "a");
    assertStatusOk();
  }

  @Test
  void cronAndLocks() throws Exception {
    Page guide = Page.of(Checkout.root().resolve("docs/guides/cron.md"));
    Path runs = Files.createFile(testbed.directory().resolve("runs"));
    type(a, guide.shellCommands().get(0));
    String crontab =
        guide
            .blocks("crontab")
            .get(1)
            .replace(
                "n1:7000,n2:7000,n3:7000",
                endpoints() + "\nBATON_JAVA_HOME=" + System.getProperty("java.home"))
            .replace("30 6 * * 1-5", "* * * * *")
            .replace("/usr/bin/baton", HOME + "/bin/baton");
    for (Machine machine : List.of(a, b)) {
      machine.write("job", "#!/bin/sh\necho ${0##*/} $BATON_DUE_TIME >>" + runs + "\n");
      machine.run(
          "for name in backup dump report migrate.sh; do install job $name; done; cp /bin/true prune");
      String programs = machine.directory() + "/";
      machine.write("crontab", crontab.replace("/usr/local/bin/", programs));
      machine.write(
          "batch.crontab",
          guide
              .blocks("crontab")
              .get(0)
              .replace("30 6 * * 1-5", "* * * * *")
              .replace("/usr/local/bin/", a.directory() + "/")
              .replace("/srv/backup/", a.directory() + "/"));
      start(machine, guide.shellCommands().get(1).replace("/etc/baton/", programs));
      // The mounts hide the host's own crontabs and PID file.
      start(
          machine,
          """
          sh -ec 'for d in /run /var/spool/cron /etc/cron.d; do mount -t tmpfs -o mode=755 cron $d; done
            mount --bind /dev/null /etc/crontab
            install -D -m600 crontab /var/spool/cron/crontabs/root; exec cron -f -L 0'
          """);
      start(
          machine,
          guide("cron", "Without cron")
              .shellCommands()
              .get(0)
              .replace("30 6 * * mon-fri", "* * * * *")
              .replace("/usr/local/bin/", programs));
    }

    type(b, guide("cron", "Locks").shellCommands().get(0));

    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> assertThat(runs).content().contains("backup", "dump", "report", "migrate.sh"));
    assertStatusOk();
    assertThat(Files.readAllLines(runs)).doesNotHaveDuplicates();
  }

  @Test
  void python() throws InterruptedException {
    Page guide = guide("other-languages", "Python");
    a.write("work.py", guide.blocks("python").get(0));

    start(a, "bash -ec '" + guide.blocks("sh").get(0) + "trap \"kill %1 %2; wait\" TERM; wait'");

    awaitOutput("working under epoch");
    awaitMembers("web");
    assertStatusOk();
  }

  @Test
  void gunicorn() throws InterruptedException {
    Page python = guide("other-languages", "Python");
    Page guide = guide("other-languages", "gunicorn");
    type(a, python.shellCommands().get(0));

    for (Machine machine : List.of(a, b)) {
      machine.write("work.py", python.blocks("python").get(0));
      machine.write("gunicorn.conf.py", guide.blocks("python").get(0));
      start(machine, guide.shellCommands().get(0));
    }

    awaitOutput("working under epoch");
    awaitMembers("web");
    assertThat(b.run("curl -fsS -m 60 127.0.0.1:8000")).isEqualTo("b");
    assertStatusOk();
  }

  @Test
  void tcpProxy() throws InterruptedException {
    startJobs(8080);

    start(client, guide("routing", "TCP proxy").shellCommands().get(0));

    assertRoutesToActiveMember(client.address());
  }

  @Test
  void haproxy() throws IOException, InterruptedException {
    startJobs(8080);
    client.write(
        "haproxy.cfg",
        Files.readString(HOME.resolve("examples/haproxy.cfg"))
            .replace("node-a 10.0.0.1", "a " + a.address())
            .replace("node-b 10.0.0.2", "b " + b.address()));
    client.run("mkdir -p /run/haproxy");
    start(client, "haproxy -W -S /run/haproxy-master.sock -f haproxy.cfg");
    awaitResponse(client.address() + ":8080", "a");

    start(client, guide("routing", "HAProxy").shellCommands().get(0));

    assertRoutesToActiveMember(client.address());
    assertThat(started).allMatch(Process::isAlive);
    assertThat(client.readLog("guide")).doesNotContain("cannot update", "has no server named");
  }

  @Test
  void floatingIp() throws InterruptedException {
    List<String> lines = guide("routing", "Holding an address").shellCommands();
    type(a, lines.get(0));

    startOnBoth("web", lines.get(1));

    awaitResponse(FLOATING_IP, "a");
    assertThat(type(a, "baton members web")).contains(FLOATING_IP);
    assertStatusOk();
  }

  @Test
  void floatingIpForABalancer() throws InterruptedException {
    startJobs(9090);
    List<String> lines = guide("routing", "A redundant load balancer").shellCommands();
    type(a, lines.get(0));

    startOnBoth("front", lines.get(1));

    assertRoutesToActiveMember(FLOATING_IP);
  }

  @Test
  void floatingIpForARunningBalancer() throws InterruptedException {
    startJobs(9090);
    Page guide = guide("routing", "A redundant load balancer");
    start(a, "baton proxy jobs --listen 0.0.0.0:8080");
    start(b, "baton proxy jobs --listen 0.0.0.0:8080");
    a.write("front.yaml", guide.blocks("yaml").get(0));
    type(a, guide.shellCommands().get(2));

    startOnBoth("front", guide.shellCommands().get(3));

    assertRoutesToActiveMember(FLOATING_IP);
  }

  /** Starts the service that the pages on routing take for granted, with the options they name. */
  private void startJobs(int port) throws InterruptedException {
    type(a, "baton group create jobs");
    startOnBoth(
        "jobs",
        "baton run jobs --address $ADDRESS:%1$d --http $ADDRESS:7080 -- my-server %1$d"
            .formatted(port));
  }

  private static void assertRoutesToActiveMember(String host) throws InterruptedException {
    awaitResponse(host + ":8080", "a");
    assertStatusOk();
    type(a, "baton switchover jobs --to b");
    awaitResponse(host + ":8080", "b");
  }

  private static Page guide(String page, String heading) {
    return Page.of(Checkout.root().resolve("docs/guides/" + page + ".md")).section(heading);
  }
}
