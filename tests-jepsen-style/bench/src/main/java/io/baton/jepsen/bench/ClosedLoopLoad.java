package io.baton.jepsen.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * Generates closed-loop load: each client sends its next request as soon as it has a response, so
 * the number of requests in flight equals the number of clients. A failed request is retried after
 * a short delay, and is not counted.
 */
final class ClosedLoopLoad {
  private static final Executor RETRY_DELAY =
      CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS);
  private static final int MAX_PAUSE_SECONDS = 30;

  private final IntFunction<CompletableFuture<?>> request;
  private final Queue<Latencies.Sample> responses = new ConcurrentLinkedQueue<>();
  private final long startNanos = System.nanoTime();
  private volatile CountDownLatch nextResponse = new CountDownLatch(0);
  private volatile boolean stopped;

  private ClosedLoopLoad(IntFunction<CompletableFuture<?>> request) {
    this.request = request;
  }

  /**
   * Runs the given number of clients for the given time, or to the end of a pause that has begun by
   * then. Blocks until each has received its last response.
   */
  static Latencies run(IntFunction<CompletableFuture<?>> request, int clients, Duration time)
      throws InterruptedException {
    ClosedLoopLoad loop = new ClosedLoopLoad(request);
    List<CompletableFuture<Void>> ends = new ArrayList<>();
    for (int i = 0; i < clients; i++) {
      CompletableFuture<Void> end = new CompletableFuture<>();
      ends.add(end);
      loop.send(i, end);
    }
    TimeUnit.NANOSECONDS.sleep(time.toNanos());
    loop.awaitResponse();
    loop.stopped = true;
    List<Latencies.Sample> completed = List.copyOf(loop.responses);
    double seconds = (System.nanoTime() - loop.startNanos) / 1e9;
    ends.forEach(CompletableFuture::join);
    return new Latencies(completed, seconds);
  }

  private void awaitResponse() throws InterruptedException {
    nextResponse = new CountDownLatch(1);
    var _ = nextResponse.await(MAX_PAUSE_SECONDS, TimeUnit.SECONDS);
  }

  private void send(int client, CompletableFuture<Void> end) {
    long sent = System.nanoTime();
    var _ =
        request
            .apply(client)
            .whenComplete((response, failure) -> {
              if (failure == null) {
                long now = System.nanoTime();
                responses.add(new Latencies.Sample(now - startNanos, now - sent));
                nextResponse.countDown();
              }
              if (stopped) {
                end.complete(null);
              } else if (failure == null) {
                send(client, end);
              } else {
                RETRY_DELAY.execute(() -> send(client, end));
              }
            });
  }
}
