package io.baton.spring.internal.fence;

import io.baton.fence.jdbc.Fence;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.FencingToken;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.sql.DataSource;

/** Holds the fences of one database. There is one fence for each resource. Thread-safe. */
final class DatabaseFences {
  private final String beanName;
  private final DataSource database;
  private final Supplier<ConfiguredGroups> groups;
  private final Map<String, Fence> fences = new ConcurrentHashMap<>();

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

  /** Returns the fence of a token's resource. Its holder is this instance's member id. */
  Fence of(FencingToken token) {
    return fences.computeIfAbsent(
        token.resource(),
        resource ->
            new Fence(database, resource, groups.get().named(token.group(), token).member()));
  }

  /** Returns a fence for the operations that concern the whole table. */
  Fence any() {
    String group = groups.get().defaultGroup().group();
    return of(new FencingToken(group, group, 0));
  }
}
