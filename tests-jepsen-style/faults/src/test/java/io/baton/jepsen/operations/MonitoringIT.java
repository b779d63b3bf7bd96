package io.baton.jepsen.operations;

import static io.baton.jepsen.operations.Prometheus.SHIPPED;
import static io.baton.jepsen.operations.Prometheus.encode;
import static io.baton.jepsen.operations.Prometheus.objects;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.LoopbackNetwork;
import io.baton.jepsen.testbed.Testbed;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the metrics, the shipped alerts and the dashboard with a real Prometheus. */
@Tag(Area.OPERATIONS)
@Requires({Need.PROMETHEUS, Need.PYTHON, Need.CURL})
final class MonitoringIT {
  /** Prints the families that the Prometheus project's strict parser finds in a file. */
  private static final String PARSER =
      """
      from prometheus_client.openmetrics import parser
      for family in parser.text_string_to_metric_families(open("metrics").read()):
          print(family.name, family.type)
      """;

  @AutoClose private final Testbed testbed = new Testbed(directory -> new LoopbackNetwork());
  private final Machine tools = testbed.machine("tools");
  private MonitoredCluster cluster;
  private Prometheus prometheus;

  @BeforeEach
  void keepLogs() {
    testbed.keepFiles();
  }

  @Test
  @Tag(Tier.GATE)
  void everyAlertPassesItsUnitTest() throws IOException {
    String rules = Files.readString(SHIPPED.resolve("alerts.yml"));
    String tests =
        Files.readString(Path.of("src/test/resources/io/baton/jepsen/operations/alerts-test.yml"));
    assertThat(matches("(?<=- alert: )\\w+", rules))
        .isNotEmpty()
        .allMatch(name -> tests.contains("alertname=\"" + name + "\""));
    tools.write("alerts.yml", rules);
    tools.run(List.of("promtool", "test", "rules", tools.write("tests.yml", tests).toString()));
    tools.run(List.of("promtool", "check", "config", SHIPPED + "/prometheus.yml"));
  }

  @Test
  @Tag(Tier.SOAK)
  void prometheusScrapesValidMetricsWithItsCertificate() throws Exception {
    start();
    checkFormats();
    String coordinator = cluster.coordinators().get(cluster.leader()) + "/metrics";
    String member = cluster.addressOf("jobs-a") + "/metrics";
    assertThat(
            List.of(
                cluster.get("", coordinator, "*/*"),
                cluster.get("member", coordinator, "*/*"),
                cluster.get("", member, "*/*")))
        .allSatisfy(
            response -> assertThat(response).startsWith("HTTP/1.1 403").doesNotContain("baton_"));
    assertThat(cluster.get("member", member, "*/*")).startsWith("HTTP/1.1 200").contains("baton_");
  }

  @Test
  @Tag(Tier.SOAK)
  @Requires(Need.NAMESPACES)
  void exactlyTheExpectedAlertsFire() throws Exception {
    start();
    cluster.admin("switchover mail");
    prometheus.awaitData("sum(baton_planned_handovers_total{cause='switchover'}) == 1");
    prometheus.awaitAlerts();
    loseLeader();
    loseMembers();
    loseQuorum();
    // Only a group with replication has those metrics. It is paused, so that it fires no alert.
    cluster.admin("group create db --ttl 15s --replication synchronous");
    cluster.admin("pause db");
    prometheus.awaitData("baton_group_synchronous{group='db'} == 1");
    failJob();
    awaitAllTargets();
    checkFormats();
    checkDashboard();
    checkNames(metricsWithFloatingIp());
  }

  private void start() throws IOException, InterruptedException {
    cluster = new MonitoredCluster(testbed);
    prometheus = cluster.prometheus();
    awaitAllTargets();
  }

  private void awaitAllTargets() {
    prometheus.awaitData(
        "sum(up) == 7",
        "count(baton_raft_is_leader == 1) == 1",
        "sum(baton_agent_active) == 2",
        "sum(baton_group_active_slots) == 2",
        "sum(baton_group_standbys) == 2");
  }

  private void checkFormats() {
    for (String address :
        Stream.concat(cluster.coordinators().stream(), cluster.members().stream()).toList()) {
      saveBody(cluster.get("prometheus", address + "/metrics", "*/*"));
      // promtool objects to the names of two of Micrometer's standard metrics.
      assertThat(
              tools.tryRun(List.of("sh", "-c", "promtool check metrics <metrics")).output().lines())
          .allMatch(line -> line.matches("(process_cpu_time_ns_total|system_cpu_count) .*"));

      String response =
          cluster.get("prometheus", address + "/metrics", "application/openmetrics-text");
      assertThat(response)
          .containsIgnoringCase("Content-Type: application/openmetrics-text; version=1.0.0");
      saveBody(response);
      assertThat(tools.run(List.of("/usr/bin/python3", "-c", PARSER)).lines())
          .contains("baton_build info");
    }
  }

  private void saveBody(String response) {
    assertThat(response).startsWith("HTTP/1.1 200");
    tools.write("metrics", response.split("\r\n\r\n", 2)[1] + "\n");
  }

  private String kill(int coordinator) {
    testbed.cluster().kill9(coordinator);
    return "BatonCoordinatorDown/" + cluster.coordinators().get(coordinator);
  }

  private void loseLeader() throws Exception {
    prometheus.awaitAlerts(kill(cluster.leader()));
    prometheus.awaitData("max(baton_raft_elections_total) >= 1");
    cluster.startCoordinators();
    prometheus.awaitAlerts();
  }

  private void loseMembers() throws Exception {
    String first = prometheus.label("member", "baton_agent_active{group='jobs'} == 1");
    String second = first.equals("jobs-a") ? "jobs-b" : "jobs-a";
    cluster.killSupervisor(first);
    prometheus.awaitAlerts("BatonFailover/jobs", "BatonNoStandby/jobs");
    checkPhasesMatchHistory();
    cluster.killSupervisor(second);
    prometheus.awaitAlerts("BatonGroupWithoutActive/jobs", "?BatonFailover/jobs");
    cluster.startSupervisor("jobs", first);
    cluster.startSupervisor("jobs", second);
    prometheus.awaitData("sum(baton_agent_active) == 2");
    prometheus.awaitAlerts("BatonFailover/jobs");
  }

  private void checkPhasesMatchHistory() throws InterruptedException {
    JsonArray events =
        JsonParser.parseString(cluster.admin("history jobs --handovers -o json")).getAsJsonArray();
    assertThat(events).hasSize(1);
    JsonObject handover = events.get(0).getAsJsonObject().getAsJsonObject("handover");
    Map<String, Long> millis = new HashMap<>();
    for (String phase : List.of("decided", "freed", "granted", "active")) {
      millis.put(
          phase,
          handover.get(phase + "AtMillis").getAsLong()
              - handover.get("detectedAtMillis").getAsLong());
    }
    millis.put("silent", handover.get("silentMillis").getAsLong());
    millis.put("total", millis.get("silent") + millis.get("active"));
    millis.forEach((phase, took) ->
        prometheus.awaitData(
            "sum(baton_failover_seconds_count{phase='%s'}) == 1".formatted(phase),
            "round(1000 * sum(baton_failover_seconds_sum{phase='%s'})) == %d"
                .formatted(phase, took)));
  }

  /** Kills both followers, so that the leader has to detect the loss of the quorum. */
  private void loseQuorum() throws Exception {
    int leader = cluster.leader();
    prometheus.awaitAlerts("BatonNoLeader", kill((leader + 1) % 3), kill((leader + 2) % 3));
    prometheus.awaitData(
        "sum(baton_agent_active) == 0", "sum(baton_agent_demotions_total{cause='deadline'}) == 2");
    cluster.startCoordinators();
    prometheus.awaitData("sum(baton_agent_active) == 2");
    // The supervisor killed its command: a forced stop, if reported before the lease expires.
    prometheus.awaitAlerts("BatonFailover/jobs", "BatonFailover/mail", "?BatonForcedStop");
  }

  /** This is the last fault, because its alert fires for ten minutes. */
  private void failJob() throws Exception {
    testbed
        .shell()
        .with(Credentials.VARIABLE, "member")
        .run("baton once mail digest --every 24h --max-lateness 24h -- false || true");
    prometheus.awaitData("sum(baton_job_problems_total{problem='failed'}) == 1");
    prometheus.awaitAlerts(
        "BatonJobFailed/mail",
        "~BatonPausedTooLong/db",
        "?BatonFailover/jobs",
        "?BatonFailover/mail",
        "?BatonForcedStop");
  }

  /** Checks that each query returns data, with the variables substituted as Grafana would. */
  private void checkDashboard() throws Exception {
    JsonObject board =
        JsonParser.parseString(
                Files.readString(SHIPPED.resolve("dashboard.json"))
                    .replace("$cluster", "prod")
                    .replace("$group", ".*")
                    .replace("$__rate_interval", "1m")
                    .replace("$__range_s", "3600")
                    .replace("$__range", "1h"))
            .getAsJsonObject();
    for (JsonObject variable : objects(board.get("templating"), "list")) {
      if (variable.get("type").getAsString().equals("query")) {
        String query = variable.get("query").getAsString();
        String series = query.replaceFirst("label_values\\((.*), \\w+\\)", "$1");
        String label = query.replaceFirst(".*, (\\w+)\\)", "$1");
        assertThat(
                prometheus
                    .get("label/" + label + "/values?match%5B%5D=" + encode(series))
                    .getAsJsonArray())
            .as(query)
            .isNotEmpty();
      }
    }
    for (JsonObject panel : objects(board, "panels")) {
      for (JsonObject target : objects(panel, "targets")) {
        String query = target.get("expr").getAsString();
        long end = Instant.now().getEpochSecond();
        long start =
            target.has("instant") && target.get("instant").getAsBoolean() ? end : end - 3600;
        List<JsonObject> found =
            objects(
                prometheus.get(
                    "query_range?step=5&start=%d&end=%d&query=%s"
                        .formatted(start, end, encode(query))),
                "result");
        assertThat(
                found.stream().flatMap(series -> series.getAsJsonArray("values").asList().stream()))
            .as(query)
            .anyMatch(sample -> !sample.getAsJsonArray().get(1).getAsString().equals("NaN"));
        for (String label : matches("(?<=\\{\\{)\\w+", target.get("legendFormat").getAsString())) {
          assertThat(found)
              .as("%s of %s", label, query)
              .allMatch(series -> series.getAsJsonObject("metric").has(label));
        }
      }
    }
  }

  private String metricsWithFloatingIp() throws InterruptedException {
    tools.run(
        "ip link add floating type veth peer name peer; ip link set floating up; ip link set peer up");
    cluster.admin("group create web --ttl 15s");
    cluster.startSupervisor("web", "web-a", "--ip=192.0.2.10/24", "--dev=floating");
    return Prometheus.patiently()
        .until(
            () -> cluster.get("prometheus", cluster.addressOf("web-a") + "/metrics", "*/*"),
            Pattern.compile("(?m)^baton_run_address_up(\\{.*})? 1").asPredicate());
  }

  /** Checks that the manual documents exactly the exported metrics, and the rules use no other. */
  private void checkNames(String moreMetrics) throws Exception {
    Set<String> exported =
        families("(?<=\")baton_\\w+", prometheus.get("label/__name__/values").toString());
    exported.addAll(families("(?m)^baton_\\w+", moreMetrics));
    // This test runs no proxy and no Kubernetes router.
    String name = "\\bbaton_(?!proxy_|lb_)[a-z_]*[a-z]\\b";
    assertThat(families(name, Files.readString(SHIPPED.resolve("alerts.yml"))))
        .isSubsetOf(exported);
    assertThat(
            families(name, Files.readString(Checkout.root().resolve("docs/reference/metrics.md"))))
        .containsExactlyInAnyOrderElementsOf(exported);
  }

  private static Set<String> families(String pattern, String text) {
    return matches(pattern, text).stream()
        .map(name -> name.replaceFirst("(?<=_seconds)_(bucket|count|sum|max)$", ""))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static List<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(MatchResult::group).toList();
  }
}
