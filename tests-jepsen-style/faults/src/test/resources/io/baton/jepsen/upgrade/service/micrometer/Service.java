package service;

import io.baton.agent.Agent;
import io.baton.agent.metrics.AgentMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;

/**
 * A service with its own version of Micrometer, which backs both the service's registry and the
 * agent's {@code /metrics} endpoint.
 */
public final class Service {
  private Service() {}

  public static void main(String[] args) throws Exception {
    String http;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      http = "127.0.0.1:" + free.getLocalPort();
    }
    // This agent never reports that it is ready, so it does not compete for the lease.
    try (Agent agent =
            Agent.builder()
                .endpoints(args[0])
                .group(args[1])
                .member("measured")
                .http(http)
                .start();
        InputStream page = metricsAt(http)) {
      SimpleMeterRegistry registry = new SimpleMeterRegistry();
      new AgentMetrics(agent).bindTo(registry);
      String text = new String(page.readAllBytes(), StandardCharsets.UTF_8);
      if (registry.get("baton.agent.active").gauge().value() != 0
          || !text.contains("baton_agent_active{")
          || !text.endsWith("# EOF\n")) {
        throw new IllegalStateException("the metrics are wrong: " + text);
      }
    }
    Member.run(args);
  }

  /**
   * Requests the metrics in the OpenMetrics format. By default {@code URLConnection} accepts HTML,
   * and would get the format for browsers.
   */
  private static InputStream metricsAt(String http) throws IOException {
    URLConnection page = URI.create("http://" + http + "/metrics").toURL().openConnection();
    page.setRequestProperty("Accept", "application/openmetrics-text");
    return page.getInputStream();
  }
}
