package io.baton.jepsen.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.server.Server;
import io.baton.proto.v1.Event;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A server outside the group that subscribes to the writer's table.
 *
 * <p>With a failover slot, one subscription must deliver every commit, as long as the standbys have
 * synchronized that slot. Without one, it must do so while the primary stays on one node. After a
 * move, the test subscribes again, and a slot that has stayed on the former primary must be
 * reported, because it retains WAL.
 */
final class LogicalSubscriber {
  private static final String SLOTS =
      "SELECT count(*) FROM pg_replication_slots WHERE slot_name = 'numbers'";

  private static final String DROP = "SELECT pg_drop_replication_slot('numbers')";
  private static final String USABLE = " AND NOT temporary AND invalidation_reason IS NULL";

  /** PostgreSQL's own condition for a standby on which the subscription can continue. */
  private static final String SYNCHRONIZED = " AND synced" + USABLE;

  private final DatabaseCluster cluster;
  private final Postgres server;
  private final String publisher;
  private final boolean failover;
  private int subscriptions;
  private long checkedRevision;

  LogicalSubscriber(DatabaseCluster cluster, Postgres server, String publisher, boolean failover)
      throws InterruptedException {
    this.cluster = cluster;
    this.server = server;
    this.publisher = publisher;
    this.failover = failover;
    server.initdb("wal_retrieve_retry_interval = 1s", "wal_receiver_timeout = 10s").start();
    server.sql("CREATE TABLE numbers (number bigint PRIMARY KEY)");
    subscribe();
  }

  private void subscribe() {
    server.sql(
        "CREATE SUBSCRIPTION numbers CONNECTION '%s' PUBLICATION numbers%s"
            .formatted(publisher, failover ? " WITH (failover)" : ""));
    subscriptions++;
  }

  /**
   * Waits until the subscriber has every commit, and is ready for the next failover.
   *
   * @param synchronizedThroughout false if a standby may have been promoted just after a rewind or
   *     a clone, which remove its copy of the slot
   */
  void assertComplete(Postgres primary, boolean synchronizedThroughout)
      throws InterruptedException {
    boolean moved = hasAnotherNodeBeenPrimary(primary);
    String usable = SLOTS + (failover ? USABLE : "");
    if (cluster.await("the slots", () -> Optional.of(count(primary, usable))) == 0) {
      assertThat(moved && !(failover && synchronizedThroughout))
          .as("the primary may lack the subscriber's slot")
          .isTrue();
      primary.trySql(DROP);
      server.sql(
          "ALTER SUBSCRIPTION numbers DISABLE; ALTER SUBSCRIPTION numbers SET (slot_name = NONE)");
      server.sql("DROP SUBSCRIPTION numbers");
      server.sql("TRUNCATE numbers");
      subscribe();
    }
    cluster.awaitCommits(cluster.writer.history(), "the subscriber", server);
    for (Server node : cluster.others(primary)) {
      Postgres replica = (Postgres) node;
      cluster.await(
          replica + (failover ? " to synchronize the logical slot" : " to report its unused slot"),
          () ->
              Optional.of(failover ? isSynchronized(primary, replica) : dropIfReported(replica))
                  .filter(done -> done));
    }
  }

  /** Returns whether the replica has no slot any more. */
  private boolean dropIfReported(Postgres replica) throws IOException {
    if (count(replica, SLOTS) == 0) {
      return true;
    }
    if (cluster
        .testbed
        .operator()
        .groups()
        .get(cluster.name)
        .getReplication()
        .getReplicasList()
        .stream()
        .filter(copy -> copy.getMember().equals(replica.machine().name()))
        .anyMatch(copy -> copy.getWarning().contains("numbers has stayed"))) {
      PostgresClient.execute(replica, DROP);
    }
    return false;
  }

  private boolean isSynchronized(Postgres primary, Postgres replica) throws IOException {
    if (count(replica, SLOTS + SYNCHRONIZED) == 1) {
      return true;
    }
    dropIfReported(replica);
    // The slot advances at these records, which the primary writes only every 15 s by itself.
    PostgresClient.execute(primary, "SELECT pg_log_standby_snapshot()");
    return false;
  }

  /** Looks at the grants since the previous call. */
  private boolean hasAnotherNodeBeenPrimary(Postgres primary) {
    List<Event> grants =
        cluster.testbed.operator().history().list(cluster.name).stream()
            .filter(event -> event.getType().equals("LEASE_GRANTED"))
            .filter(event -> event.getRevision() >= checkedRevision)
            .toList();
    checkedRevision = grants.get(grants.size() - 1).getRevision();
    return grants.stream().anyMatch(grant -> !grant.getMember().equals(primary.machine().name()));
  }

  private static int count(Postgres node, String query) throws IOException {
    return Integer.parseInt(PostgresClient.execute(node, query));
  }

  int subscriptions() {
    return subscriptions;
  }
}
