package io.baton.jepsen.release;

import static io.baton.jepsen.release.Artifacts.manual;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Page;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Adopts a cluster of Debian's PostgreSQL packages, with the guide's own commands. */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@Requires({Need.ROOT, Need.NAMESPACES, Need.SYSTEMD, Need.SSH, Need.POSTGRES})
@WithTestbed
final class AdoptionGuideIT extends ServiceGuideTestBase {
  private static final String GUIDE = "guides/postgresql";
  private static final String CONFIGURATION = "/etc/postgresql/15/main";
  private static final String PSQL =
      "PGPASSWORD=PASSWORD /usr/lib/postgresql/15/bin/psql -At"
          + " 'postgresql://replicator@n1,n2/postgres?target_session_attrs=read-write' -c ";

  @BeforeAll
  static void bootstrapCluster(Testbed testbed) throws IOException, InterruptedException {
    installBaton(testbed).bootstrapOneCoordinator();
    installPostgres();
  }

  @Test
  void theDataSurvivesTheAdoptionAndASwitchover() {
    group = "db";
    startDebiansCluster();

    adopt();

    awaitOutput(desk, "baton status db", "in sync: n1, n2");
    awaitOutput(desk, PSQL + "'TABLE t'", "4711");
    startStreamingBackup();
    cluster.type(desk, "baton switchover db\n");
    awaitOutput(desk, PSQL + "'INSERT INTO t VALUES (1) RETURNING inet_server_addr()'", address(1));
    awaitOutput(desk, PSQL + "'SELECT sum(n) FROM t'", "4712");
    awaitOutput(desk, PSQL + "'SELECT slot_name FROM pg_replication_slots WHERE active'", "backup");

    restartWithoutSystemd();
    awaitOutput(desk, PSQL + "'SELECT client_addr FROM pg_stat_replication'", address(0));
    awaitStatusOk();
  }

  private static String address(int node) {
    return pair.get(node).address();
  }

  private static void startDebiansCluster() {
    for (Machine node : pair) {
      cluster.type(
          node,
          """
          install -d -o postgres /etc/postgresql /var/lib/postgresql
          pg_createcluster 15 main -o listen_addresses='*' -- --no-sync
          echo 'host replication replicator 10.77.0.0/16 scram-sha-256' >>%s/pg_hba.conf
          systemctl daemon-reload; systemctl enable postgresql
          """
              .formatted(CONFIGURATION));
    }
    cluster.type(
        n1,
        """
        pg_ctlcluster 15 main start
        su - postgres -c /usr/lib/postgresql/15/bin/psql <<END
        CREATE ROLE replicator LOGIN REPLICATION PASSWORD 'PASSWORD';
        CREATE TABLE t AS SELECT 4711 AS n;
        ALTER TABLE t OWNER TO replicator;
        SELECT pg_create_physical_replication_slot('backup', true);
        END
        """);
    cluster.type(
        pair.get(1),
        """
        rm -r /var/lib/postgresql/15/main
        su - postgres -c 'PGPASSWORD=PASSWORD /usr/lib/postgresql/15/bin/pg_basebackup -h n1 -U replicator -D 15/main -R -C -S former -c fast'
        pg_ctlcluster 15 main start
        """);
  }

  private static void adopt() {
    List<String> setup = manual(GUIDE, "Setup").blocks("sh");
    Page adoption = manual(GUIDE, "Adopting a running cluster");
    List<String> steps = adoption.code();
    cluster.type(
        desk,
        onNodes(setup.get(0).replaceAll("[, ]db3", ""))
            .replace("/usr/lib/baton/current/recipes", "/opt/baton/recipes"));
    String rule =
        step(steps, "host ").replace("ROLE", "replicator").replace("NETWORK", "10.77.0.0/16");
    for (Machine node : pair) {
      cluster.type(node, adoption.blocks("sh").get(0));
      cluster.type(node, "echo '%s' >>%s/pg_hba.conf\n".formatted(rule, CONFIGURATION));
    }
    for (String start :
        List.of("systemctl disable postgresql", "pg_ctlcluster", "systemctl enable --now")) {
      pair.forEach(node -> cluster.type(node, step(steps, start) + "\n"));
    }
  }

  private static String step(List<String> steps, String start) {
    return steps.stream().filter(step -> step.startsWith(start)).findFirst().orElseThrow();
  }

  private static void startStreamingBackup() {
    String receive = onNodes(manual(GUIDE, "Streaming backups").shellCommands().get(0));
    cluster.type(
        desk,
        "mkdir -p /backup/wal; systemd-run -E PGPASSWORD=PASSWORD /usr/lib/postgresql/15/bin/"
            + receive
            + "\n");
    awaitOutput(desk, "ls /backup/wal", ".partial");
  }

  /** The standby on n1 keeps its credentials and its peer port, but no longer has its unit. */
  private static void restartWithoutSystemd() {
    String commands =
        onNodes(manual("reference/postgresql", "Without systemd").blocks("sh").get(0))
            .replace("DIR", "/etc/baton/credentials/db")
            .replace("/data", CONFIGURATION)
            .replace("baton run db", "exec baton run db --survive-outages");
    cluster.type(
        n1,
        """
        systemctl stop baton-run@db
        cat >/run/member.sh <<'END'
        PATH=$PATH:/usr/lib/postgresql/15/bin
        %sEND
        systemd-run -u baton-guide --uid postgres sh /run/member.sh
        """
            .formatted(commands));
  }
}
