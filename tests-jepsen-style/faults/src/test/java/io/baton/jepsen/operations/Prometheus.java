package io.baton.jepsen.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.baton.jepsen.machine.Machine;
import io.baton.testing.Checkout;
import io.baton.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.awaitility.core.ConditionFactory;

/** A Prometheus server with the shipped alerts and configuration, and shorter intervals. */
final class Prometheus {
  static final Path SHIPPED = Checkout.root().resolve("deploy/src/main/dist/monitoring");

  /** The slowest expected alert takes two minutes to fire. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final String address = "127.0.0.1:" + FreePorts.one();
  private final HttpClient client = HttpClient.newHttpClient();
  private Instant lastAlertCheck = Instant.now();
  private Set<String> allowedBefore = Set.of();

  /** Starts the server, with the TLS settings that the manual describes. */
  Prometheus(Machine machine, Path keys, List<String> coordinators, List<String> members)
      throws IOException {
    String tls =
        "$0\n    scheme: https\n    tls_config: {ca_file: %1$s/ca.crt, cert_file: %1$s/tls.crt, key_file: %1$s/tls.key}";
    Files.copy(SHIPPED.resolve("alerts.yml"), machine.directory().resolve("alerts.yml"));
    machine.write(
        "prometheus.yml",
        Files.readString(SHIPPED.resolve("prometheus.yml"))
            .replace("_interval: 10s", "_interval: 3s")
            .replaceFirst("\\[\"n1:.*]", coordinators.toString())
            .replaceFirst("\\[\"node-1:.*]", members.toString())
            .replaceAll("job_name:.*", tls.formatted(keys)));
    machine.start(
        "prometheus",
        List.of(
            "prometheus",
            "--config.file=prometheus.yml",
            "--storage.tsdb.path=tsdb",
            "--web.listen-address=" + address));
    patiently().ignoreExceptions().until(() -> query("vector(1)").size() == 1);
  }

  static ConditionFactory patiently() {
    return await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(500))
        .atMost(TIMEOUT);
  }

  static String encode(String query) {
    return URLEncoder.encode(query, UTF_8);
  }

  /** Returns the data of a successful response of the HTTP API. */
  JsonElement get(String path) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + address + "/api/v1/" + path))
            .timeout(TIMEOUT)
            .build();
    HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException(path + ": " + response.body());
    }
    return JsonParser.parseString(response.body()).getAsJsonObject().get("data");
  }

  /** Returns the objects in an array field, or none if there is no such field. */
  static List<JsonObject> objects(JsonElement parent, String field) {
    JsonArray array = parent.getAsJsonObject().getAsJsonArray(field);
    return array == null
        ? List.of()
        : array.asList().stream().map(JsonElement::getAsJsonObject).toList();
  }

  /** Returns the labels of each series that an instant query finds. */
  private List<JsonObject> query(String query) throws IOException, InterruptedException {
    return objects(get("query?query=" + encode(query)), "result").stream()
        .map(series -> series.getAsJsonObject("metric"))
        .toList();
  }

  void awaitData(String... queries) {
    for (String query : queries) {
      patiently().alias(query).until(() -> !query(query).isEmpty());
    }
  }

  /** Waits until the query finds exactly one series, and returns a label of it. */
  String label(String name, String query) {
    return patiently()
        .alias(query)
        .until(() -> query(query), found -> found.size() == 1)
        .get(0)
        .get(name)
        .getAsString();
  }

  /**
   * Waits until exactly the expected alerts fire. Those of the last call must resolve, and no other
   * may fire even briefly.
   *
   * @param expected NAME/GROUP or NAME/INSTANCE, with the prefix ? if optional, or ~ if pending
   */
  void awaitAlerts(String... expected) throws IOException, InterruptedException {
    Set<String> required = new HashSet<>();
    Set<String> allowed = new HashSet<>();
    Set<String> pending = new HashSet<>();
    for (String name : expected) {
      (name.startsWith("~") ? pending : allowed).add(name.replaceFirst("^[?~]", ""));
      if (name.startsWith("Baton")) {
        required.add(name);
      }
    }
    patiently()
        .untilAsserted(() -> {
          assertThat(alerts("ALERTS{alertstate='firing'}"))
              .containsAll(required)
              .isSubsetOf(allowed);
          // A busy machine may make these pending, but they fire only after ten minutes.
          assertThat(alerts("ALERTS{alertstate='pending',alertname!~'BatonSlow(Disk|Renewals)'}"))
              .isEqualTo(pending);
        });
    long seconds = Duration.between(lastAlertCheck, Instant.now()).toSeconds() + 1;
    lastAlertCheck = Instant.now();
    assertThat(alerts("count_over_time(ALERTS{alertstate='firing'}[" + seconds + "s])"))
        .as("the alerts that have fired since the last step")
        .allMatch(name -> allowed.contains(name) || allowedBefore.contains(name));
    allowedBefore = allowed;
  }

  private Set<String> alerts(String query) throws IOException, InterruptedException {
    Set<String> names = new TreeSet<>();
    for (JsonObject labels : query(query)) {
      JsonElement about = labels.get(labels.has("group") ? "group" : "instance");
      names.add(
          labels.get("alertname").getAsString() + (about == null ? "" : "/" + about.getAsString()));
    }
    return names;
  }
}
