package io.baton.tls;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A bounded number of connections. Where the room is full, the address with the most loses its
 * oldest: so whoever comes next is heard, and one address crowds out only itself. Thread-safe.
 */
public final class ConnectionLimiter<C> {
  private final int maxPerAddress;
  private final int maxTotal;
  private final Map<String, Set<C>> byAddress = new LinkedHashMap<>();
  private int size;

  /** With room for {@code maxTotal} in all. */
  public ConnectionLimiter(int maxPerAddress, int maxTotal) {
    this.maxPerAddress = maxPerAddress;
    this.maxTotal = maxTotal;
  }

  /** Counts a connection; returns the one to close for it: itself, if its address has enough. */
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

  /** Counts it no more; whether it was counted. */
  public synchronized boolean leave(String address, C connection) {
    Set<C> own = byAddress.get(address);
    if (own == null || !own.remove(connection)) {
      return false;
    }
    if (own.isEmpty()) {
      byAddress.remove(address);
    }
    size--;
    return true;
  }
}
