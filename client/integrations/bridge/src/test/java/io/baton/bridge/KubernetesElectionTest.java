package io.baton.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.bridge.OldElection.Candidacy;
import io.baton.bridge.RenewedCandidacy.LeaderRecord;
import io.baton.testing.Area;
import io.baton.testing.KubernetesApiServer;
import io.baton.testing.KubernetesRole;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the election against a real API server with RBAC, and beside a real client-go elector. */
@Tag(Tier.SOAK)
@Tag(Area.KUBERNETES)
@Requires(Need.KUBERNETES)
@Timeout(600)
final class KubernetesElectionTest {
  /** The default lease duration of kube-scheduler. */
  private static final Duration TERM = Duration.ofSeconds(15);

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static KubernetesApiServer server;
  private static KubernetesClient admin;

  private final String namespace = "test-" + UUID.randomUUID();
  private final List<KubernetesClient> clients = new ArrayList<>();
  private KubernetesRole role;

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
  void createNamespace() throws IOException {
    create("apiVersion: v1\nkind: Namespace\nmetadata: {name: " + namespace + "}");
    role =
        KubernetesRole.documentedIn(
            Path.of("../../../docs/guides/migration.md"), "Migrating from a Kubernetes Lease");
  }

  @Test
  void theDocumentedRoleSuffices() throws Exception {
    assertHandsOver(clientWith(role));
  }

  @Test
  void theRoleOfAFabric8ElectorSuffices() throws Exception {
    assertHandsOver(clientWith(role.replacing("update", "patch")));
  }

  private void assertHandsOver(KubernetesClient client) {
    LeaderRecord first = record(client, "first");
    LeaderRecord second = record(client, "second");
    assertThat(first.tryAcquire()).isTrue();
    assertThat(first.tryAcquire()).isTrue();
    Lease held = lease();
    assertThat(second.tryAcquire()).isFalse();
    second.release();
    assertThat(lease()).isEqualTo(held);
    first.release();
    assertThat(second.tryAcquire()).isTrue();
    assertThat(first.tryAcquire()).isFalse();
    assertThat(lease().getSpec().getLeaseTransitions()).isEqualTo(1);
  }

  @Test
  void needsEveryDocumentedVerbAndNamesThePermissions() throws Exception {
    for (String verb : role.verbs()) {
      admin.leases().inNamespace(namespace).delete();
      KubernetesClient client = clientWith(role.without(verb));
      assertThatThrownBy(() -> assertHandsOver(client), "without %s", verb)
          .hasMessageContainingAll(namespace + "/reports", "the Role must allow", "is forbidden");
    }
  }

  @Test
  void reportsAMissingWritePermissionWhileAnOldInstanceStillLeads() throws Exception {
    assertThat(record(admin, "old").tryAcquire()).isTrue();
    LeaderRecord bridged = record(clientWith(role.without("update")), "bridged");
    assertThatThrownBy(bridged::tryAcquire).hasMessageContaining("update or patch");
  }

  @Test
  void acquiresALeaseFromAManifestAndKeepsItsLabels() throws Exception {
    create(
        "apiVersion: coordination.k8s.io/v1\nkind: Lease\nmetadata: {name: reports, labels: {a: b}}");
    assertThat(record(clientWith(role.without("create")), "bridged").tryAcquire()).isTrue();
    assertThat(lease().getMetadata().getLabels()).containsEntry("a", "b");
  }

  @Test
  void ofTwoCandidatesThatReadAFreeLeaseOnlyOneWinsWithEitherVerb() throws Exception {
    for (KubernetesRole granted : List.of(role, role.replacing("update", "patch"))) {
      LeaderRecord rival = record(admin, "rival");
      assertThat(rival.tryAcquire()).isTrue();
      rival.release();
      Interceptor rivalWritesFirst =
          new Interceptor() {
            @Override
            public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
              if (!request.method().equals("GET")) {
                assertThat(rival.tryAcquire()).isTrue();
              }
            }
          };
      try (KubernetesClient slow =
          new KubernetesClientBuilder()
              .withConfig(Config.fromKubeconfig(granted.grant(server, namespace)))
              .withHttpClientBuilderConsumer(
                  http -> http.addOrReplaceInterceptor("rival", rivalWritesFirst))
              .build()) {
        assertThatThrownBy(record(slow, "slow")::tryAcquire)
            .hasMessageContaining("has been modified");
      }
      assertThat(holder()).isEqualTo("rival");
    }
  }

  @Test
  void takesTurnsWithAClientGoElector() throws Exception {
    OldElection election =
        new KubernetesElection(clientWith(role), namespace, "reports", "bridged", TERM);
    Process crashing = startScheduler();
    await().atMost(TIMEOUT).until(() -> !holder().isEmpty());
    Candidacy candidacy = election.enter();
    Process stopping;
    try {
      assertHolderOutlastsTerm(candidacy, false);
      crashing.destroyForcibly().waitFor();
      await().atMost(TIMEOUT).until(candidacy::leads);
      stopping = startScheduler();
      await().atMost(TIMEOUT).until(() -> startedElectors() == 2);
      assertHolderOutlastsTerm(candidacy, true);
    } finally {
      candidacy.withdraw();
    }
    await().atMost(TIMEOUT).until(() -> !List.of("", "bridged").contains(holder()));

    Candidacy next = election.enter();
    try {
      stopping.destroy();
      await().atMost(TIMEOUT).until(next::leads);
      assertThat(lease().getSpec().getLeaseTransitions()).isEqualTo(3);
    } finally {
      next.withdraw();
    }
  }

  /** Waits until the holder has renewed for so long that a rival would have seen an expiry. */
  private void assertHolderOutlastsTerm(Candidacy candidacy, boolean leads) {
    LeaseSpec start = lease().getSpec();
    ZonedDateTime end = start.getRenewTime().plus(TERM.multipliedBy(3).dividedBy(2));
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(500))
        .until(() -> {
          LeaseSpec now = lease().getSpec();
          assertThat(now.getHolderIdentity()).isEqualTo(start.getHolderIdentity());
          assertThat(candidacy.leads()).isEqualTo(leads);
          return now.getRenewTime().isAfter(end);
        });
  }

  private Process startScheduler() throws IOException {
    return server.launch(
        "kube-scheduler",
        "--kubeconfig=" + server.kubeconfig(),
        "--secure-port=0",
        "--leader-elect-resource-namespace=" + namespace,
        "--leader-elect-resource-name=reports");
  }

  private static long startedElectors() throws IOException {
    String log = Files.readString(server.kubeconfig().resolveSibling("kube-scheduler.log"));
    return Pattern.compile("(?i)attempting to acquire leader lease").matcher(log).results().count();
  }

  /** Returns a record whose term never ends during a test. */
  private LeaderRecord record(KubernetesClient client, String id) {
    return new KubernetesLeaseRecord(client, namespace, "reports", id, Duration.ofHours(1));
  }

  private Lease lease() {
    return admin.leases().inNamespace(namespace).withName("reports").get();
  }

  private String holder() {
    return Optional.ofNullable(lease())
        .map(lease -> lease.getSpec().getHolderIdentity())
        .orElse("");
  }
}
