package io.baton.agent.internal.transport;

import io.baton.agent.internal.protocol.stream.KnownLeader;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Keeps one agent subscribed to the leader hints of all coordinators that it knows. Guarded by the
 * agent's lock. The changes run in order on an executor, because they may block.
 */
public final class HintSubscription {
  private final LeaderWatches watches;
  private final Executor serialExecutor;
  private final Consumer<KnownLeader> listener;
  private Set<String> coordinators = Set.of();
  private boolean closed;

  public HintSubscription(
      LeaderWatches watches, Executor serialExecutor, Consumer<KnownLeader> listener) {
    this.watches = watches;
    this.serialExecutor = serialExecutor;
    this.listener = listener;
  }

  /**
   * Subscribes to the known coordinators, and to that of the current stream even if it is not
   * listed. Allocates nothing unless they have changed.
   *
   * @param streamAddress the address of the current stream, or an empty string
   */
  public void update(Collection<String> known, String streamAddress) {
    boolean listed = streamAddress.isEmpty() || known.contains(streamAddress);
    boolean unchanged =
        coordinators.size() == known.size() + (listed ? 0 : 1)
            && coordinators.containsAll(known)
            && (listed || coordinators.contains(streamAddress));
    if (closed || unchanged) {
      return;
    }
    Set<String> present = new HashSet<>(known);
    if (!listed) {
      present.add(streamAddress);
    }
    coordinators = present;
    serialExecutor.execute(() -> watches.subscribe(listener, present));
  }

  /** Returns the addresses of the latest update. */
  public Set<String> coordinators() {
    return coordinators;
  }

  /** Rebuilds what an {@link Error} may have left half done, with the next update. */
  public void repair() {
    coordinators = Set.of();
    serialExecutor.execute(watches::repair);
  }

  /** Unsubscribes, after any subscription that is still queued. */
  public void close() {
    closed = true;
    serialExecutor.execute(() -> watches.unsubscribe(listener));
  }
}
