package io.baton.spring.internal.fence;

import io.baton.fence.jdbc.Fence;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.FencingToken;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the fences of one database. There is one fence for each resource. Thread-safe. */
final class DatabaseFences {
  private static final Logger LOG = LoggerFactory.getLogger(JdbcFencing.class);

  private final String beanName;
  private final DataSource database;
  private final Supplier<ConfiguredGroups> groups;
  private final Map<String, Fence> fences = new ConcurrentHashMap<>();
  private final Map<DataSource, DatabaseFences> routed = new ConcurrentHashMap<>();
  private volatile boolean prepared;

  /**
   * Creates the fences for {@code database}, which must be the data source without the fencing
   * proxy.
   */
  DatabaseFences(String beanName, DataSource database, Supplier<ConfiguredGroups> groups) {
    this.beanName = beanName;
    this.database = database;
    this.groups = groups;
  }

  String beanName() {
    return beanName;
  }

  /**
   * Returns the fences of the databases that this one routes to now, or none if it does not route.
   */
  List<DatabaseFences> targets() {
    Map<DataSource, String> targets = RoutedTargets.of(beanName, database);
    routed.keySet().retainAll(targets.keySet());
    targets.forEach(
        (target, name) -> routed.putIfAbsent(target, new DatabaseFences(name, target, groups)));
    return List.copyOf(routed.values());
  }

  /** Returns the fence of a token's resource. Its holder is this instance's member id. */
  Fence of(FencingToken token) {
    return fences.computeIfAbsent(
        token.resource(),
        resource ->
            new Fence(database, resource, groups.get().named(token.group(), token).member()));
  }

  /** Returns a fence for the operations that concern the whole table. */
  private Fence any() {
    String group = groups.get().defaultGroup().group();
    return of(new FencingToken(group, group, 0));
  }

  /** Creates and verifies the table, unless that has been done. */
  void prepare(boolean createTable) throws SQLException {
    if (!prepared) {
      if (createTable) {
        any().createTable();
      }
      any().verify();
      LOG.info("Fencing the transactions of guarded methods on {}", beanName);
      prepared = true;
    }
  }
}
