package io.baton.jepsen.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Sends requests to the Service "jobs" by its name, and thus through kube-proxy's rules. */
final class ServiceClient {
  /** A response of the active pod. The activation changes whenever the application is promoted. */
  record Response(String pod, String activation) {}

  private static final URI SERVICE = URI.create("http://jobs.jobs.svc/");

  private ServiceClient() {}

  /** Returns empty if the request fails, or reaches a passive pod. */
  static Optional<Response> get(Duration timeout) {
    try {
      var connection = SERVICE.toURL().openConnection();
      connection.setConnectTimeout((int) timeout.toMillis());
      connection.setReadTimeout((int) timeout.toMillis());
      connection.setRequestProperty("Connection", "close");
      try (InputStream body = connection.getInputStream()) {
        String[] words = new String(body.readAllBytes(), UTF_8).split(" ", -1);
        return words.length == 2 ? Optional.of(new Response(words[0], words[1])) : Optional.empty();
      }
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  static Response await(String description, Predicate<Response> expected)
      throws InterruptedException {
    return Testbed.awaitValue(
        "the Service to reach " + description, () -> get(Duration.ofSeconds(1)).filter(expected));
  }
}
