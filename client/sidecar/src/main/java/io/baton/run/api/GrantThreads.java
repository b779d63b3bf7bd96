package io.baton.run.api;

import io.baton.agent.internal.concurrent.RuntimeThreads;
import io.baton.run.api.http.ApiError;
import io.baton.run.api.http.Refusal;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Gives each request for a grant a thread, and limits the number of connections that stay open, so
 * that others remain for heartbeats and releases. Thread-safe.
 */
final class GrantThreads {
  /** Obtains a grant from the agent, and returns when it has ended. */
  interface Work {
    void serve(GrantRequest request) throws Exception;
  }

  private final int maxStreams;
  private final Semaphore streams;
  private final Consumer<String> log;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(RuntimeThreads.named("baton-grant"));
  private final Set<GrantRequest> requests = ConcurrentHashMap.newKeySet();
  private volatile boolean shuttingDown;

  GrantThreads(int maxStreams, Consumer<String> log) {
    this.maxStreams = maxStreams;
    this.streams = new Semaphore(maxStreams);
    this.log = log;
  }

  int maxStreams() {
    return maxStreams;
  }

  /** Reserves room for a grant or a watch. {@link #start} or {@link #free} must follow. */
  void reserve() throws Refusal {
    if (!streams.tryAcquire()) {
      throw ApiError.UNAVAILABLE.because(
          "the limit of " + maxStreams + " grants, waiting requests and watches is reached");
    }
  }

  void free() {
    streams.release();
  }

  /**
   * Serves a request in the reserved room.
   *
   * @param withdrawn the error for a client that withdraws its request
   */
  void start(GrantRequest request, ApiError withdrawn, Work work) {
    requests.add(request);
    request
        .exchange()
        .whenWithdrawn(() -> request.cancel(withdrawn.because("the request was withdrawn")));
    if (shuttingDown) {
      request.cancel(shutdown());
    }
    try {
      threads.execute(() -> serve(request, work));
    } catch (OutOfMemoryError noThread) {
      // The work still has to clean up. It does not block once it is cancelled.
      request.cancel(
          ApiError.UNAVAILABLE.because("cannot start a thread: " + noThread.getMessage()));
      serve(request, work);
    }
  }

  private void serve(GrantRequest request, Work work) {
    try {
      request.beginWait();
      work.serve(request);
    } catch (Refusal refusal) {
      request.exchange().refuse(refusal);
    } catch (InterruptedException cancelled) {
      // The response follows below.
    } catch (Exception e) {
      log.accept("local API: cannot serve " + request.exchange().request().path() + ": " + e);
    } finally {
      requests.remove(request);
      free();
      request.finish();
      Thread.interrupted();
    }
  }

  /** Refuses waiting and later requests. Open grants continue. */
  void beginShutdown() {
    shuttingDown = true;
    requests.forEach(request -> request.cancel(shutdown()));
  }

  private static Refusal shutdown() {
    return ApiError.UNAVAILABLE.because("baton run is shutting down");
  }

  void close() {
    threads.shutdown();
  }
}
