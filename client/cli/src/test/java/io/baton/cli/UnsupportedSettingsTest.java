package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.files.internal.MetadataKeys;
import io.baton.proto.v1.Mode;
import io.baton.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A group's setting that would have no effect on a member is refused, or is a warning. */
@Timeout(120)
@Tag(Tier.SLOW)
final class UnsupportedSettingsTest {
  private static final String COMMAND_CHECK = "checks: {fails: {command: ['false']}}";

  private final LiveCluster cluster = new LiveCluster();
  private Path file;

  UnsupportedSettingsTest() throws IOException {}

  @BeforeEach
  void createGroup(@TempDir Path directory) {
    file = directory.resolve("web.yaml");
    cluster.createGroup("web", Mode.MODE_ACTIVE_PASSIVE);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "command-checks|" + COMMAND_CHECK + "|--spec-commands",
        "max-lag|max-lag: 9|--recipe"
      })
  void theSettingOrANewMemberIsRefusedWhicheverComesSecond(
      String unsupported, String setting, String remedy) throws IOException {
    UnaryOperator<AgentBuilder> declares =
        agent -> agent.metadata(MetadataKeys.UNSUPPORTED, unsupported);
    try (Agent _ = cluster.join("web", "known", declares)) {
      CommandRun refused = apply(setting);
      assertThat(refused.err()).contains("member known", remedy);
      assertThat(refused.code()).isEqualTo(5);
    }
    LiveCluster.eventually(() -> apply(setting).code() == 0);

    Agent added = cluster.start("web", "added", declares);
    LiveCluster.eventually(() -> added.problems().toString().contains(remedy));
    assertThat(cluster.holders()).isEmpty();

    cluster.start("web", "known", declares);
    LiveCluster.eventually(() -> cluster.holders().contains("known"));
    assertThat(apply(setting + "\nttl: 20s").code()).as("another change").isZero();
  }

  @Test
  void aMemberThatDoesNotRunACheckIsNotOk() throws IOException {
    Agent first = cluster.join("web", "a", agent -> agent);
    cluster.join("web", "b", agent -> agent);
    assertThat(cluster.baton("status web --check").code()).isZero();

    assertThat(apply(COMMAND_CHECK).code()).isZero();

    LiveCluster.eventually(() -> cluster.baton("status web --check").code() != 0);
    assertThat(cluster.baton("status web").out())
        .containsIgnoringWhitespaces("not running one of the group's health checks");
    assertThat(first.group().lease()).as("the service keeps running").isPresent();
  }

  @Test
  void theOptionsOfAnHttpCheckSurviveAnExportAndReachTheMembers() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          boolean known = "shop".equals(exchange.getRequestHeaders().getFirst("Host"));
          exchange.sendResponseHeaders(known ? 429 : 400, -1);
          exchange.close();
        });
    server.start();
    try {
      String check =
          "checks: {w: {http: 'http://127.0.0.1:%d/', status: %s, headers: {Host: shop}}}";
      int port = server.getAddress().getPort();
      assertThat(apply(check.formatted(port, "4xx")).err()).contains("checks.w.status: must be");
      assertThat(apply(check.formatted(port, "429")).code()).isZero();

      Files.writeString(file, cluster.baton("group describe web -o yaml").out());
      assertThat(Files.readString(file)).contains("headers: {");
      assertThat(cluster.baton("group diff -f " + file).code()).isZero();
      cluster.start("web", "b", agent -> agent);
      LiveCluster.eventually(() -> cluster.holders().contains("b"));
    } finally {
      server.stop(0);
    }
  }

  private CommandRun apply(String settings) throws IOException {
    Files.writeString(
        file, "group: web\n" + (settings.contains("ttl:") ? "" : "ttl: 30s\n") + settings + "\n");
    return cluster.baton("apply -f " + file);
  }
}
