package io.baton.fence.jdbc.servers;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Mariadb;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Three Galera nodes. An account leads to the first, and each new pool to the next in turn. */
public final class GaleraCluster extends MariadbServer {
  private final List<Mariadb> nodes;
  private final AtomicInteger pools = new AtomicInteger();
  private volatile List<Integer> routes = List.of(0);

  private GaleraCluster(List<Mariadb> nodes) {
    super(nodes.get(0));
    this.nodes = nodes;
  }

  /** Starts a cluster whose reads wait for earlier commits, unless a session opts out. */
  public static GaleraCluster start(Machine machine) throws InterruptedException {
    return new GaleraCluster(Mariadb.startGalera(machine, 3, "--wsrep-sync-wait=7"));
  }

  public Mariadb node(int index) {
    return nodes.get(index);
  }

  /** Sets the nodes to which new pools connect in turn. */
  public void routeTo(Integer... indexes) {
    routes = List.of(indexes);
    pools.set(0);
  }

  @Override
  public boolean keepsCallersWrites() {
    return routes.size() > 1;
  }

  /** Without a primary key, equal rows on different nodes would conflict. */
  @Override
  public String ledgerColumns() {
    return super.ledgerColumns() + ", id BIGINT AUTO_INCREMENT INVISIBLE PRIMARY KEY";
  }

  @Override
  public String route(String url) {
    return url.replace(
        node(0).address(), node(routes.get(pools.getAndIncrement() % routes.size())).address());
  }

  /** Returns a URL with Galera's default consistency, whose connections go to the nodes in turn. */
  public String url(Account account, int... indexes) {
    List<String> addresses =
        Arrays.stream(indexes).mapToObj(index -> node(index).address()).toList();
    return "jdbc:mariadb:loadbalance://%s/%s?sslMode=disable&sessionVariables=wsrep_sync_wait=0"
        .formatted(String.join(",", addresses), account.schema());
  }

  @Override
  public void awaitReplication() throws SQLException {
    for (int index : routes) {
      try (Connection connection = node(index).connect();
          Statement statement = connection.createStatement()) {
        statement.execute("SELECT 1 FROM mysql.user");
      }
    }
  }

  @Override
  public void close() {
    nodes.forEach(Mariadb::close);
  }
}
