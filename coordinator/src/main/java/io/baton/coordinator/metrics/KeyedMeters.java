package io.baton.coordinator.metrics;

import io.baton.metrics.MeterGroup;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Meters for each of some things that come and go, such as groups. The meters of a thing stay while
 * it does, and read its newest figures. The page's thread owns it.
 */
final class KeyedMeters<T> {
  /** Registers the meters of one thing. */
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

  /** Of things whose names are the values of that label. */
  static <T> KeyedMeters<T> by(String label, MeterGroup meters, Describer<T> describer) {
    return new KeyedMeters<>(name -> meters.apart(label, name), describer);
  }

  /** Of one thing that is there or is not. */
  static <T> KeyedMeters<T> ofOne(MeterGroup meters, Describer<T> describer) {
    return new KeyedMeters<>(name -> meters.apart(), describer);
  }

  /** From now on shows these, by their names, and no others. */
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

  /** From now on shows the one thing, or nothing. */
  void show(Optional<T> thing) {
    show(thing.map(figures -> Map.of("", figures)).orElse(Map.of()));
  }

  private Row<T> add(String name, T figures) {
    Row<T> row = new Row<>(named.apply(name), figures);
    describer.describe(row.meters, () -> row.figures);
    return row;
  }
}
