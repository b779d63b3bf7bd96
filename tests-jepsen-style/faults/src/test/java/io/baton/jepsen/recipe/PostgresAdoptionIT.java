package io.baton.jepsen.recipe;

import static io.baton.jepsen.recipe.PostgresGroup.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.recipe.FormerCluster.Manager;
import io.baton.jepsen.recipe.PostgresGroup.Node;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the guide's adoption of running clusters, followed by a switchover and a failover. A
 * writer, a streaming backup and a logical subscriber are attached throughout.
 */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.RELEASES})
@WithTestbed
@Timeout(600)
final class PostgresAdoptionIT {
  private final Testbed testbed;
  private final PostgresGroup group;
  private final Node a;
  private final Node b;
  private final Postgres subscriber;
  private final Path backup;
  private final AtomicInteger attempts = new AtomicInteger();
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

  PostgresAdoptionIT(Testbed testbed) throws InterruptedException {
    this.testbed = testbed;
    group = new PostgresGroup(testbed).asShipped();
    a = group.node("a");
    b = group.node("b");
    subscriber =
        Postgres.start(
            testbed.machine("subscriber"), "fsync = off", "wal_retrieve_retry_interval = 1s");
    backup = group.shared.resolve("archive");
  }

  @Test
  void debiansClusterIsAdoptedPrimaryFirst() throws Exception {
    adoptPrimaryFirst(Manager.DEBIAN);
    switchOverAndFailOver();
    rejoin();
  }

  @Test
  void debiansClusterIsAdoptedStandbyFirstAndItsServiceDoesNoHarm() throws Exception {
    FormerCluster former = create(Manager.DEBIAN);
    former.stopServers();
    List.of(a, b).forEach(former::install);
    startStandbyFirst();
    switchOverAndFailOver();

    former.startDebiansService(b);

    assertThat(b.sql("SELECT pg_is_in_recovery()")).isEqualTo("t");
    rejoin();
  }

  @Test
  @Requires({Need.PATRONI, Need.ETCD})
  void patronisClusterIsAdoptedPrimaryFirstAndItsReturnIsNamed() throws Exception {
    FormerCluster former = adoptPrimaryFirst(Manager.PATRONI);
    switchOverAndFailOver();
    rejoin();

    former.startDaemon(b);

    group.awaitStatus("Patroni manages this database too");
  }

  @Test
  @Requires({Need.PATRONI, Need.ETCD})
  void patronisClusterIsAdoptedStandbyFirstOncePatroniHasStopped() throws Exception {
    adoptAfterARefusal(Manager.PATRONI, "Patroni manages this database too");
    switchOverAndFailOver();
    rejoin();
  }

  @Test
  @Requires(Need.REPMGR)
  void repmgrsClusterIsAdoptedPrimaryFirst() throws Exception {
    adoptPrimaryFirst(Manager.REPMGR);
    switchOverAndFailOver();
    rejoin();
  }

  @Test
  @Requires(Need.REPMGR)
  void repmgrsClusterIsAdoptedStandbyFirstOnceRepmgrdHasStopped() throws Exception {
    adoptAfterARefusal(Manager.REPMGR, "repmgrd manages this database too");
    switchOverAndFailOver();
    rejoin();
  }

  private FormerCluster adoptPrimaryFirst(Manager manager) {
    FormerCluster former = create(manager);
    former.pause();
    List.of(a, b).forEach(former::stopDaemon);
    former.stopServers();
    List.of(a, b).forEach(former::install);
    a.start().awaitPrimary();
    assertNoWriteIsLost(a);
    b.start();
    return former;
  }

  /** The other node's daemon is visible too, but manages another directory. */
  private void adoptAfterARefusal(Manager manager, String refusal) {
    FormerCluster former = create(manager);
    former.pause();
    former.stopServers();
    List.of(a, b).forEach(former::install);
    b.start();
    eventually(() -> !b.isRunning() || b.server.responds());
    assertThat(b.log()).contains(refusal);
    assertThat(b.server.data().resolve("pgsql_tmp.baton")).doesNotExist();

    former.stopDaemon(b);
    startStandbyAlone();
    former.stopDaemon(a);
    a.start().awaitPrimary();
  }

  private void startStandbyAlone() {
    b.start();
    eventually(() -> b.log().contains("has not followed a primary"));
    assertThat(b.sql("SELECT pg_is_in_recovery()")).isEqualTo("t");
  }

  private void startStandbyFirst() {
    startStandbyAlone();
    a.start().awaitPrimary();
  }

  /** Creates the former cluster, and attaches the other programs to it. */
  private FormerCluster create(Manager manager) {
    FormerCluster former = new FormerCluster(manager, a, b, testbed.machine("etcd"));
    String table = "CREATE TABLE numbers (n int PRIMARY KEY);";
    a.sql(table + "CREATE PUBLICATION numbers FOR TABLE numbers");
    a.sql("SELECT pg_create_physical_replication_slot('backup', true)");
    String primary =
        "host=%s,%s port=%d,%d target_session_attrs=primary connect_timeout=2"
            .formatted(a.machine.address(), b.machine.address(), a.server.port(), b.server.port());
    subscriber.sql(table);
    subscriber.sql(
        "CREATE SUBSCRIPTION numbers CONNECTION '%s user=postgres' PUBLICATION numbers"
            .formatted(primary));
    String login = primary + " user=replicator password=secret";
    testbed
        .machine("storage")
        .start(
            "backup",
            a.server.program("pg_receivewal", "-D", backup.toString(), "-Sbackup", "-d", login));
    var writer = testbed.closeAfterwards(Executors.newSingleThreadScheduledExecutor());
    var _ = writer.scheduleWithFixedDelay(this::write, 0, 200, TimeUnit.MILLISECONDS);
    assertNoWriteIsLost(a);
    awaitBackup(a);
    awaitSubscriber();
    return former;
  }

  private void write() {
    String url =
        "jdbc:postgresql://%s,%s/postgres?user=postgres&targetServerType=primary&hostRecheckSeconds=0&connectTimeout=2&socketTimeout=20&sslmode=disable"
            .formatted(a.server.address(), b.server.address());
    String number = Integer.toString(attempts.incrementAndGet());
    try (Connection connection = DriverManager.getConnection(url);
        Statement insert = connection.createStatement()) {
      insert.execute("INSERT INTO numbers VALUES (" + number + ")");
      acknowledged.add(number);
    } catch (SQLException noPrimary) {
      // This write may or may not have been committed.
    }
  }

  private void switchOverAndFailOver() throws InterruptedException {
    b.awaitInSync();
    assertNoWriteIsLost(a);
    assertThat(b.log()).doesNotContain("Cloning", "Rewinding");
    awaitVacuum(a);
    awaitBackup(a);
    awaitSubscriber();

    group.switchTo(b);
    a.awaitInSync();
    assertNoWriteIsLost(b);
    awaitBackup(b);
    // Before version 17, a logical slot stays on its node.
    group.awaitStatus("logical slot numbers", "switch back");

    b.kill();
    a.awaitPrimary();
    assertNoWriteIsLost(a);
    awaitBackup(a);
    awaitSubscriber();
  }

  private void rejoin() {
    b.start().awaitInSync();
    assertNoWriteIsLost(a);
    awaitVacuum(a);
    for (Node node : List.of(a, b)) {
      node.awaitResult(
          "SELECT count(*) FROM pg_replication_slots WHERE slot_name !~ '^(baton_.*|backup|numbers)$'",
          "0");
    }
  }

  /** Also waits until the writer has had another commit. */
  private void assertNoWriteIsLost(Node primary) {
    int before = acknowledged.size();
    eventually(() -> acknowledged.size() > before);
    Set<String> expected = Set.copyOf(acknowledged);
    assertThat(numbersOn(primary.server)).containsAll(expected);
  }

  private void awaitSubscriber() {
    Set<String> expected = Set.copyOf(acknowledged);
    eventually(() -> numbersOn(subscriber).containsAll(expected));
  }

  /** {@code pg_receivewal} continues where its files end, so it cannot skip a segment. */
  private void awaitBackup(Node primary) {
    primary.sql("SELECT pg_logical_emit_message(false, '', '')");
    String segment = primary.sql("SELECT pg_walfile_name(pg_switch_wal())");
    eventually(() -> Files.exists(backup.resolve(segment)));
  }

  private static void awaitVacuum(Node primary) {
    primary.sql("DROP TABLE IF EXISTS dead; CREATE TABLE dead AS SELECT generate_series(1, 1000)");
    primary.sql("DELETE FROM dead");
    eventually(() -> {
      primary.sql("VACUUM dead");
      return primary.sql("SELECT pg_relation_size('dead')").equals("0");
    });
  }

  private static Set<String> numbersOn(Postgres server) {
    return server.sql("TABLE numbers").lines().collect(Collectors.toSet());
  }
}
