package io.baton.metrics;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.baton.http.Route;
import io.baton.http.RouteRequest;
import io.baton.http.RouteResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code /metrics}. The format is OpenMetrics if the client asks for it, and otherwise the
 * Prometheus text format.
 *
 * <p>The first request loads Micrometer and starts the metrics thread. The port's thread never
 * waits for it, so probes are served in the meantime. Every response contains values collected
 * after its request arrived. Waiting requests share one collection. After each collection the
 * thread pauses for three times as long as it took, up to one second, so that a flood of requests
 * cannot monopolize the CPU.
 */
public final class MetricsPage implements Route, AutoCloseable {
  /** The path of the page, which is the same on every port. */
  public static final String PATH = "/metrics";

  private static final String OPEN_METRICS =
      "application/openmetrics-text; version=1.0.0; charset=utf-8";
  private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";
  private static final Set<String> METHODS = Set.of("GET", "HEAD", "OPTIONS");
  private static final int PAUSE_FACTOR = 3;
  private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final RouteResponse CLOSED = errorResponse(503, "the process is shutting down");
  private static final RouteResponse NO_MICROMETER =
      errorResponse(
          501,
          "metrics require io.micrometer:micrometer-registry-prometheus 1.13 or later on the"
              + " agent's class path");

  /**
   * Provides the metrics that the page shows in addition to the process metrics. Called on the
   * metrics thread.
   */
  public interface Source {
    /** Registers the meters. Called once. */
    void register(MeterGroup meters);

    /** Updates the values just before the meters are read. May block for a few seconds. */
    default void refresh() {}
  }

  private final Source source;
  private final Consumer<Throwable> failures;
  private final ScheduledExecutorService thread =
      new ScheduledThreadPoolExecutor(1, MetricsPage::newDaemonThread);
  private final Map<String, CompletableFuture<RouteResponse>> waitingByType = new HashMap<>();
  private long pauseEndNanos = System.nanoTime();
  private boolean started;
  private boolean closed;

  /** Owned by the metrics thread. */
  private @Nullable PrometheusExposition exposition;

  /**
   * Creates the page. Nothing is loaded or started before the first request.
   *
   * @param failures receives the cause of each 500 response
   */
  public MetricsPage(Source source, Consumer<Throwable> failures) {
    this.source = source;
    this.failures = failures;
  }

  @Override
  public CompletionStage<RouteResponse> handle(RouteRequest request) {
    if (!PATH.equals(request.uri().getPath())) {
      return completedFuture(errorResponse(404, "no such page"));
    }
    if (!METHODS.contains(request.method())) {
      return completedFuture(errorResponse(405, "only GET, HEAD and OPTIONS are allowed"));
    }
    return awaitNextCollection(typeFor(request.header("accept")));
  }

  private static String typeFor(String accepted) {
    return accepted.contains("application/openmetrics-text") ? OPEN_METRICS : TEXT;
  }

  private synchronized CompletionStage<RouteResponse> awaitNextCollection(String type) {
    if (closed) {
      return completedFuture(CLOSED);
    }
    started = true;
    if (waitingByType.isEmpty()) {
      scheduleCollection();
    }
    return waitingByType.computeIfAbsent(type, any -> new CompletableFuture<>());
  }

  private synchronized void scheduleCollection() {
    var _ = thread.schedule(this::collect, pauseEndNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
  }

  /**
   * Removes and returns the waiting requests. If the pause after the previous collection is not
   * over yet, reschedules the collection and returns none.
   */
  private synchronized Map<String, CompletableFuture<RouteResponse>> takeWaiting() {
    if (!closed && pauseEndNanos - System.nanoTime() > 0) {
      scheduleCollection();
      return Map.of();
    }
    Map<String, CompletableFuture<RouteResponse>> taken = Map.copyOf(waitingByType);
    waitingByType.clear();
    return taken;
  }

  private void collect() {
    Map<String, CompletableFuture<RouteResponse>> waiting = takeWaiting();
    if (waiting.isEmpty()) {
      return;
    }
    long startNanos = System.nanoTime();
    try {
      PrometheusExposition loaded = loaded();
      source.refresh();
      waiting.forEach(
          (type, reply) -> reply.complete(RouteResponse.of(200, type, loaded.scrape(type))));
    } catch (RuntimeException | Error e) {
      RouteResponse error = failureResponse(e);
      waiting.values().forEach(reply -> reply.complete(error));
    }
    startPause(System.nanoTime() - startNanos);
  }

  private synchronized void startPause(long elapsedNanos) {
    pauseEndNanos = System.nanoTime() + Math.min(MAX_PAUSE_NANOS, PAUSE_FACTOR * elapsedNanos);
  }

  private PrometheusExposition loaded() {
    PrometheusExposition loaded = exposition;
    if (loaded == null) {
      loaded = new PrometheusExposition();
      try {
        source.register(loaded.meters());
      } catch (RuntimeException | Error e) {
        loaded.close();
        throw e;
      }
      exposition = loaded;
    }
    return loaded;
  }

  /**
   * Returns the error response for a failed collection. Micrometer also counts as missing after an
   * {@code IllegalAccessError}, which occurs if its module is present but was not resolved.
   */
  private RouteResponse failureResponse(Throwable failure) {
    boolean missing =
        failure instanceof NoClassDefFoundError || failure instanceof IllegalAccessError;
    if (missing && String.valueOf(failure.getMessage()).contains("micrometer")) {
      return NO_MICROMETER;
    }
    failures.accept(failure);
    return errorResponse(500, "failed to collect metrics: see the log");
  }

  private static RouteResponse errorResponse(int status, String error) {
    return RouteResponse.json(status, "{\"reason\":\"" + error + "\"}\n");
  }

  private static Thread newDaemonThread(Runnable work) {
    Thread thread = new Thread(work, "baton-metrics");
    thread.setDaemon(true);
    return thread;
  }

  /** Closes the page without waiting for a collection in progress. */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    waitingByType.values().forEach(reply -> reply.complete(CLOSED));
    waitingByType.clear();
    if (started) {
      thread.execute(this::unload);
    }
    thread.shutdown();
  }

  private void unload() {
    if (exposition != null) {
      exposition.close();
    }
  }
}
