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
 * Serves {@code /metrics}. The format is OpenMetrics, or the older Prometheus text format if the client accepts plain text or, like a browser, HTML. <p>The first request loads Micrometer and starts the metrics thread. The port's thread never waits for it, so probes are served in the meantime. Every response contains values collected after its request arrived. Waiting requests share one collection. After each collection the thread pauses for three times as long as it took, up to one second, so that a flood of requests cannot monopolize the CPU.
 */
public final class MetricsPage implements Route, AutoCloseable {
  /**
   * The path of the page, which is the same on every port.
   */
  public static final String PATH = "/metrics";

  private static final String OPEN_METRICS =
      "application/openmetrics-text; version=1.0.0; charset=utf-8";
  private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";
  private static final Set<String> METHODS = Set.of("GET", "HEAD", "OPTIONS");
  private static final int RESTS_A_READING = 3;
  private static final long LONGEST_REST_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final RouteResponse CLOSED = refusal(503, "the process is shutting down");
  private static final RouteResponse NO_MICROMETER =
      refusal(
          501,
          "metrics require io.micrometer:micrometer-registry-prometheus 1.13 or later on the agent's class path");

  /**
   * Provides the metrics that the page shows in addition to the process metrics. Called on the metrics thread.
   */
  public interface Source {
    /**
     * Registers the meters. Called once.
     */
    void describe(MeterGroup meters);

    /**
     * Updates the values just before the meters are read. May block for a few seconds.
     */
    default void refresh() {}
  }

  private final Source source;
  private final Consumer<Throwable> failures;
  private final ScheduledExecutorService thread =
      new ScheduledThreadPoolExecutor(1, MetricsPage::daemon);
  private final Map<String, CompletableFuture<RouteResponse>> waitingByType = new HashMap<>();
  private long restedNanos = System.nanoTime();
  private boolean asked;
  private boolean closed;

  /**
   * Owned by the metrics thread.
   */
  private @Nullable PrometheusExposition exposition;

  /**
   * Creates the page. Nothing is loaded or started before the first request.
   * @param failures receives the cause of each 500 response
   */
  public MetricsPage(Source source, Consumer<Throwable> failures) {
    this.source = source;
    this.failures = failures;
  }

  @Override
  public CompletionStage<RouteResponse> answer(RouteRequest request) {
    if (!PATH.equals(request.uri().getPath())) {
      return completedFuture(refusal(404, "no such page"));
    }
    if (!METHODS.contains(request.method())) {
      return completedFuture(refusal(405, "only GET, HEAD and OPTIONS are allowed"));
    }
    return next(typeFor(request.header("accept")));
  }

  private static String typeFor(String accepted) {
    boolean plain = accepted.contains("text/plain") || accepted.contains("text/html");
    return plain && !accepted.contains("application/openmetrics-text") ? TEXT : OPEN_METRICS;
  }

  private synchronized CompletionStage<RouteResponse> next(String type) {
    if (closed) {
      return completedFuture(CLOSED);
    }
    asked = true;
    if (waitingByType.isEmpty()) {
      readWhenRested();
    }
    return waitingByType.computeIfAbsent(type, any -> new CompletableFuture<>());
  }

  private synchronized void readWhenRested() {
    var unused = thread.schedule(this::read, restedNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
  }

  /**
   * Removes and returns the waiting requests. If the pause after the previous collection is not over yet, reschedules the collection and returns none.
   */
  private synchronized Map<String, CompletableFuture<RouteResponse>> takeWaiting() {
    if (!closed && restedNanos - System.nanoTime() > 0) {
      readWhenRested();
      return Map.of();
    }
    Map<String, CompletableFuture<RouteResponse>> taken = Map.copyOf(waitingByType);
    waitingByType.clear();
    return taken;
  }

  private void read() {
    Map<String, CompletableFuture<RouteResponse>> waiting = takeWaiting();
    if (waiting.isEmpty()) {
      return;
    }
    long begun = System.nanoTime();
    try {
      PrometheusExposition loaded = loaded();
      source.refresh();
      waiting.forEach(
          (type, reply) -> reply.complete(RouteResponse.of(200, type, loaded.write(type))));
    } catch (RuntimeException | Error e) {
      RouteResponse why = failed(e);
      waiting.values().forEach(reply -> reply.complete(why));
    }
    restAfter(System.nanoTime() - begun);
  }

  private synchronized void restAfter(long tookNanos) {
    restedNanos = System.nanoTime() + Math.min(LONGEST_REST_NANOS, RESTS_A_READING * tookNanos);
  }

  private PrometheusExposition loaded() {
    PrometheusExposition loaded = exposition;
    if (loaded == null) {
      loaded = new PrometheusExposition();
      try {
        source.describe(loaded.meters());
      } catch (RuntimeException | Error e) {
        loaded.close();
        throw e;
      }
      exposition = loaded;
    }
    return loaded;
  }

  /**
   * Returns the error response for a failed collection. Micrometer also counts as missing after an {@code IllegalAccessError}, which occurs if its module is present but was not resolved.
   */
  private RouteResponse failed(Throwable failure) {
    boolean missing =
        failure instanceof NoClassDefFoundError || failure instanceof IllegalAccessError;
    if (missing && String.valueOf(failure.getMessage()).contains("micrometer")) {
      return NO_MICROMETER;
    }
    failures.accept(failure);
    return refusal(500, "failed to collect metrics: see the log");
  }

  private static RouteResponse refusal(int status, String why) {
    return RouteResponse.json(status, "{\"reason\":\"" + why + "\"}\n");
  }

  private static Thread daemon(Runnable work) {
    Thread thread = new Thread(work, "baton-metrics");
    thread.setDaemon(true);
    return thread;
  }

  /**
   * Closes the page without waiting for a collection in progress.
   */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    waitingByType.values().forEach(reply -> reply.complete(CLOSED));
    waitingByType.clear();
    if (asked) {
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
