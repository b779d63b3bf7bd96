package io.baton.fence.jdbc;

import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The fence tables in which {@link Fence#claim} has claimed epochs. Thread-safe.
 *
 * <p>A data source can reach several tables, for example with one schema per tenant. A successor
 * runs the same program, so it stops its predecessor only in these.
 */
final class ClaimedTables {
  private final Set<String> locations = new ConcurrentSkipListSet<>();

  void add(String location) {
    locations.add(location);
  }

  /** Returns the locations. If there are none, a transaction may claim its epoch in any table. */
  Set<String> all() {
    return locations;
  }

  /**
   * Throws if a transaction is about to claim its epoch in a table that successors do not claim.
   */
  void requireKnown(ClaimStepRunner steps) throws SQLException {
    if (locations.isEmpty()) {
      return;
    }
    String location = steps.tableLocation();
    if (!locations.contains(location)) {
      throw new SQLNonTransientException(
          ("this transaction reaches the table baton_fence of %s, but epochs are claimed only in %s, so a"
                  + " superseded member could still write here. Let all schemas share one table, or claim each epoch in every one")
              .formatted(location, locations),
          "55000");
    }
  }
}
