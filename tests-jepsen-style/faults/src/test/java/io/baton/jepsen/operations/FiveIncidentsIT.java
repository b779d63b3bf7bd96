package io.baton.jepsen.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Incident;
import io.baton.proto.v1.IncidentCause;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.ListIncidentsRequest;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Stages five different failures of a real program. One {@code baton explain} must give the cause
 * of each, and a downtime that fits the program's own record. The status page and the metrics must
 * agree with it.
 */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@WithTestbed
final class FiveIncidentsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** The program shows its work only after its own startup, and only every 50 ms. */
  private static final long RESOLUTION_MILLIS = 250;

  /**
   * Records the time and its PID every 50 ms, and exits while the file "broken" exists. It is a
   * shell loop, because Baton cannot see the startup of a program that has no check.
   */
  private static final String WORK =
      """
      exec 3<> <(:)
      while [ ! -e "$0/broken" ]; do
        echo "$((${EPOCHREALTIME//[.,]/} / 1000)) $$" >>"$0/work"
        read -r -t 0.05 -u 3
      done
      exit 3
      """;

  private interface Fault {
    void cause() throws Exception;
  }

  /** What one failure should be recorded as, and the longest gap in the program's own record. */
  private record Staged(IncidentCause cause, String words, long gapMillis) {}

  private final Map<String, SupervisorProcess> members = new HashMap<>();
  private final List<Staged> staged = new ArrayList<>();
  private Testbed testbed;

  @Test
  void oneCommandExplainsThemAndThePageAndTheMetricsAgree(Testbed given) throws Exception {
    testbed = given;
    testbed.startCluster(1);
    baton("group create web");
    List<String> command = List.of("bash", "-c", WORK, testbed.directory().toString());
    members.put("a", testbed.member("web", "a").startActive(command));
    members.put("b", testbed.member("web", "b").startReady(command));
    awaitWork();

    stage(IncidentCause.INCIDENT_CAUSE_WORK_CRASHED, "crashed", () -> program().destroyForcibly());
    stage(IncidentCause.INCIDENT_CAUSE_WORK_HUNG, "hung", this::hang);
    stage(IncidentCause.INCIDENT_CAUSE_WORK_CRASHED, "crashed", this::breakAfterAChange);
    stage(IncidentCause.INCIDENT_CAUSE_MEMBER_LOST, "went silent", () -> holder().killNode());
    stage(IncidentCause.INCIDENT_CAUSE_OUTAGE, "coordinators were unavailable", this::outage);

    String explanation = baton("explain web");
    String status = baton("status web");
    System.out.println(explanation + status + baton("timeline web --since 3m") + staged);
    List<Incident> incidents = incidents();
    List<String> headlines = explanation.lines().filter(l -> l.contains("  downtime ")).toList();
    assertThat(headlines).hasSize(staged.size());
    for (int i = 0; i < staged.size(); i++) {
      Staged expected = staged.reversed().get(i);
      assertThat(incidents.get(i).getCause()).isEqualTo(expected.cause());
      assertThat(headlines.get(i))
          .contains("downtime " + incidents.get(i).getDowntimeText() + ":", expected.words());
      assertFits(incidents.get(i), expected.gapMillis());
    }
    assertThat(explanation).contains("restarted the work in place", "ttl: 5s -> 6s");
    assertThat(status).contains("Last incident: " + headlines.getFirst(), "Lost: ");
    HttpRequest.Builder page =
        request("/ui/api/ListIncidents")
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString("{\"group\": \"web\"}"));
    assertThat(summaries(http(page)))
        .isEqualTo(summaries(baton("explain web -o json")))
        .hasSize(staged.size());
  }

  /** Causes a failure, waits for the recovery, and compares the metrics with the record. */
  private void stage(IncidentCause cause, String words, Fault fault) throws Exception {
    int before = record().size() - 1;
    fault.cause();
    Await.until(
        "the end of the incident " + cause,
        TIMEOUT,
        () ->
            incidents().size() > staged.size() && incidents().getFirst().getResumedAtMillis() > 0);
    awaitWork();
    List<long[]> lines = record();
    long gap =
        IntStream.range(before, lines.size() - 1)
            .mapToLong(i -> lines.get(i + 1)[0] - lines.get(i)[0])
            .max()
            .orElseThrow();
    staged.add(new Staged(cause, words, gap));

    Incident latest = incidents().getFirst();
    System.out.println(Instant.now() + " " + staged.getLast() + " " + latest.getDowntimeText());
    String label = latest.getCause().name().replace("INCIDENT_CAUSE_", "").toLowerCase(Locale.ROOT);
    String prefix = "baton_group_last_incident_";
    assertThat(http(request("/metrics")).lines().filter(line -> line.contains("incident")))
        .contains(
            prefix + "info{cause=\"" + label + "\",group=\"web\"} 1",
            prefix + "min_downtime_seconds{group=\"web\"} " + latest.getMinDowntimeMillis() / 1e3,
            prefix + "max_downtime_seconds{group=\"web\"} " + latest.getMaxDowntimeMillis() / 1e3,
            "baton_group_incident_ongoing{group=\"web\"} 0.0");
  }

  private static void assertFits(Incident incident, long gapMillis) {
    if (incident.getExact()) {
      assertThat(incident.getMaxDowntimeMillis())
          .as("%s", incident)
          .isCloseTo(gapMillis, within(1_000L));
    } else {
      assertThat(gapMillis)
          .as("%s", incident)
          .isBetween(
              incident.getMinDowntimeMillis(), incident.getMaxDowntimeMillis() + RESOLUTION_MILLIS);
    }
  }

  private void hang() throws InterruptedException {
    testbed.shell().run("kill -STOP " + program().pid());
  }

  private void breakAfterAChange() throws IOException, InterruptedException {
    baton("group set web --ttl 6s");
    Path broken = Files.createFile(testbed.directory().resolve("broken"));
    Await.until(
        "a crash loop",
        TIMEOUT,
        () -> {
          Incident latest = incidents().getFirst();
          return latest.getStops() + latest.getFailedStarts() >= 3;
        });
    Files.delete(broken);
  }

  private void outage() throws InterruptedException {
    testbed.cluster().kill9(0);
    Await.until("the work to stop", TIMEOUT, () -> idleMillis() > 3_000);
    testbed.cluster().start(0);
    testbed.cluster().awaitServing();
  }

  private void awaitWork() throws InterruptedException {
    Await.until(
        "a confirmed start",
        TIMEOUT,
        () ->
            leases().stream().anyMatch(lease -> lease.getStarted() && !lease.getUnconfirmed())
                && idleMillis() < 500);
  }

  private List<Lease> leases() {
    return testbed.operator().groups().get("web").getLeasesList();
  }

  private SupervisorProcess holder() {
    return members.get(leases().getFirst().getMember());
  }

  private ProcessHandle program() {
    return holder().descendant(record().getLast()[1]).orElseThrow();
  }

  private long idleMillis() {
    List<long[]> lines = record();
    return lines.isEmpty() ? Long.MAX_VALUE : System.currentTimeMillis() - lines.getLast()[0];
  }

  /** Returns the time and the PID of each line that the program has written. */
  private List<long[]> record() {
    Path file = testbed.directory().resolve("work");
    try {
      return (Files.exists(file) ? Files.readAllLines(file) : List.<String>of())
          .stream()
              .map(line -> line.split(" ", 2))
              .map(words -> new long[] {Long.parseLong(words[0]), Long.parseLong(words[1])})
              .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<Incident> incidents() {
    ListIncidentsRequest request = ListIncidentsRequest.newBuilder().setGroup("web").build();
    return testbed.operator().history().incidents(request).getIncidentsList();
  }

  private static List<String> summaries(String json) {
    JsonObject response = JsonParser.parseString(json).getAsJsonObject();
    return response.getAsJsonArray("incidents").asList().stream()
        .map(JsonElement::getAsJsonObject)
        .map(each -> each.get("downtimeText") + " " + each.get("causeText"))
        .toList();
  }

  private String baton(String arguments) throws InterruptedException {
    return testbed.shell().run("baton --timeout 1m " + arguments);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://" + testbed.cluster().httpAddress(0) + path));
  }

  private static String http(HttpRequest.Builder request) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build()) {
      return client.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }
  }
}
