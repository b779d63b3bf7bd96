package io.baton.coordinator.raft.durability;

import java.io.IOException;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Tracks the entries that a follower has received, but not written yet. Ratis truncates its log in
 * memory at once, but lowers its flush index only after it has truncated the files. In between, the
 * flush index describes entries that have been replaced (Ratis pitfall 37). Thread-safe.
 */
final class PendingAppends {
  private final Queue<Long> firstIndexes = new ConcurrentLinkedQueue<>();
  private final Map<Object, CompletableFuture<?>> submitted = new ConcurrentHashMap<>();

  /** Passes entries to Ratis. */
  interface Append<T> {
    CompletableFuture<T> submit() throws IOException;
  }

  /** Runs the append, and tracks it until it has succeeded. A failed write stays pending. */
  <T> CompletableFuture<T> track(long firstIndex, Append<T> append) throws IOException {
    firstIndexes.add(firstIndex);
    CompletableFuture<T> reply;
    try {
      reply = append.submit();
    } catch (IOException | RuntimeException rejected) {
      firstIndexes.remove(firstIndex);
      throw rejected;
    }
    CompletableFuture<T> written =
        reply.thenApply(result -> {
          firstIndexes.remove(firstIndex);
          return result;
        });
    Object key = new Object();
    submitted.put(key, written);
    var _ = written.thenRun(() -> submitted.remove(key));
    return written;
  }

  /** Returns a future that completes when Ratis has answered all appends submitted so far. */
  CompletableFuture<Void> whenWritten() {
    return CompletableFuture.allOf(submitted.values().toArray(CompletableFuture<?>[]::new));
  }

  /** Returns an index up to which the synced log equals the log in memory. */
  long durableIndex(RaftLog log) {
    // Read the flush index last: it is valid once the pending truncations have ended.
    long firstPending = firstIndexes.stream().min(Long::compare).orElse(Long.MAX_VALUE);
    return Math.min(firstPending - 1, log.getFlushIndex());
  }
}
