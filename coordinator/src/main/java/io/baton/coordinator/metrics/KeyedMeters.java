package io.baton.coordinator.metrics;

import io.baton.metrics.MeterGroup;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Maintains a set of meters for each item of a changing collection, such as the groups. An item's meters stay registered as long as the item exists, and report its latest values. Owned by the metrics thread.
 */
final class KeyedMeters<T> {
  /**
   * Registers the meters of one item.
   */
  interface Describer<T> {
    void describe(MeterGroup meters, Supplier<T> newest);
  }

  private static final class Row<T> {
    final MeterGroup meters;
    T figures;

    Row(MeterGroup meters, T figures) {
      this.meters = meters;
      this.figures = figures;
    }
  }

  private final Function<String, MeterGroup> named;
  private final Describer<T> describer;
  private final Map<String, Row<T>> rows = new HashMap<>();

  private KeyedMeters(Function<String, MeterGroup> named, Describer<T> describer) {
    this.named = named;
    this.describer = describer;
  }

  /**
   * Creates meters for items that are distinguished by the given label, whose value is the item's name.
   */
  static <T> KeyedMeters<T> by(String label, MeterGroup meters, Describer<T> describer) {
    return new KeyedMeters<>(name -> meters.apart(label, name), describer);
  }

  /**
   * Creates meters for a single item that may be absent.
   */
  static <T> KeyedMeters<T> ofOne(MeterGroup meters, Describer<T> describer) {
    return new KeyedMeters<>(name -> meters.apart(), describer);
  }

  /**
   * Replaces the reported items with the given ones, which are keyed by name.
   */
  void show(Map<String, T> things) {
    for (Iterator<Map.Entry<String, Row<T>>> all = rows.entrySet().iterator(); all.hasNext(); ) {
      Map.Entry<String, Row<T>> row = all.next();
      if (!things.containsKey(row.getKey())) {
        row.getValue().meters.remove();
        all.remove();
      }
    }
    things.forEach(
        (name, figures) -> rows.computeIfAbsent(name, any -> add(name, figures)).figures = figures);
  }

  /**
   * Reports the given single item, or nothing if it is empty.
   */
  void show(Optional<T> thing) {
    show(thing.map(figures -> Map.of("", figures)).orElse(Map.of()));
  }

  private Row<T> add(String name, T figures) {
    Row<T> row = new Row<>(named.apply(name), figures);
    describer.describe(row.meters, () -> row.figures);
    return row;
  }
}
