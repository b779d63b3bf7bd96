package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.baton.cli.output.Terminal;
import io.baton.proto.v1.DiskExamination;
import io.baton.proto.v1.JobProblem;
import io.baton.proto.v1.JobRecord;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import io.baton.tls.authority.Authority;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code baton doctor} from the gRPC API to the terminal, against a fake coordinator. {@code
 * DoctorIT} tests it against real coordinators.
 */
@Timeout(300)
@Tag(Tier.SLOW)
final class DoctorCommandTest {
  private final Instant nextYear = Instant.now().plus(Duration.ofDays(365));

  private static CommandRun doctor(
      Map<String, String> environment, String endpoints, String format) {
    return CommandRun.withEnvironment(
        environment, "doctor", "-e", endpoints, "--timeout=1m", "-o", format);
  }

  private static List<String> findingIds(CommandRun run) {
    return JsonParser.parseString(run.out())
        .getAsJsonObject()
        .getAsJsonArray("findings")
        .asList()
        .stream()
        .map(finding -> finding.getAsJsonObject().get("id").getAsString())
        .toList();
  }

  @Test
  void printsMeasurementsAndAdviceInColourWithinTheTerminalWidth() throws IOException {
    DiskExamination slow = DiskExamination.newBuilder().addFsyncMicros(212_000).build();
    try (SingleCoordinator coordinator = new SingleCoordinator(Credentials.NONE, slow)) {
      Terminal narrow = new Terminal(true, StandardCharsets.UTF_8, () -> new Terminal.Size(24, 60));
      CommandRun run = CommandRun.on(narrow, "doctor", "-e", coordinator.address(), "--timeout=1m");

      assertThat(run.code()).isEqualTo(10);
      assertThat(run.out()).startsWith("\u001b[33mWARNING\u001b[0m: cluster prod, 2 findings\n");
      String plain = run.out().replaceAll("\u001b\\[[0-9]+m", "");
      assertThat(plain.lines()).allMatch(line -> line.length() <= 60);
      assertThat(plain.replaceAll("\\s+", " "))
          .containsSubsequence(
              "clocks OK",
              "disks WARNING disk-slow n1 fsync 212 ms",
              "WARNING: an fsync on n1 takes 212 ms",
              "Try: put its data directory",
              "NOTE: the CLI version is");
    }
  }

  @Test
  void jsonHasEveryField() throws IOException {
    try (SingleCoordinator coordinator = new SingleCoordinator(Credentials.NONE)) {
      coordinator.aheadMillis = Duration.ofHours(2).toMillis();
      CommandRun run = doctor(Map.of(), coordinator.address(), "json");

      assertThat(findingIds(run)).containsExactly("command-version", "clock-offset");
      JsonObject json = JsonParser.parseString(run.out()).getAsJsonObject();
      assertThat(json.keySet())
          .containsExactly("health", "clusterName", "atMillis", "subjects", "findings");
      assertThat(json.getAsJsonArray("subjects").toString())
          .contains("{\"name\":\"disks\",\"result\":\"OK\",\"measured\":\"n1 fsync");
      assertThat(json.getAsJsonArray("findings").get(1).getAsJsonObject().keySet())
          .contains("id", "severity", "subject", "about", "text", "advice", "code", "sinceMillis");
      assertThat(doctor(Map.of(), coordinator.address(), "yaml").out())
          .startsWith("health: WARNING\n")
          .contains("- id: clock-offset\n");
    }
  }

  @Test
  void reportsAnOverdueJob() throws IOException {
    try (SingleCoordinator coordinator = new SingleCoordinator(Credentials.NONE)) {
      coordinator.jobs =
          List.of(
              JobRecord.newBuilder()
                  .setGroup("g")
                  .setName("report")
                  .setMissedDueMillis(1)
                  .addProblems(JobProblem.JOB_PROBLEM_MISSED)
                  .build());

      assertThat(doctor(Map.of(), coordinator.address(), "json").out())
          .contains("job-problem", "overdue job: report");
    }
  }

  @Test
  void worksWithoutALeader() throws IOException {
    try (SingleCoordinator coordinator = new SingleCoordinator(Credentials.NONE)) {
      coordinator.isLeader = false;
      CommandRun run = doctor(Map.of(), coordinator.address(), "json");

      assertThat(run.code()).isEqualTo(4);
      assertThat(findingIds(run)).contains("no-leader");
    }
  }

  @Test
  void reportsWhyACertificateIsRejected(@TempDir Path directory) throws Exception {
    Authority authority = Authority.create(directory.resolve("ca"), nextYear);
    Authority other = Authority.create(directory.resolve("other"), nextYear);
    authority.issue("admin", List.of(), nextYear, directory.resolve("admin"));
    Instant past = Instant.now().minusSeconds(60);

    assertThat(findingsForCertificate(directory, authority, "127.0.0.1", past))
        .containsExactly("certificate-expired");
    assertThat(findingsForCertificate(directory, authority, "n1.example", nextYear))
        .containsExactly("tls-failed");
    assertThat(findingsForCertificate(directory, other, "127.0.0.1", nextYear))
        .containsExactly("tls-failed");
  }

  private static List<String> findingsForCertificate(
      Path directory, Authority issuer, String host, Instant until) throws Exception {
    Path keys = directory.resolve("n1");
    issuer.issue("coordinator-n1", List.of(host), until, keys);
    try (SingleCoordinator coordinator = new SingleCoordinator(Credentials.in(keys))) {
      CommandRun run =
          doctor(
              Map.of(Credentials.VARIABLE, directory.resolve("admin").toString()),
              coordinator.address(),
              "json");
      assertThat(run.code()).as(run.out()).isEqualTo(3);
      return findingIds(run);
    }
  }

  /**
   * Retries because each coordinator has only one second to respond, which a slow machine may
   * exceed.
   */
  @Test
  void coordinatorListShowsTheVersionOfEachReachableCoordinator() throws IOException {
    try (SingleCoordinator coordinator = new SingleCoordinator(Credentials.NONE)) {
      Function<String, String> list =
          format ->
              CommandRun.of("coordinator", "list", "-e", coordinator.address(), "-o", format).out();
      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(() -> {
            assertThat(list.apply("table"))
                .containsPattern("VERSION\nn1 .* 0\\.0\\.7\nn2 .* ago\n");
            assertThat(list.apply("json"))
                .containsSubsequence("\"version\": \"0.0.7\"", "\"version\": \"\"");
          });
    }
  }
}
