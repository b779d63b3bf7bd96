package io.baton.coordinator.storage;

import io.baton.coordinator.service.Snapshots;
import io.baton.coordinator.service.StoreFigures;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** What RocksDB says of itself. It answers from memory. */
public final class RocksFigures {
  private RocksFigures() {}

  /** Of the live database. On the core thread, which may replace it. */
  public static StoreFigures of(RocksStore store) {
    RocksDB db = store.history().db.db;
    try {
      return new StoreFigures(
          store.newest().map(Snapshots.Position::index).orElse(-1L),
          db.getAggregatedLongProperty("rocksdb.live-sst-files-size"),
          db.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables"),
          // The column families share one cache.
          db.getLongProperty("rocksdb.block-cache-usage"),
          db.getAggregatedLongProperty("rocksdb.estimate-pending-compaction-bytes"),
          db.getAggregatedLongProperty("rocksdb.estimate-num-keys"),
          db.getLongProperty("rocksdb.is-write-stopped") != 0
              || db.getLongProperty("rocksdb.actual-delayed-write-rate") != 0);
    } catch (RocksDBException e) {
      throw store.failed("RocksDB can't tell its figures", e);
    }
  }
}
