package io.baton.proxy;

import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks members for their role, at their HTTP port. Thread-safe, and never blocks. */
final class RoleQuery {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  enum Role {
    ACTIVE,
    PASSIVE,
    /** A closed port is no proof of a passive member, because the port may be the wrong one. */
    UNKNOWN
  }

  private final HttpClient client =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .connectTimeout(TIMEOUT)
          .build();
  private final int port;

  RoleQuery(int port) {
    this.port = port;
  }

  /** Returns the role of the group's member on the given host. The future never fails. */
  CompletableFuture<Role> ask(String group, String host) {
    HttpRequest request;
    try {
      URI page = new URI("http", null, host, port, "/groups/" + group + "/active", null, null);
      request = HttpRequest.newBuilder(page).timeout(TIMEOUT).build();
    } catch (URISyntaxException | IllegalArgumentException invalidHost) {
      return CompletableFuture.completedFuture(Role.UNKNOWN);
    }
    CompletableFuture<HttpResponse<Void>> response =
        client.sendAsync(request, HttpResponse.BodyHandlers.discarding());
    return response
        .thenApply(RoleQuery::role)
        .exceptionally(unreachable -> Role.UNKNOWN)
        .completeOnTimeout(Role.UNKNOWN, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((role, failure) -> response.cancel(true));
  }

  private static Role role(HttpResponse<Void> response) {
    return switch (response.statusCode()) {
      case HttpURLConnection.HTTP_OK -> Role.ACTIVE;
      case HttpURLConnection.HTTP_UNAVAILABLE -> Role.PASSIVE;
      default -> Role.UNKNOWN;
    };
  }
}
