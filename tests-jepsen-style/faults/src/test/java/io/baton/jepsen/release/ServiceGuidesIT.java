package io.baton.jepsen.release;

import static io.baton.jepsen.release.Artifacts.manual;
import static io.baton.jepsen.release.DebianCluster.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Page;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows the guides that need systemd, SSH or Debian's paths, with the pages' own commands, on a
 * secured cluster that was bootstrapped as the manual says. Each setup must work, and end with
 * {@code baton status --check} OK.
 */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@Requires({Need.ROOT, Need.NAMESPACES, Need.SYSTEMD, Need.SSH, Need.POSTGRES, Need.REDIS})
@WithTestbed
final class ServiceGuidesIT extends ServiceGuideTestBase {
  private static final String REDIS_CLI = "REDISCLI_AUTH=secret redis-cli ";

  @BeforeAll
  static void bootstrapCluster(Testbed testbed) throws IOException, InterruptedException {
    installBaton(testbed).bootstrap();
  }

  @Test
  void systemdUnit() {
    group = "web";
    pair.forEach(node -> cluster.on(node, "systemctl start nginx"));

    cluster.type(desk, manual("guides/systemd-units", "Setting it up").blocks("sh").get(0));

    awaitMembers(2);
    awaitOutput(desk, "curl -fsS n1", "Welcome to nginx");
    assertThat(cluster.on(pair.get(1), "systemctl show -P ActiveState nginx"))
        .isEqualTo("inactive");
    awaitStatusOk();

    cluster.type(n1, manual("guides/systemd-units", "Giving the unit back").blocks("sh").get(0));

    awaitOutput(desk, "curl -fsS n2", "Welcome to nginx");
  }

  @Test
  void proxy() {
    group = "jobs";
    Machine client = cluster.nodes.get(2);
    cluster.type(desk, "baton bundle service jobs\n");
    for (Machine node : pair) {
      cluster.type(
          desk,
          "ssh root@%1$s baton install - --run-option address=%1$s:9000 -- socat TCP-LISTEN:9000,fork,reuseaddr EXEC:hostname <jobs.bundle\n"
              .formatted(node));
      awaitOutput(desk, "baton wait jobs", "n1");
    }
    List<String> steps = manual("guides/routing", "Under systemd").blocks("sh");

    cluster.type(desk, steps.get(0));
    cluster.type(client, steps.get(1));

    try {
      awaitOutput(desk, "socat -u TCP:n3:8080 -", "n1");
      awaitMembers(2);
      cluster.type(desk, "baton switchover jobs --timeout 1m\n");
      awaitOutput(desk, "socat -u TCP:n3:8080 -", "n2");
      awaitStatusOk();
    } finally {
      cluster.type(
          client,
          "journalctl -q -o cat -u baton-proxy@jobs; systemctl disable --now baton-proxy@jobs\n");
    }
  }

  @Test
  void rollout() throws IOException {
    group = "web";
    cluster.type(desk, "baton bundle service web --ttl 10s\n");
    for (Machine node : cluster.nodes) {
      Files.writeString(
          path(node, "/usr/local/bin/install-web"),
          "#!/bin/sh\necho BATON_ROLLOUT=$1 >>/etc/baton/web.env; systemctl restart baton-run@web\n");
      cluster.on(node, "chmod +x /usr/local/bin/install-web");
      cluster.type(desk, "ssh root@" + node + " baton install - -- my-scheduler <web.bundle\n");
    }
    awaitMembers(3);
    String script =
        manual("operations/rollouts", "Deploying to plain machines").blocks("sh").get(0);

    cluster.type(desk, "RELEASE=v2\n" + script.replace("web-", "n"));

    awaitMembers(3);
    assertThat(cluster.on(desk, "baton members web -o wide").lines())
        .filteredOn(line -> line.contains("v2"))
        .hasSize(3);
    awaitStatusOk();
  }

  /** With {@code -Dpostgres.bin}, the nodes run that installation in place of Debian's. */
  @Test
  void postgresql() {
    group = "db";
    Path programs = Postgres.programs();
    installPostgres();
    if (!programs.startsWith("/usr")) {
      String copy = "tar -cC / ." + programs.getParent() + " | tar -xC ";
      cluster.nodes.forEach(node -> Artifacts.shell(desk.directory(), copy + path(node, "/")));
    }
    List<String> steps =
        manual("guides/postgresql", "Setup").blocks("sh").stream()
            .map(step -> step.replace("/usr/lib/postgresql/15/bin", programs.toString()))
            .toList();

    cluster.type(
        desk,
        onNodes(steps.get(0)).replace("/usr/lib/baton/current/recipes", "/opt/baton/recipes"));
    cluster.nodes.forEach(node -> cluster.type(node, steps.get(1) + steps.get(2)));
    String database = steps.get(3).replace("10.0.0.0/24", "10.77.0.0/16");
    cluster.type(n1, "su - postgres -c 'bash -e' <<'STEPS'\n" + database + "STEPS\n");
    cluster.nodes.forEach(node -> cluster.type(node, "systemctl enable --now baton-run@db\n"));

    awaitOutput(desk, "baton status db | grep -c 'in sync'", "2");
    String psql = "PGPASSWORD=APP_PASSWORD /usr/lib/postgresql/15/bin/";
    String connect = manual("guides/postgresql", "Testing a failover").shellCommands().get(0);
    cluster.type(desk, psql + onNodes(connect) + " -c 'CREATE TABLE t AS SELECT 4711'\n");
    awaitStatusOk();

    operateDatabase(psql + "psql -h 127.0.0.1 -U app -c 'TABLE t' -p ");
  }

  /** Runs the table of databases.md, except for the command for a member that is gone. */
  private void operateDatabase(String query) {
    for (String line : manual("guides/databases", "Operating a database group").code()) {
      if (line.startsWith("baton proxy db")) {
        cluster.type(desk, "systemd-run -E BATON_CREDENTIALS " + line + "\n");
      } else if (line.matches("baton (?!forget)\\w+ db.*")) {
        // The guests are slow, and queries have a short default timeout.
        String timeout = line.matches("baton (status|explain) .*") ? " --timeout 1m" : "";
        cluster.type(desk, onNodes(line) + timeout + "\n");
        if (line.startsWith("baton reclone")) {
          // The member warns of the data that the clone has saved, until an operator deletes it.
          awaitOutput(desk, "baton status db --timeout 1m", "pgsql_tmp.old-");
          cluster.on(cluster.nodes.get(2), "rm -r /data/pgsql_tmp.baton/pgsql_tmp.old-*");
        }
        awaitStatusOk();
      }
    }
    awaitOutput(desk, query + 6432, "4711");
    awaitOutput(desk, query + 6433, "4711");
    cluster.on(desk, "systemctl stop 'run-*.service'");
  }

  @Test
  void redis() {
    group = "cache";
    Page guide = manual("guides/redis", "Setup");
    cluster.type(desk, "cd /opt/baton; " + guide.shellCommands().get(0) + "\n");
    awaitOutput(desk, "baton bundle service cache --timeout 1m", "recipe=NAME");
    for (Machine node : pair) {
      copyPackages(node, "redis-server redis-tools");
      cluster.on(
          node,
          """
          useradd --system --user-group redis
          install -d -o redis /var/lib/redis /var/log/redis; chown -R redis /etc/redis
          systemctl disable --now redis-server
          printf 'bind 0.0.0.0\\nrequirepass secret\\nsave ""\\n' >>/etc/redis/redis.conf
          """);
      if (node.equals(n1)) {
        stopDebiansRedisWithData();
      }
      // The bundle supplies the endpoints, and the credentials that a secured cluster needs.
      cluster.type(desk, "ssh root@" + node + " baton install - --user redis <cache.bundle\n");
      cluster.type(
          node,
          "systemd-run -u baton-guide --uid redis -p EnvironmentFile=/etc/baton/cache.env "
              + guide.shellCommands().get(1).replace("r1:", node + ":")
              + "\n");
      awaitOutput(desk, "baton wait cache", "n1");
    }

    awaitMembers(2);
    awaitOutput(n1, REDIS_CLI + "set key 4711", "OK");
    awaitOutput(pair.get(1), REDIS_CLI + "mget earlier key", "kept\n4711");
    awaitStatusOk();
  }

  /** The server has no persistence, so it must keep running if the password is missing. */
  private static void stopDebiansRedisWithData() {
    String stop = manual("guides/redis", "Taking over from Sentinel").blocks("sh").get(0);
    cluster.type(n1, "systemctl daemon-reload; systemctl enable --now redis-server\n");
    awaitOutput(n1, REDIS_CLI + "set earlier kept", "OK");

    assertThat(n1.tryRun(cluster.command(n1, "set +e; " + stop)).output()).contains("NOAUTH");
    awaitOutput(n1, REDIS_CLI + "get earlier", "kept");

    cluster.type(n1, "export REDISCLI_AUTH=secret\n" + stop);
  }
}
