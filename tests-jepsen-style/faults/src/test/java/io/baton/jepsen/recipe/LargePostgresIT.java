package io.baton.jepsen.recipe;

import static io.baton.jepsen.recipe.PostgresGroup.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.recipe.PostgresGroup.Node;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Takes a database of 10 GB through a clone, a switchover, a failover and a rejoin under {@code
 * pgbench}, with the shipped group file and PostgreSQL's defaults. It needs 30 GB of disk space.
 * {@code -Dscale} sets another size, in units of 15 MB.
 */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.RELEASES})
@WithTestbed
@Timeout(3600)
final class LargePostgresIT {
  private static final int SCALE = Integer.getInteger("scale", 690);
  private static final String COMMITS = "SELECT count(*) FROM pgbench_history";

  /** Every transaction adds the same amount to both sums. */
  private static final String IS_CONSISTENT =
      "SELECT (SELECT sum(abalance) FROM pgbench_accounts) = (SELECT sum(delta) FROM pgbench_history)";

  @Test
  void nothingThatMakesProgressIsKilledOrBegunAgain(Testbed testbed) throws Exception {
    PostgresGroup group = new PostgresGroup(testbed).asShipped();
    Node a = group.node("a");
    Node b = group.node("b");
    fill(a);
    a.start().awaitPrimary();
    System.out.println(a.sql("SELECT pg_size_pretty(pg_database_size('postgres'))"));
    startPgbench(testbed, a, b);
    awaitCommits(a);

    b.start();
    step("the clone", () -> b.status().getInSync());

    awaitCommits(a);
    System.out.println(group.baton("switchover db --to b"));
    awaitCommits(b.awaitPrimary());
    step("the former primary to follow", () -> a.status().getInSync() && a.server.responds());

    awaitCommits(b);
    b.kill();
    step("the failover", () -> a.server.trySql("SELECT pg_is_in_recovery()").output().equals("f"));
    awaitCommits(a);

    b.start();
    step("the rejoin", () -> b.status().getInSync() && b.server.responds());

    // Further writes would cancel a long query on the standby.
    testbed.machine("client").killAll();
    assertThat(a.sql(IS_CONSISTENT)).isEqualTo("t");
    step("the standby's sums to match", () -> b.server.trySql(IS_CONSISTENT).output().equals("t"));
    assertThat(a.log()).doesNotContain("Cloning", "Rewinding");
    assertThat(b.log()).containsOnlyOnce("Cloning");
    assertThat(b.log().split("Rewinding", -1)).hasSizeLessThanOrEqualTo(2);
    for (Node node : List.of(a, b)) {
      assertThat(node.log())
          .doesNotContain("was killed", "no progress", "cannot make the command active");
    }
  }

  /** Loads the data without WAL and without Baton, which takes much less time. */
  private static void fill(Node node) {
    node.shell(
        """
        initdb -U postgres -A trust --no-locale -E UTF8
        printf 'host all,replication all samenet trust\\n' >>data/pg_hba.conf
        pg_ctl start -l load.log -o "-h '' -k $PWD -c wal_level=minimal -c max_wal_senders=0 -c maintenance_work_mem=1GB"
        """);
    node.shell("pgbench -q -i -I dtg -s " + SCALE);
    node.shell("pgbench -q -i -I p; psql -c ANALYZE; pg_ctl stop -t 600");
  }

  /** {@code pgbench} exits when it loses its connection, so it runs in a loop. */
  private static void startPgbench(Testbed testbed, Node a, Node b) {
    String url =
        "postgresql://postgres@%s,%s/postgres?target_session_attrs=read-write&connect_timeout=2"
            .formatted(a.server.address(), b.server.address());
    String loop = "while :; do \"$0\" -n -c 4 -R 300 -T 3600 -P 30 \"$1\"; sleep 0.2; done";
    String pgbench = Postgres.programs().resolve("pgbench").toString();
    testbed.machine("client").start("pgbench", List.of("sh", "-c", loop, pgbench, url));
  }

  private static void awaitCommits(Node primary) {
    long before = Long.parseLong(primary.sql(COMMITS));
    eventually(() -> Long.parseLong(primary.sql(COMMITS)) > before + 2_000);
  }

  private static void step(String name, Callable<Boolean> done) {
    Instant start = Instant.now();
    await(name).atMost(Duration.ofMinutes(20)).pollInterval(Duration.ofSeconds(1)).until(done);
    System.out.println(
        "Waited " + Duration.between(start, Instant.now()).toSeconds() + " s for " + name);
  }
}
