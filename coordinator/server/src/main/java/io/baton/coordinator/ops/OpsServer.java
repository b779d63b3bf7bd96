package io.baton.coordinator.ops;

import io.baton.http.HttpServerPort;
import io.baton.http.PageAuthorizer;
import io.baton.http.Route;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The coordinator's HTTP server. It serves {@code /health} (liveness; alias {@code /livez}), {@code
 * /ready} (readiness; alias {@code /readyz}), {@code /routable} (for load balancers) and any
 * additional routes that are registered. Thread-safe.
 */
public final class OpsServer implements AutoCloseable {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
  private static final Set<String> ALLOWED_METHODS = Set.of("GET", "HEAD", "OPTIONS");

  private final String identity;
  private final Supplier<Optional<String>> notReadyReason;
  private final HttpServerPort port;
  private volatile Supplier<CompletionStage<Optional<String>>> unroutableReason =
      () -> CompletableFuture.completedFuture(Optional.of("the coordinator is starting"));

  /**
   * Opens the port. {@code cluster}, {@code id} and {@code version} must not contain characters
   * that need escaping in JSON.
   *
   * @param notReadyReason returns the reason why this coordinator is not ready, or empty if it is
   *     ready; must not block
   * @throws IOException if the port cannot be bound
   */
  public OpsServer(
      InetSocketAddress bind,
      String cluster,
      String id,
      String version,
      PageAuthorizer authorizer,
      Supplier<Optional<String>> notReadyReason)
      throws IOException {
    this.identity =
        "\"cluster\":\"" + cluster + "\",\"id\":\"" + id + "\",\"version\":\"" + version + "\"";
    this.notReadyReason = notReadyReason;
    this.port = new HttpServerPort(bind, REQUEST_TIMEOUT, authorizer, this::handle);
    port.asyncPage(
        "/routable", () -> unroutableReason.get().thenApply(reason -> probe("routable", reason)));
  }

  /**
   * Sets the check behind {@code /routable}, which fails until then.
   *
   * @param check yields the reason why the coordinator should get no clients, or empty if it
   *     should; must not block
   */
  public void setRoutableCheck(Supplier<CompletionStage<Optional<String>>> check) {
    unroutableReason = check;
  }

  /** Registers a route that handles a single-segment path and everything below it. */
  public void route(String path, Route route) {
    port.route(path, route);
  }

  /** Returns the port that the server listens on. */
  public int port() {
    return port.portNumber();
  }

  private HttpServerPort.JsonResponse handle(String method, URI uri) {
    if (!ALLOWED_METHODS.contains(method)) {
      return new HttpServerPort.JsonResponse(405, body("method not allowed", ""));
    }
    return switch (String.valueOf(uri.getPath())) {
      case "/health", "/livez" -> new HttpServerPort.JsonResponse(200, body("ok", ""));
      case "/ready", "/readyz" -> probe("ready", notReadyReason.get());
      default -> new HttpServerPort.JsonResponse(404, body("not found", ""));
    };
  }

  private HttpServerPort.JsonResponse probe(String state, Optional<String> failure) {
    return failure
        .map(reason ->
            new HttpServerPort.JsonResponse(
                503, body("not " + state, ",\"reason\":\"" + reason + "\"")))
        .orElseGet(() -> new HttpServerPort.JsonResponse(200, body(state, "")));
  }

  private String body(String status, String extraFields) {
    return "{\"status\":\"" + status + "\"," + identity + extraFields + "}\n";
  }

  /** Closes the port immediately. */
  @Override
  public void close() {
    port.close();
  }
}
