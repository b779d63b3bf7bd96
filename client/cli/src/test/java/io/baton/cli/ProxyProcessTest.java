package io.baton.cli;

import static io.baton.cli.LiveCluster.eventually;
import static io.baton.cli.NamedService.nameAt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.proto.v1.Mode;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code baton proxy} in its own JVM, with a private hosts file and 512 file descriptors. */
@Tag(Tier.SOAK)
@Tag(Area.NETWORK)
@EnabledOnOs(OS.LINUX)
@Timeout(180)
final class ProxyProcessTest {
  @TempDir Path directory;
  private final List<Process> proxies = new ArrayList<>();
  private LiveCluster cluster;
  private int port;
  private String endpoint;

  @BeforeEach
  void open() throws IOException {
    cluster = new LiveCluster();
    cluster.createGroup("g", Mode.MODE_ACTIVE_PASSIVE);
    port = FreePorts.one();
    endpoint = cluster.endpoint();
    setHosts("");
  }

  @AfterEach
  void close() throws InterruptedException {
    for (Process proxy : proxies) {
      proxy.destroyForcibly().waitFor();
    }
    cluster.close();
  }

  @Test
  void followsANameToItsNewAddress() throws IOException {
    try (NamedService before = new NamedService('a', "127.0.0.2", 0);
        NamedService after = new NamedService('b', "127.0.0.3", before.port())) {
      setHosts("127.0.0.2 service.test");
      start("g", "service.test:" + after.port(), port, "");
      eventually(() -> nameAt(port) == 'a');

      setHosts("127.0.0.3 service.test");

      // The JVM's default is to cache an address for 30 s.
      await().atMost(Duration.ofSeconds(20)).until(() -> nameAt(port) == 'b');
    }
  }

  /** The proxy waits five seconds for its first view, in which several lookups fail. */
  @Test
  void findsACoordinatorWhoseNameResolvesOnlyLater() throws IOException {
    try (NamedService service = new NamedService('a', "127.0.0.1", 0)) {
      endpoint = endpoint.replaceFirst(".*:", "baton.test:");
      start("g", "127.0.0.1:" + service.port(), port, "");
      eventually(() -> nameAt(port) == '-' && log("g").contains("Unable to resolve"));

      setHosts("127.0.0.1 baton.test");

      eventually(() -> nameAt(port) == 'a');
    }
  }

  @Test
  void triesEveryAddressOfAName() throws IOException {
    try (NamedService service = new NamedService('a', "127.0.0.3", 0)) {
      setHosts("127.0.0.2 service.test\n127.0.0.3 service.test");
      start("g", "service.test:" + service.port(), port, "");
      eventually(() -> nameAt(port) == 'a');
    }
  }

  @Test
  void logsAnUnreachableActiveMemberAndItsRecovery() throws IOException {
    int servicePort = FreePorts.one();
    start("g", "service.test:" + servicePort, port, "");
    eventually(() -> nameAt(port) == '-' && log("g").contains("cannot resolve"));
    setHosts("127.0.0.1 service.test");
    eventually(() -> nameAt(port) == '-' && log("g").contains("refused"));
    try (NamedService service = new NamedService('a', "127.0.0.1", servicePort)) {
      eventually(() -> nameAt(port) == 'a' && log("g").contains("the problem is resolved"));
      assertThat(log("g")).contains("service.test:" + service.port());
    }
  }

  @Test
  void doesNotConnectToItself() throws IOException {
    start("g", "127.0.0.1:" + port, port, "");
    assertThat(nameAt(port)).isEqualTo('-');
    assertThat(log("g")).doesNotContain("Too many open files");
    eventually(() -> log("g").contains("the proxy's own address"));
  }

  @Test
  void aLoopThroughAnotherProxyEndsAtTheConnectionLimit() throws IOException {
    int otherPort = FreePorts.one();
    cluster.createGroup("h", Mode.MODE_ACTIVE_PASSIVE);
    start("g", "127.0.0.1:" + otherPort, port, "");
    start("h", "127.0.0.1:" + port, otherPort, "");
    assertThat(nameAt(port)).isEqualTo('-');
    eventually(() -> (log("g") + log("h")).contains("leads back to this proxy"));
    assertThat(log("g") + log("h")).doesNotContain("Too many open files");
  }

  @Test
  void servesProbesAndMetrics() throws IOException {
    int http = FreePorts.one();
    try (NamedService service = new NamedService('a', "127.0.0.1", 0)) {
      start(
          "g", "127.0.0.1:" + service.port(), port, "--max-connections 1 --http 127.0.0.1:" + http);
      await()
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptions()
          .until(() -> get(http, "/ready").contains("ok"));
      try (Socket open = new Socket(InetAddress.getLoopbackAddress(), port)) {
        assertThat(nameAt(open)).isEqualTo('a');
        assertThat(nameAt(port)).isEqualTo('-');
        assertThat(get(http, "/live")).contains("ok");
        assertThat(get(http, "/metrics"))
            .contains(
                "baton_proxy_backends 1",
                "baton_proxy_open_connections 1",
                "baton_proxy_held_connections 0",
                "baton_proxy_connections_total{result=\"routed\"} 1",
                "baton_proxy_connections_total{result=\"rejected\"} 1",
                "baton_proxy_bytes_forwarded_total{to=\"client\"} 1");
      }
      eventually(() -> nameAt(port) == 'a');
    }
  }

  private static String get(int port, String path) throws IOException {
    try (InputStream page = URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
      return new String(page.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private void setHosts(String lines) throws IOException {
    Files.writeString(directory.resolve("hosts"), lines + "\n");
  }

  private String log(String group) throws IOException {
    return Files.readString(directory.resolve(group));
  }

  /** Starts a member that advertises the given address, and a proxy for its group. */
  private void start(String group, String address, int listenPort, String options)
      throws IOException {
    cluster.join(group, "a", agent -> agent.address(address));
    String script =
        "ulimit -n 512; exec \"$@\" proxy %s --listen 127.0.0.1:%d --hold-timeout 2s -e %s %s"
            .formatted(group, listenPort, endpoint, options);
    proxies.add(
        new ProcessBuilder(
                "sh",
                "-c",
                script,
                "sh",
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-XX:ActiveProcessorCount=2",
                "-Djdk.net.hosts.file=" + directory.resolve("hosts"),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve(group).toFile())
            .start());
    eventually(() -> log(group).contains("proxying"));
  }
}
