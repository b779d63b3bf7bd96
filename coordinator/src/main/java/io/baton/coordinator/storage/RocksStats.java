package io.baton.coordinator.storage;

import io.baton.coordinator.service.SnapshotStore;
import io.baton.coordinator.service.StoreStats;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** What RocksDB says of itself. It answers from memory. */
public final class RocksStats {
  private RocksStats() {}

  /** Of the live database. On the core thread, which may replace it. */
  public static StoreStats of(RocksStore store) {
    RocksDB db = store.history().db.db;
    return new StoreStats(
        store.newest().map(SnapshotStore.Position::index).orElse(-1L),
        told(() -> db.getAggregatedLongProperty("rocksdb.live-sst-files-size")),
        told(() -> db.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables")),
        // The column families share one cache.
        told(() -> db.getLongProperty("rocksdb.block-cache-usage")),
        told(() -> db.getAggregatedLongProperty("rocksdb.estimate-pending-compaction-bytes")),
        told(() -> db.getAggregatedLongProperty("rocksdb.estimate-num-keys")),
        told(() -> db.getLongProperty("rocksdb.is-write-stopped")) > 0
            || told(() -> db.getLongProperty("rocksdb.actual-delayed-write-rate")) > 0);
  }

  private interface Property {
    long read() throws RocksDBException;
  }

  /** -1 where RocksDB does not tell it: a scrape must not end a coordinator. */
  private static long told(Property property) {
    try {
      return property.read();
    } catch (RocksDBException untold) {
      return -1;
    }
  }
}
