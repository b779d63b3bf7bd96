package io.baton.kubernetes;

import static org.awaitility.Awaitility.await;

import io.baton.testing.Area;
import io.baton.testing.KubernetesApiServer;
import io.baton.testing.KubernetesRole;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a namespace in a real API server, and a client with the guide's Role. */
@Tag(Tier.SOAK)
@Tag(Area.KUBERNETES)
@Requires(Need.KUBERNETES)
abstract class NamespaceFixture {
  static final Path GUIDE = Path.of("../../docs/guides/routing.md");

  static KubernetesApiServer server;
  static KubernetesClient admin;

  final String namespace = "test-" + UUID.randomUUID();
  private final List<KubernetesClient> clients = new ArrayList<>();
  KubernetesClient client;

  /** Returns the heading below which the guide lists the Role's rules. */
  abstract String guideSection();

  @BeforeAll
  static void startServer(@TempDir Path directory) throws Exception {
    server = KubernetesApiServer.start(directory);
    admin = connect(Files.readString(server.kubeconfig()));
  }

  @AfterAll
  static void stopServer() {
    if (server != null) {
      server.close();
      admin.close();
    }
  }

  private static KubernetesClient connect(String kubeconfig) {
    return new KubernetesClientBuilder().withConfig(Config.fromKubeconfig(kubeconfig)).build();
  }

  @AfterEach
  void closeClients() {
    clients.forEach(KubernetesClient::close);
  }

  KubernetesClient clientWith(KubernetesRole granted) throws Exception {
    KubernetesClient created = connect(granted.grant(server, namespace));
    clients.add(created);
    return created;
  }

  void create(String manifest) {
    admin.resource(manifest).inNamespace(namespace).create();
  }

  @BeforeEach
  void createNamespace() throws Exception {
    create("apiVersion: v1\nkind: Namespace\nmetadata: {name: " + namespace + "}");
    create("apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: default}");
    client = clientWith(role());
  }

  KubernetesRole role() throws IOException {
    return KubernetesRole.documentedIn(GUIDE, guideSection());
  }

  void createService() {
    create(
        """
        apiVersion: v1
        kind: Service
        metadata: {name: jobs}
        spec: {ports: [{name: http, port: 80}]}
        """);
  }

  List<EndpointSlice> slices() {
    return admin.discovery().v1().endpointSlices().inNamespace(namespace).list().getItems();
  }

  List<String> addresses() {
    return slices().stream()
        .flatMap(slice -> SliceContents.endpointsOf(slice).stream())
        .flatMap(endpoint -> endpoint.getAddresses().stream())
        .toList();
  }

  static void eventually(ThrowingRunnable assertion) {
    await()
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(assertion);
  }
}
