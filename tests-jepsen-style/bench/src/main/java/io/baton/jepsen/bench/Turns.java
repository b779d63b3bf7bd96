package io.baton.jepsen.bench;

import io.baton.jepsen.bench.uptime.ElectionService;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Lets the systems take turns at a workload, so that a change in the machine's speed affects all of
 * them alike.
 */
public final class Turns {
  private final List<ElectionService> systems;
  private final BenchmarkResults results;

  /** Prepares and warms up one system's clients. */
  public interface Setup<T> {
    T prepare(ElectionService system) throws Exception;
  }

  /** One system's turn. */
  public interface Turn<T> {
    void take(T clients, BiConsumer<BenchmarkMetric, Double> results) throws Exception;
  }

  Turns(List<ElectionService> systems, BenchmarkResults results) {
    this.systems = List.copyOf(systems);
    this.results = results;
  }

  /** Prepares all systems, gives each one that many turns, and closes their clients. */
  public <T extends AutoCloseable> void run(int count, Setup<T> setup, Turn<T> turn)
      throws Exception {
    Map<String, T> prepared = new LinkedHashMap<>();
    try {
      for (ElectionService system : systems) {
        prepared.put(system.name(), setup.prepare(system));
      }
      List<Map.Entry<String, T>> order = new ArrayList<>(prepared.entrySet());
      for (int i = 0; i < count; i++) {
        for (Map.Entry<String, T> each : order) {
          turn.take(each.getValue(), results.recorder(each.getKey()));
        }
        Collections.reverse(order); // so that a steady trend favors nobody
      }
    } finally {
      for (T clients : prepared.values()) {
        clients.close();
      }
    }
  }
}
