package io.baton.simulation.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The persistent Raft state of one coordinator: its log entries, term and vote. It survives process
 * restarts. The entries up to {@link #flushed} are on disk.
 */
final class RaftLog {
  private static final int MAX_BATCH_ENTRIES = 64;

  private final List<LogEntry> entries = new ArrayList<>();
  private final TreeMap<Long, VoterSet> configurations = new TreeMap<>();
  private long base;
  private long baseTerm;
  private long flushed;
  private long syncing;
  private long syncedAt = Long.MAX_VALUE;
  private long term;
  private @Nullable Voter votedFor;

  RaftLog(VoterSet founders) {
    configurations.put(0L, founders);
  }

  /** Returns the latest configuration. */
  VoterSet voters() {
    return configurations.lastEntry().getValue();
  }

  /** Returns the configuration at an index that is not below {@link #base}. */
  VoterSet votersAt(long index) {
    return Objects.requireNonNull(configurations.floorEntry(index)).getValue();
  }

  // ------------------------------------------------------------------ term and vote

  long term() {
    return term;
  }

  /** Advances to a later term and clears the vote. Does nothing if the term is not later. */
  void advanceTerm(long next) {
    if (next > term) {
      term = next;
      votedFor = null;
    }
  }

  /**
   * Votes for the candidate unless a vote was already cast in this term. Returns whether the
   * candidate has the vote.
   */
  boolean vote(Voter candidate) {
    if (votedFor == null) {
      votedFor = candidate;
    }
    return votedFor.equals(candidate);
  }

  // ------------------------------------------------------------------ entries

  /** Returns the index of the last entry that exists only in a snapshot. */
  long base() {
    return base;
  }

  long last() {
    return base + entries.size();
  }

  long lastTerm() {
    return term(last());
  }

  long term(long index) {
    return index <= base ? baseTerm : entry(index).term();
  }

  LogEntry entry(long index) {
    return entries.get((int) (index - base - 1));
  }

  /** Returns a batch of entries, starting at the given index. */
  List<LogEntry> batchFrom(long index) {
    int first = (int) (index - base - 1);
    int end = Math.min(entries.size(), first + MAX_BATCH_ENTRIES);
    return first >= end ? List.of() : List.copyOf(entries.subList(first, end));
  }

  void append(LogEntry entry) {
    entries.add(entry);
    if (entry.voters() != null) {
      configurations.put(entry.index(), entry.voters());
    }
  }

  /**
   * Returns whether the log contains an entry with this index and term. Entries covered by the
   * snapshot are assumed to match.
   */
  boolean contains(long index, long indexTerm) {
    return index <= base || (index <= last() && term(index) == indexTerm);
  }

  /**
   * Appends an entry from the leader unless the log already contains it. Returns whether
   * conflicting entries were removed.
   */
  boolean appendFromLeader(LogEntry entry) {
    if (contains(entry.index(), entry.term())) {
      return false;
    }
    boolean overwrites = entry.index() <= last();
    if (overwrites) {
      truncateAfter(entry.index() - 1);
    }
    append(entry);
    return overwrites;
  }

  /** Removes all entries after the given index. */
  void truncateAfter(long index) {
    entries.subList((int) (index - base), entries.size()).clear();
    configurations.tailMap(index, false).clear();
    flushed = Math.min(flushed, index);
    syncing = Math.min(syncing, index);
  }

  /** Discards the entries up to the given index, which a snapshot must cover. */
  void purge(long upTo) {
    if (upTo > base) {
      baseTerm = term(upTo);
      entries.subList(0, (int) (upTo - base)).clear();
      base = upTo;
    }
  }

  /** Empties the log after a snapshot has been installed. */
  void reset(long index, long indexTerm, VoterSet voters) {
    configurations.clear();
    configurations.put(voters.index(), voters);
    entries.clear();
    base = index;
    baseTerm = indexTerm;
    flushed = index;
    abandonSync();
  }

  // ------------------------------------------------------------------ the disk

  /** Returns the index of the last entry that is on disk at the given time. */
  long flushed(long now) {
    if (now >= syncedAt) {
      flushed = Math.max(flushed, Math.min(syncing, last()));
      syncing = 0;
      syncedAt = Long.MAX_VALUE;
    }
    return flushed;
  }

  /** Returns whether a sync is in progress. */
  boolean syncing() {
    return syncedAt != Long.MAX_VALUE;
  }

  /** Returns the time at which the current sync completes. */
  long syncedAt() {
    return syncedAt;
  }

  /** Starts a sync of all entries, which completes at the given time. */
  void startSync(long doneAt) {
    syncing = last();
    syncedAt = doneAt;
  }

  /** Handles a process crash. Unsynced entries survive in the page cache unless power was lost. */
  void afterCrash(boolean powerLost, long now) {
    long onDisk = flushed(now);
    if (powerLost) {
      truncateAfter(onDisk);
    }
    abandonSync();
    flushed = last();
  }

  private void abandonSync() {
    syncing = 0;
    syncedAt = Long.MAX_VALUE;
  }
}
