package io.baton.agent.watch;

import io.baton.agent.ActiveMember;
import java.time.Duration;
import java.util.Optional;

/**
 * Maintains a view of a group. A member gets one from {@link
 * io.baton.agent.GroupHandle#subscribe()}. Any other process, such as a router, builds its own:
 *
 * <pre>{@code
 * try (GroupWatch orders =
 *     GroupWatch.builder().endpoints("n1:7000", "n2:7000", "n3:7000").group("orders").open()) {
 *   orders.await(Duration.ofSeconds(5));
 *   orders.ownerOf(customer).ifPresent(owner -> send(owner.address(), owner.epoch(), request));
 * }
 * }</pre>
 *
 * <p>The watch streams updates from any coordinator. It switches to another one if that coordinator
 * stops responding, lags behind, or loses the cluster's leader. The view never goes back to an
 * older revision. While no coordinator is reachable, the watch keeps its last snapshot, and {@link
 * #isConnected} returns false.
 *
 * <p>All methods are thread-safe, and only {@link #await} blocks.
 */
public interface GroupWatch extends AutoCloseable {
  /** Returns a builder for a new watch. */
  static GroupWatchBuilder builder() {
    return new GroupWatchBuilder();
  }

  /** Returns the latest snapshot, or {@link GroupSnapshot#unknown} before the first update. */
  GroupSnapshot latest();

  /**
   * Blocks until the first snapshot has arrived.
   *
   * @param timeout the maximum time to wait
   * @return the latest snapshot, or empty if the timeout expired or the watch was closed before the
   *     first one arrived
   * @throws InterruptedException if the thread is interrupted while it waits
   */
  Optional<GroupSnapshot> await(Duration timeout) throws InterruptedException;

  /** Calls {@link GroupSnapshot#ownerOf(int)} on the latest snapshot. */
  default Optional<ActiveMember> ownerOf(int slot) {
    return latest().ownerOf(slot);
  }

  /** Calls {@link GroupSnapshot#ownerOf(String)} on the latest snapshot. */
  default Optional<ActiveMember> ownerOf(String key) {
    return latest().ownerOf(key);
  }

  /**
   * Returns whether a coordinator has confirmed the latest snapshot within the last 3 s. That
   * coordinator must have a leader, and must not be behind any revision seen before.
   */
  boolean isConnected();

  /**
   * Returns whether an {@link Error} has damaged the watch for good, or another cluster has
   * replaced the one that it follows, so that the process needs a restart. Use it in a liveness
   * probe; {@link #problem} has the cause. The watch recovers from a full heap by itself, unless a
   * class failed to initialize meanwhile.
   */
  default boolean isBroken() {
    return false;
  }

  /**
   * Returns a human-readable description of why the watch is not connected, or reports that the
   * group does not exist. Returns empty if no problem is known.
   */
  Optional<String> problem();

  /**
   * Closes the watch. A listener call that is in progress finishes, but no further one starts.
   * Closing again has no effect.
   */
  @Override
  void close();
}
