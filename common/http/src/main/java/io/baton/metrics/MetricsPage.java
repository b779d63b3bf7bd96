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
 * {@code /metrics}: OpenMetrics, or the older text of Prometheus for who asks for plain text or, as
 * a browser does, for HTML.
 *
 * <p>The first request loads Micrometer and starts the page's thread; the port's thread waits for
 * nothing, so probes are answered meanwhile. Every answer is read after its request came. Requests
 * that wait share one reading, and after each the thread rests three times as long, up to a second,
 * so that a flood of them leaves the processor to others.
 */
public final class MetricsPage implements Route, AutoCloseable {
  /** Where it is on every port. */
  public static final String PATH = "/metrics";

  private static final String OPEN_METRICS =
      "application/openmetrics-text; version=1.0.0; charset=utf-8";
  private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";
  private static final Set<String> METHODS = Set.of("GET", "HEAD", "OPTIONS");
  private static final int RESTS_A_READING = 3;
  private static final long LONGEST_REST_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final RouteResponse CLOSED = refusal(503, "the process stops");
  private static final RouteResponse NO_MICROMETER =
      refusal(
          501,
          "metrics need io.micrometer:micrometer-registry-prometheus, 1.13 or later, beside the"
              + " agent");

  /** What a page shows beside its process. The page's thread calls it. */
  public interface Source {
    /** Registers its meters; called once. */
    void describe(MeterGroup meters);

    /** The meters are about to be read. May block for a few seconds. */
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

  /** The page's thread owns it. */
  private @Nullable PrometheusExposition exposition;

  /**
   * A page that has cost nothing yet.
   *
   * @param failures told why a request was answered with 500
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
      return completedFuture(refusal(405, "only GET, HEAD and OPTIONS"));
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

  /** Nobody, if the request came during a reading whose rest is not over. */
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

  /** A module that is there but was not resolved shows as an illegal access. */
  private RouteResponse failed(Throwable failure) {
    boolean missing =
        failure instanceof NoClassDefFoundError || failure instanceof IllegalAccessError;
    if (missing && String.valueOf(failure.getMessage()).contains("micrometer")) {
      return NO_MICROMETER;
    }
    failures.accept(failure);
    return refusal(500, "the metrics can't be read: see the log");
  }

  private static RouteResponse refusal(int status, String why) {
    return RouteResponse.json(status, "{\"reason\":\"" + why + "\"}\n");
  }

  private static Thread daemon(Runnable work) {
    Thread thread = new Thread(work, "baton-metrics");
    thread.setDaemon(true);
    return thread;
  }

  /** Does not wait for a reading that is under way. */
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
