package io.baton.coordinator.storage;

import io.baton.coordinator.codec.CorruptDataException;
import io.baton.coordinator.codec.HistoryCodec;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryRetention;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.rocksdb.RocksDBException;

/**
 * Stores the event history in RocksDB, and buffers the events since the last snapshot in memory. Buffering is safe because the Raft log can reproduce those events, and in a busy cluster most of them are compacted before they would be written. Owned by the core thread, except for {@link Unsaved#save}.
 */
final class HistoryStore {
  /**
   * The minimum number of buffered retained events at which the buffer is scanned for expired ones.
   */
  private static final int MANY = 4_096;

  /**
   * The minimum number of events per range deletion. Each range deletion slows down reads until the next RocksDB compaction.
   */
  private static final int EVENTS_A_DELETION = 256;

  final LiveDatabase db;
  private final RecentEvents events = new RecentEvents();
  private final RecentEvents lasting = new RecentEvents();

  /**
   * The revision of each group's oldest retained event. Older events have expired.
   */
  private final Map<String, Long> oldest = new HashMap<>();

  /**
   * The revision of each group's oldest retained event in the database. Guarded by the database's lock.
   */
  private final Map<String, Long> oldestSaved;

  /**
   * The revision up to which events have been deleted from the database. Guarded by the database's lock.
   */
  private long compactedSaved;

  private long compacted;
  private int crowd = MANY;
  private volatile long saved;

  /**
   * Creates a store for a database that contains the complete history of the given state.
   */
  HistoryStore(LiveDatabase db, ClusterState state) {
    this.db = db;
    this.compacted = state.cluster().compactedRevision();
    state.chronicles().forEach((group, each) -> oldest.put(group, each.oldest().revision()));
    this.oldestSaved = new HashMap<>(oldest);
  }

  /**
   * Adds the changes of one log entry.
   */
  void add(
      Map<Entity.Key, Optional<Entity>> touched,
      List<HistoryEvent> newEvents,
      List<HistoryEvent> newLasting,
      long nowCompacted) {
    compacted = Math.max(compacted, nowCompacted);
    for (HistoryEvent event : newEvents) {
      events.add(event);
    }
    events.dropUntil(Math.max(compacted, saved));
    for (HistoryEvent event : newLasting) {
      lasting.add(event);
    }
    lasting.dropUntil(saved);
    for (Map.Entry<Entity.Key, Optional<Entity>> each : touched.entrySet()) {
      if (each.getKey().kind() == Entity.Kind.CHRONICLE) {
        changed(each.getKey().name(), each.getValue());
      }
    }
    if (lasting.size() > crowd) {
      lasting.removeIf(event -> !lasts(event));
      crowd = Math.max(MANY, 2 * lasting.size());
    }
  }

  private void changed(String group, Optional<Entity> chronicle) {
    if (chronicle.isPresent()) {
      oldest.put(group, ((HistoryRetention) chronicle.get()).oldest().revision());
    } else {
      oldest.remove(group);
    }
  }

  private boolean lasts(HistoryEvent event) {
    return event.revision() >= oldestOf(event.group());
  }

  private long oldestOf(String group) {
    return oldest.getOrDefault(group, Long.MAX_VALUE);
  }

  // ------------------------------------------------------------------ reading

  List<HistoryEvent> from(long from, int limit) throws RocksDBException, CorruptDataException {
    long first = Math.max(from, compacted + 1);
    List<HistoryEvent> found = StoredEventReader.from(db, first, events.begin(), limit);
    return with(found, events.from(first, HistoryStore::every, limit - found.size()));
  }

  List<HistoryEvent> backFrom(long from, int limit) throws RocksDBException, CorruptDataException {
    List<HistoryEvent> found = events.backFrom(from, HistoryStore::every, limit);
    long rest = Math.min(from, events.begin() - 1);
    return with(found, StoredEventReader.backFrom(db, rest, compacted, limit - found.size()));
  }

  /**
   * Returns retained events in ascending order, for one group or, if the name is empty, for all groups.
   */
  List<HistoryEvent> lastingFrom(String group, long from, int limit)
      throws RocksDBException, CorruptDataException {
    List<HistoryEvent> found =
        RetainedEvents.from(db, group, from, lasting.begin(), this::oldestOf, limit);
    return with(found, lasting.from(from, isOf(group), limit - found.size()));
  }

  List<HistoryEvent> lastingBackFrom(String group, long from, int limit)
      throws RocksDBException, CorruptDataException {
    List<HistoryEvent> found = lasting.backFrom(from, isOf(group), limit);
    long rest = Math.min(from, lasting.begin() - 1);
    return with(
        found, RetainedEvents.backFrom(db, group, rest, this::oldestOf, limit - found.size()));
  }

  private static boolean every(HistoryEvent event) {
    return true;
  }

  private Predicate<HistoryEvent> isOf(String group) {
    return event -> (group.isEmpty() || event.group().equals(group)) && lasts(event);
  }

  private static List<HistoryEvent> with(List<HistoryEvent> some, List<HistoryEvent> more) {
    List<HistoryEvent> all = new ArrayList<>(some);
    all.addAll(more);
    return all;
  }

  private static long end(List<HistoryEvent> events) {
    return events.isEmpty() ? 0 : events.get(events.size() - 1).revision();
  }

  // ------------------------------------------------------------------ saving

  /**
   * Captures the changes that the database does not have yet. Does no disk I/O.
   */
  Unsaved draft() {
    lasting.removeIf(event -> !lasts(event));
    return new Unsaved(events.all(), lasting.all(), Map.copyOf(oldest), compacted);
  }

  /**
   * The changes that were missing from the database at one point in time.
   */
  final class Unsaved {
    private final List<HistoryEvent> events;
    private final List<HistoryEvent> lasting;
    private final Map<String, Long> oldest;
    private final long compacted;

    private Unsaved(
        List<HistoryEvent> events,
        List<HistoryEvent> lasting,
        Map<String, Long> oldest,
        long compacted) {
      this.events = events;
      this.lasting = lasting;
      this.oldest = oldest;
      this.compacted = compacted;
    }

    /**
     * Writes the new events to the database and deletes the expired ones. May be called from any thread that holds the database's lock. Instances must be saved in the order in which they were created.
     */
    void save() throws RocksDBException {
      try (BatchWriter bulk = new BatchWriter(db)) {
        if (compacted - compactedSaved >= EVENTS_A_DELETION) {
          bulk.deleteRange(
              db.history, HistoryCodec.encodeKey(0), HistoryCodec.encodeKey(compacted + 1));
          compactedSaved = compacted;
        }
        Map<Long, byte[]> encoded = new HashMap<>();
        for (HistoryEvent event : events) {
          byte[] bytes = HistoryCodec.encode(event);
          encoded.put(event.revision(), bytes);
          bulk.put(db.history, HistoryCodec.encodeKey(event.revision()), bytes);
        }
        for (Map.Entry<String, Long> before : oldestSaved.entrySet()) {
          long now = oldest.getOrDefault(before.getKey(), Long.MAX_VALUE);
          if (now > before.getValue()) {
            RetainedEvents.forget(db, bulk, before.getKey(), now);
          }
        }
        for (HistoryEvent event : lasting) {
          byte[] known = encoded.get(event.revision());
          RetainedEvents.put(db, bulk, event, known != null ? known : HistoryCodec.encode(event));
        }
      }
      oldestSaved.clear();
      oldestSaved.putAll(oldest);
      saved = Math.max(saved, Math.max(end(events), end(lasting)));
    }
  }
}
