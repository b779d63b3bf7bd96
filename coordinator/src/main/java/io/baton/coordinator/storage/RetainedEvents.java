package io.baton.coordinator.storage;

import io.baton.coordinator.codec.CorruptDataException;
import io.baton.coordinator.codec.HistoryCodec;
import io.baton.coordinator.state.model.HistoryEvent;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Events that outlive the newest ones, in a live database: each once under its revision, and a
 * second time, without its content, under its group and revision.
 */
final class RetainedEvents {
  private static final byte BY_REVISION = 1;
  private static final byte BY_GROUP = 2;
  private static final byte[] NOTHING = {};

  private RetainedEvents() {}

  /** Adds an event whose bytes these are. */
  static void put(LiveDatabase db, BatchWriter bulk, HistoryEvent event, byte[] bytes)
      throws RocksDBException {
    bulk.put(db.lasting, key(event.revision()), bytes);
    bulk.put(db.lasting, key(event.group(), event.revision()), NOTHING);
  }

  /** Deletes a group's events below a revision. */
  static void forget(LiveDatabase db, BatchWriter bulk, String group, long below)
      throws RocksDBException {
    try (RocksIterator iterator = db.iterate(db.lasting)) {
      iterator.seek(key(group, 0));
      for (; isOf(iterator, prefix(group)); iterator.next()) {
        byte[] entry = iterator.key();
        long revision = revision(entry);
        if (revision >= below) {
          break;
        }
        bulk.delete(db.lasting, entry);
        bulk.delete(db.lasting, key(revision));
      }
      iterator.status();
    }
  }

  /**
   * Ascending, up to but without an end.
   *
   * @param group empty: of all
   * @param oldest revision of the oldest event of a group that still counts; others may be deleted
   *     while this reads
   */
  static List<HistoryEvent> from(
      LiveDatabase db, String group, long first, long end, ToLongFunction<String> oldest, int limit)
      throws RocksDBException, CorruptDataException {
    List<HistoryEvent> events = new ArrayList<>();
    byte[] prefix = group.isEmpty() ? new byte[] {BY_REVISION} : prefix(group);
    try (RocksIterator iterator = db.iterate(db.lasting)) {
      iterator.seek(group.isEmpty() ? key(first) : key(group, first));
      for (; events.size() < limit && isOf(iterator, prefix); iterator.next()) {
        if (revision(iterator.key()) >= end) {
          break;
        }
        add(db, iterator, group, oldest, events);
      }
      iterator.status();
    }
    return events;
  }

  /** The same, descending. */
  static List<HistoryEvent> backFrom(
      LiveDatabase db, String group, long last, ToLongFunction<String> oldest, int limit)
      throws RocksDBException, CorruptDataException {
    List<HistoryEvent> events = new ArrayList<>();
    byte[] prefix = group.isEmpty() ? new byte[] {BY_REVISION} : prefix(group);
    try (RocksIterator iterator = db.iterate(db.lasting)) {
      iterator.seekForPrev(group.isEmpty() ? key(last) : key(group, last));
      for (; events.size() < limit && isOf(iterator, prefix); iterator.prev()) {
        add(db, iterator, group, oldest, events);
      }
      iterator.status();
    }
    return events;
  }

  private static boolean isOf(RocksIterator iterator, byte[] prefix) {
    if (!iterator.isValid()) {
      return false;
    }
    byte[] key = iterator.key();
    return key.length == prefix.length + Long.BYTES
        && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
  }

  private static void add(
      LiveDatabase db,
      RocksIterator at,
      String group,
      ToLongFunction<String> oldest,
      List<HistoryEvent> events)
      throws RocksDBException, CorruptDataException {
    if (group.isEmpty()) {
      HistoryEvent event = HistoryCodec.decode(at.value());
      if (event.revision() >= oldest.applyAsLong(event.group())) {
        events.add(event);
      }
    } else if (revision(at.key()) >= oldest.applyAsLong(group)) {
      long revision = revision(at.key());
      byte[] value = db.db.get(db.lasting, key(revision));
      if (value == null) {
        throw new CorruptDataException("event " + revision + " is named, and not there");
      }
      events.add(HistoryCodec.decode(value));
    }
  }

  private static long revision(byte[] key) {
    return ByteBuffer.wrap(key).getLong(key.length - Long.BYTES);
  }

  private static byte[] key(long revision) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(BY_REVISION).putLong(revision).array();
  }

  private static byte[] key(String group, long revision) {
    byte[] prefix = prefix(group);
    return ByteBuffer.allocate(prefix.length + Long.BYTES).put(prefix).putLong(revision).array();
  }

  /** A name has no byte 0, so that no group's keys are among another's. */
  private static byte[] prefix(String group) {
    byte[] name = group.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(name.length + 2).put(BY_GROUP).put(name).put((byte) 0).array();
  }
}
