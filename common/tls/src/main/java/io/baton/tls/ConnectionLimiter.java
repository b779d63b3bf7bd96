package io.baton.tls;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Limits the number of open connections, per address and in total. At the total limit, the oldest
 * connection of the address with the most connections is evicted. New clients are therefore still
 * served, and a busy address displaces only its own connections. Thread-safe.
 */
public final class ConnectionLimiter<C> {
  private final int maxPerAddress;
  private final int maxTotal;
  private final Map<String, Set<C>> byAddress = new LinkedHashMap<>();
  private int size;

  /** Creates a limiter with a limit for each address and one for all of them. */
  public ConnectionLimiter(int maxPerAddress, int maxTotal) {
    this.maxPerAddress = maxPerAddress;
    this.maxTotal = maxTotal;
  }

  /**
   * Registers a connection and returns the connection that the caller must close, if any. That is
   * the new connection itself if its address is at the limit.
   */
  public synchronized Optional<C> enter(String address, C connection) {
    if (byAddress.getOrDefault(address, Set.of()).size() >= maxPerAddress) {
      return Optional.of(connection);
    }
    if (byAddress.computeIfAbsent(address, first -> new LinkedHashSet<>()).add(connection)) {
      size++;
    }
    if (size <= maxTotal) {
      return Optional.empty();
    }
    Map.Entry<String, Set<C>> largest =
        Collections.max(
            byAddress.entrySet(), Comparator.comparingInt(each -> each.getValue().size()));
    C oldest = largest.getValue().iterator().next();
    leave(largest.getKey(), oldest);
    return Optional.of(oldest);
  }

  /** Unregisters a connection and returns whether it was registered. */
  public synchronized boolean leave(String address, C connection) {
    Set<C> connections = byAddress.get(address);
    if (connections == null || !connections.remove(connection)) {
      return false;
    }
    if (connections.isEmpty()) {
      byAddress.remove(address);
    }
    size--;
    return true;
  }
}
