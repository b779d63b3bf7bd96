package io.baton.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.tls.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProfileSearchTest {
  private final Map<String, String> environment = new HashMap<>();

  /** Reserves a port at which nothing listens. */
  private final Socket reserved = new Socket();

  @TempDir private Path root;
  private int fallbackPort;
  private List<String> groups = List.of();

  @BeforeEach
  void setUp() throws IOException {
    reserved.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    fallbackPort = reserved.getLocalPort();
    environment.put("HOME", root.toString());
  }

  @AfterEach
  void close() throws IOException {
    reserved.close();
  }

  @Test
  void aCoordinatorsMachineUsesItsCertificateAndItsOwnNameFirst() throws IOException {
    assertThat(find()).isEmpty();
    installCoordinator();

    assertThat(find().orElseThrow().credentials()).endsWith("etc/tls");
    assertThat(find().orElseThrow().endpoints()).hasToString("[n2:7100, n1:7100]");
    environment.put("BATON_CREDENTIALS", root + "/etc/tls/");
    assertThat(find().orElseThrow().endpoints()).hasToString("[n2:7100, n1:7100]");
  }

  @Test
  void theDefaultProfileComesFirstAndIsNotSkippedIfBroken() throws IOException {
    installCoordinator();
    write(".config/baton/default/endpoints", "");
    assertThatThrownBy(this::find).hasMessageContaining("names no cluster");

    write(".config/baton/default/endpoints", "other:7100\n");
    assertThat(find().orElseThrow().endpoints()).hasToString("[other:7100]");
    assertThat(find().orElseThrow().credentials()).isEmpty();
  }

  @Test
  void explicitValuesWinAndCredentialsGoOnlyToTheirOwnCluster() throws IOException {
    installService("web");

    assertThat(find("web:7100")).isPresent();
    assertThat(find("web:7100", "stranger:7100")).isEmpty();
    environment.put("BATON_CREDENTIALS", "");
    assertThat(find()).isEmpty();
    assertThat(find("web:7100")).isEmpty();
  }

  @Test
  void amongSeveralServicesOnlyTheNamedOneIsChosen() throws IOException {
    installService("web");
    assertThat(find().orElseThrow().notice()).endsWith("credentials/web");

    installService("db");
    assertThatThrownBy(this::find).hasMessageContaining("several services");
    groups = List.of("web");
    assertThat(find().orElseThrow().endpoints()).hasToString("[web:7100]");
  }

  @Test
  void aDevelopmentServerBesideAnotherClusterNeedsAChoice() throws IOException {
    installService("web");
    try (ServerSocket local = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      fallbackPort = local.getLocalPort();
      assertThatThrownBy(this::find).hasMessageContaining("choose one with -e web:7100");

      write("etc/credentials/web/endpoints", "localhost:" + fallbackPort);
      assertThat(find()).isPresent();
    }
  }

  private Optional<ClusterProfile> find(String... given) {
    HostPort fallback = new HostPort("127.0.0.1", fallbackPort);
    return new ProfileSearch(environment, root.resolve("etc"), fallback, groups)
        .find(Stream.of(given).map(HostPort::parse).toList());
  }

  private void installCoordinator() throws IOException {
    write("etc/tls/tls.key", "key");
    write(
        "etc/baton.yaml",
        """
        cluster: prod
        node: {id: n2}
        coordinators:
          - {id: n1, api: "n1:7100", http: "n1:7101", raft: "n1:7102"}
          - {id: n2, api: {bind: "0.0.0.0:7100", advertise: "n2:7100"}, http: "n2:7101", raft: "n2:7102"}
        """);
  }

  private void installService(String group) throws IOException {
    write("etc/credentials/" + group + "/token", "secret");
    write("etc/credentials/" + group + "/endpoints", group + ":7100");
  }

  private void write(String path, String content) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    Files.writeString(root.resolve(path), content);
  }
}
