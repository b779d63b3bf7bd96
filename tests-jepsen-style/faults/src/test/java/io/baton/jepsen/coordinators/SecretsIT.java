package io.baton.jepsen.coordinators;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import io.baton.agent.job.Job;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Check;
import io.baton.proto.v1.CheckList;
import io.baton.proto.v1.CommandCheck;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.HttpCheck;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Puts a marker wherever a secret can be, and searches everything that a coordinator has. */
@Tag(Tier.GATE)
@Tag(Area.COORDINATORS)
@WithTestbed
final class SecretsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String MARKER = "hunter2marker";
  private static final String CRASH = "the command exited with status 3";

  private final Testbed testbed;
  private final LocalCluster cluster;

  SecretsIT(Testbed testbed) throws InterruptedException {
    this.testbed = testbed;
    cluster = testbed.startCluster(1);
  }

  @Test
  void noOutputMessageOrPasswordReachesTheCoordinator() throws Exception {
    Check.Builder page = http("http://127.0.0.1:" + serveMarker() + "/");
    Check.Builder script = check("script").setCommand(printMarker());
    testbed.createGroup("crashes", GroupSpec.getDefaultInstance());
    testbed.createGroup("throws", GroupSpec.getDefaultInstance());
    testbed.createGroup("page", withChecks(page));
    testbed.createGroup("script", withChecks(script, page));

    Member crashing = member("crashes").options("--restarts=0");
    crashing.start(printMarker().getArgvList());
    Member checked = member("script").options("--api", "--spec-commands");
    checked.start(List.of("sleep", "600"));
    Agent java = startThrowingAgent();
    java.group("throws").jobs().runOnce(Job.named("report"), Instant.now(), _ -> throwMarker());
    assertThatThrownBy(() ->
            testbed.createGroup("url", withChecks(http("http://ann:" + MARKER + "@127.0.0.1/"))))
        .hasMessageContaining("BATON_CHECK_AUTHORIZATION")
        .hasMessageNotContaining(MARKER);

    awaitStored(
        CRASH,
        "check spec/script: sh exited with status 3",
        "did not respond with HTTP",
        "could not be started: java.sql.SQLException");
    awaitLogged(crashing, "output " + MARKER);
    awaitLogged(checked, "output " + MARKER);

    testbed.shell().run("baton snapshot save backup --timeout 1m");
    assertThat(backup(testbed.directory().resolve("backup")))
        .contains(CRASH)
        .doesNotContain(MARKER);
    assertThat(text(cluster.log(0))).contains(CRASH).doesNotContain(MARKER);
    assertThat(dataFiles()).doesNotContain(MARKER);
    assertThat(metrics()).contains("crashes").doesNotContain(MARKER);
    assertThat(responses()).contains(CRASH, "report").doesNotContain(MARKER);
  }

  private Member member(String group) {
    return testbed.member(group, group + "-1").variable("SECRET", MARKER);
  }

  private static CommandCheck printMarker() {
    return CommandCheck.newBuilder()
        .addAllArgv(List.of("sh", "-c", "echo output $SECRET; exit 3"))
        .build();
  }

  private static void throwMarker() throws SQLException {
    throw new SQLException("password " + MARKER);
  }

  private Agent startThrowingAgent() {
    RoleListener listener =
        new RoleListener() {
          @Override
          public void onActive(Lease lease) throws SQLException {
            throwMarker();
          }

          @Override
          public void onPassive(Cause cause) {}
        };
    String endpoint = cluster.harnessAddress(0);
    testbed.closeAfterwards(Agent.builder().endpoints(endpoint).group("page").member("j").start());
    return testbed.closeAfterwards(
        Agent.builder()
            .endpoints(endpoint)
            .group("throws")
            .member("j")
            .listener(listener)
            .readiness(Readiness.READY)
            .start());
  }

  /** Responds with the marker in place of HTTP, which Java's client quotes in its exception. */
  private int serveMarker() throws IOException {
    ServerSocket server =
        testbed.closeAfterwards(new ServerSocket(0, 16, InetAddress.getLoopbackAddress()));
    Thread.startVirtualThread(() -> {
      while (!server.isClosed()) {
        try (Socket client = server.accept()) {
          BufferedReader request =
              new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1));
          var _ = request.lines().anyMatch(String::isEmpty);
          client.getOutputStream().write(("response " + MARKER + "\r\n\r\n").getBytes(ISO_8859_1));
        } catch (IOException | UncheckedIOException _) {
          // The client has given up, or the test is over.
        }
      }
    });
    return server.getLocalPort();
  }

  private static Check.Builder check(String name) {
    return Check.newBuilder().setName(name).setFall(1).setTimeoutMillis(TIMEOUT.toMillis());
  }

  private static Check.Builder http(String url) {
    return check("page").setHttp(HttpCheck.newBuilder().setUrl(url));
  }

  private static GroupSpec withChecks(Check.Builder... checks) {
    CheckList.Builder list = CheckList.newBuilder();
    Stream.of(checks).forEach(list::addChecks);
    return GroupSpec.newBuilder().setChecks(list).build();
  }

  private void awaitStored(String... texts) {
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(dataFiles()).contains(texts));
  }

  private static void awaitLogged(Member member, String... texts) {
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(text(member.log())).contains(texts));
  }

  /** Returns the content of all data files, without the zeros that they are preallocated with. */
  private String dataFiles() throws IOException {
    StringBuilder all = new StringBuilder();
    try (Stream<Path> files = Files.walk(cluster.dataDirectory(0))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        all.append(text(file).replace("\0", ""));
      }
    }
    return all.toString();
  }

  /** Returns the content of a backup, which is compressed after its first line. */
  private static String backup(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      in.skipNBytes(text(file).indexOf('\n') + 1);
      return new String(new GZIPInputStream(in).readAllBytes(), ISO_8859_1);
    }
  }

  private String metrics() throws IOException {
    URI uri = URI.create("http://" + cluster.httpAddress(0) + "/metrics");
    try (InputStream body = uri.toURL().openStream()) {
      return new String(body.readAllBytes(), ISO_8859_1);
    }
  }

  private String responses() {
    StringBuilder all = new StringBuilder(testbed.operator().status().toString());
    for (String group : List.of("crashes", "throws", "page", "script")) {
      all.append(testbed.operator().history().list(group));
      all.append(testbed.operator().jobs().list(group));
    }
    return all.toString();
  }

  private static String text(Path file) throws IOException {
    return Files.readString(file, ISO_8859_1);
  }
}
