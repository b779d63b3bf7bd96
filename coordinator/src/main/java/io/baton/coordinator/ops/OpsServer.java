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
import java.util.function.Supplier;

/**
 * The HTTP port: {@code /health} (the process lives; alias {@code /livez}) and {@code /ready} (send
 * it work; alias {@code /readyz}), and the routes that it is handed. Thread-safe.
 */
public final class OpsServer implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final Set<String> ASKING = Set.of("GET", "HEAD", "OPTIONS");

  private final String identity;
  private final Supplier<Optional<String>> obstacle;
  private final HttpServerPort port;

  /**
   * Opens the port.
   *
   * @param cluster, id, version no character that JSON would escape
   * @param obstacle why this coordinator is not ready, empty where it is; must not block
   * @throws IOException the port can't be bound
   */
  public OpsServer(
      InetSocketAddress bind,
      String cluster,
      String id,
      String version,
      PageAuthorizer guard,
      Supplier<Optional<String>> obstacle)
      throws IOException {
    this.identity =
        "\"cluster\":\"" + cluster + "\",\"id\":\"" + id + "\",\"version\":\"" + version + "\"";
    this.obstacle = obstacle;
    this.port = new HttpServerPort(bind, LIMIT, guard, this::answer);
  }

  /** Has a route answer from now on for a path of one segment, and for all below it. */
  public void route(String path, Route route) {
    port.route(path, route);
  }

  /** The port it listens on. */
  public int port() {
    return port.number();
  }

  private HttpServerPort.Answer answer(String method, URI uri) {
    if (!ASKING.contains(method)) {
      return new HttpServerPort.Answer(405, body("method not allowed", ""));
    }
    return switch (String.valueOf(uri.getPath())) {
      case "/health", "/livez" -> new HttpServerPort.Answer(200, body("ok", ""));
      case "/ready", "/readyz" -> ready();
      default -> new HttpServerPort.Answer(404, body("not found", ""));
    };
  }

  private HttpServerPort.Answer ready() {
    return obstacle
        .get()
        .map(
            why -> new HttpServerPort.Answer(503, body("not ready", ",\"reason\":\"" + why + "\"")))
        .orElseGet(() -> new HttpServerPort.Answer(200, body("ready", "")));
  }

  private String body(String status, String more) {
    return "{\"status\":\"" + status + "\"," + identity + more + "}\n";
  }

  /** Closes the port at once. */
  @Override
  public void close() {
    port.close();
  }
}
