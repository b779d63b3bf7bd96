package io.baton.jepsen.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Clients that acquire a lock and release it at once, again and again, each on its own thread.
 *
 * @param namesPerClient how many locks each client has to itself, or 0 if all contend for one
 */
record LockLoad(int clients, int namesPerClient) {
  /** Runs the load. A sample is one acquisition and its release. */
  Latencies run(LockService locks, Duration time) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(clients);
    try {
      long startNanos = System.nanoTime();
      List<Future<List<Latencies.Sample>>> futures =
          IntStream.range(0, clients)
              .mapToObj(client -> threads.submit(() -> work(locks, client, startNanos, time)))
              .toList();
      List<Latencies.Sample> all = new ArrayList<>();
      for (Future<List<Latencies.Sample>> future : futures) {
        all.addAll(future.get());
      }
      return new Latencies(all, (System.nanoTime() - startNanos) / 1e9);
    } finally {
      threads.shutdownNow();
    }
  }

  private List<Latencies.Sample> work(LockService locks, int client, long startNanos, Duration time)
      throws Exception {
    List<Latencies.Sample> samples = new ArrayList<>();
    for (long before = System.nanoTime(); before - startNanos < time.toNanos(); ) {
      locks
          .lock(
              client,
              namesPerClient == 0
                  ? "shared"
                  : "report-" + client + "-" + samples.size() % namesPerClient)
          .close();
      long after = System.nanoTime();
      samples.add(new Latencies.Sample(after - startNanos, after - before));
      before = after;
    }
    return samples;
  }
}
