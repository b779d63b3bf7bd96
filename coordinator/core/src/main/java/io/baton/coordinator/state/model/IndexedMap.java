package io.baton.coordinator.state.model;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A sorted map that finds a key by its hash. Decisions may iterate only over sorted collections,
 * but one command looks up its group dozens of times, and names often share a long prefix.
 */
public final class IndexedMap<K extends Comparable<K>, V> {
  private final Map<K, V> byHash = new HashMap<>();
  private final SortedMap<K, V> sorted = new TreeMap<>();

  public @Nullable V get(K key) {
    return byHash.get(key);
  }

  public void put(K key, V value) {
    byHash.put(key, value);
    sorted.put(key, value);
  }

  /** Returns the value that was removed, or null if there was none. */
  public @Nullable V remove(K key) {
    return byHash.remove(key) == null ? null : sorted.remove(key);
  }

  /** Returns an unmodifiable view. */
  public SortedMap<K, V> sorted() {
    return Collections.unmodifiableSortedMap(sorted);
  }
}
