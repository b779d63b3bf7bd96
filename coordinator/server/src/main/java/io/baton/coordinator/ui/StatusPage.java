package io.baton.coordinator.ui;

import com.google.common.base.Suppliers;
import io.baton.coordinator.rpc.InProcessApi;
import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.task.DaemonThreads;
import io.baton.http.Route;
import io.baton.http.RouteRequest;
import io.baton.http.RouteResponse;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Serves everything under {@code /ui}. Requests run on a small dedicated thread pool, whose threads
 * exist only while the page is in use. Thread-safe.
 *
 * <p>A problem of the cluster has its own row. If it colored the groups, it would hide which of
 * them has a problem of its own.
 */
public final class StatusPage implements Route, AutoCloseable {
  /** The paths to route to the page. The root only redirects to it. */
  public static final List<String> PATHS = List.of("/", "/ui");

  private static final String API = "/ui/api/";
  private static final int THREADS = 4;
  private static final int QUEUE_CAPACITY = 128;

  private final InProcessApi api;
  private final CrossSiteProtection crossSiteProtection;
  private final Supplier<PageApiHandler> apiHandler;
  private final LiveFeed feed;
  private final ThreadPoolExecutor workers =
      new ThreadPoolExecutor(
          THREADS,
          THREADS,
          1,
          TimeUnit.MINUTES,
          new ArrayBlockingQueue<>(QUEUE_CAPACITY),
          DaemonThreads.named("baton-ui"));

  /**
   * Creates the status page. Nothing is read before the first request.
   *
   * @param peers returns the channel to another coordinator, given its id and API address
   * @param hostNames the host names that browsers may use over plain HTTP, in addition to IP
   *     addresses and localhost
   */
  public StatusPage(
      InProcessApi api,
      BiFunction<String, String, Channel> peers,
      TrustSettings trust,
      List<String> hostNames) {
    this.api = api;
    this.crossSiteProtection = new CrossSiteProtection(hostNames);
    LeaderForwarder leader = new LeaderForwarder(api, peers, trust);
    this.apiHandler = Suppliers.memoize(() -> new PageApiHandler(api, leader));
    this.feed = new LiveFeed(api, leader, trust);
    workers.allowCoreThreadTimeOut(true);
  }

  @Override
  public CompletionStage<RouteResponse> handle(RouteRequest request) {
    long arrivedNanos = System.nanoTime();
    try {
      return CompletableFuture.supplyAsync(
          () -> CrossSiteProtection.withSecurityHeaders(serve(request, arrivedNanos)), workers);
    } catch (RejectedExecutionException full) {
      return CompletableFuture.completedFuture(
          HttpErrors.of(
              HttpErrors.notExecuted(
                  "too many requests are waiting; nothing was done: try again")));
    }
  }

  private RouteResponse serve(RouteRequest request, long arrivedNanos) {
    String path = request.uri().getPath();
    Optional<RouteResponse> rejection =
        crossSiteProtection.rejection(request, path.startsWith(API));
    if (rejection.isPresent()) {
      return rejection.get();
    }
    if (!path.startsWith(API)) {
      return StaticFiles.serve(request.method(), path);
    }
    InProcessApi.Client caller =
        new InProcessApi.Client(
            request.address(), request.session(), request.header("authorization"));
    try {
      String name = path.substring(API.length());
      if (!name.equals("stream")) {
        return apiHandler.get().handle(name, request, caller, arrivedNanos);
      }
      return request.method().equals("GET")
          ? feed.stream(ApiTimeouts.await(api.authorizeViewer(caller)))
          : HttpErrors.methodNotAllowed("GET");
    } catch (StatusRuntimeException failed) {
      return HttpErrors.of(failed);
    }
  }

  @Override
  public void close() {
    workers.shutdownNow();
    feed.close();
  }
}
