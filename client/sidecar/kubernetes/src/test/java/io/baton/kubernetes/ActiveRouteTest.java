package io.baton.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.ActiveMember;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the routes against a mock server that stores objects as the Kubernetes API does. */
@EnableKubernetesMockClient(crud = true)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
final class ActiveRouteTest {
  private static final String NAMESPACE = "prod";

  /** Injected by the mock server extension. */
  @SuppressWarnings("NullAway.Init")
  KubernetesClient client;

  private static Optional<ActiveMember> active(long epoch, String member, String address) {
    return Optional.of(new ActiveMember(0, epoch, member, address, Map.of(), true));
  }

  private void createService(Map<String, String> selector) {
    var unused =
        client
            .resource(
                new ServiceBuilder()
                    .withNewMetadata()
                    .withNamespace(NAMESPACE)
                    .withName("jobs")
                    .endMetadata()
                    .withNewSpec()
                    .withSelector(selector)
                    .addNewPort()
                    .withName("http")
                    .withPort(80)
                    .endPort()
                    .endSpec()
                    .build())
            .create();
  }

  private List<EndpointSlice> slices() {
    return client.discovery().v1().endpointSlices().inNamespace(NAMESPACE).list().getItems();
  }

  private EndpointSlice slice() {
    return slices().get(0);
  }

  private List<String> addresses() {
    return slices().stream()
        .flatMap(slice -> slice.getEndpoints().stream())
        .flatMap(endpoint -> endpoint.getAddresses().stream())
        .toList();
  }

  @Test
  void aServiceRoutesToTheActiveMemberAndHasNoEndpointsWithoutOne() {
    createService(Map.of());
    ActiveRoute route = new EndpointSliceRoute(client, NAMESPACE, "jobs");

    route.routeTo(active(7, "a", "10.1.0.7:8080"), 10);
    assertThat(addresses()).containsExactly("10.1.0.7");
    assertThat(slice().getPorts().get(0).getPort()).isEqualTo(8080);
    assertThat(slice().getPorts().get(0).getName()).isEqualTo("http");
    assertThat(slice().getMetadata().getLabels())
        .containsEntry("kubernetes.io/service-name", "jobs");

    route.routeTo(Optional.empty(), 11);
    assertThat(addresses()).isEmpty();

    route.routeTo(active(9, "b", "[fd00::9]:8080"), 12);
    assertThat(addresses()).containsExactly("fd00::9");
    assertThat(slices()).extracting(EndpointSlice::getAddressType).containsOnly("IPv4", "IPv6");
  }

  @Test
  void anAbortedHandoverRestoresTheHolderUnderTheSameEpoch() {
    createService(Map.of());
    var unused =
        client
            .resource(
                new PodBuilder()
                    .withNewMetadata()
                    .withNamespace(NAMESPACE)
                    .withName("a")
                    .addToLabels("app", "jobs")
                    .endMetadata()
                    .build())
            .create();
    List<ActiveRoute> routes =
        List.of(
            new EndpointSliceRoute(client, NAMESPACE, "jobs"),
            new PodLabelRoute(client, NAMESPACE, "baton.io/role", "active"));
    routes.forEach(route -> route.routeTo(active(7, "a", "10.1.0.7:8080"), 10));

    routes.forEach(route -> route.routeTo(Optional.empty(), 11));
    assertThat(addresses()).isEmpty();
    assertThat(labelledPods()).isEmpty();

    routes.forEach(route -> route.routeTo(active(7, "a", "10.1.0.7:8080"), 12));
    assertThat(addresses()).containsExactly("10.1.0.7");
    assertThat(labelledPods()).containsExactly("a");
  }

  @Test
  void anOlderRevisionDoesNotOverwriteANewerOne() {
    createService(Map.of());
    new EndpointSliceRoute(client, NAMESPACE, "jobs").routeTo(active(9, "b", "10.1.0.9:8080"), 12);
    new EndpointSliceRoute(client, NAMESPACE, "jobs").routeTo(active(7, "a", "10.1.0.7:8080"), 11);
    new EndpointSliceRoute(client, NAMESPACE, "jobs").routeTo(Optional.empty(), 11);
    assertThat(addresses()).containsExactly("10.1.0.9");
  }

  @Test
  void concurrentWritersConvergeOnTheNewestRevision() throws Exception {
    createService(Map.of());
    ExecutorService threads = Executors.newFixedThreadPool(4);
    try {
      List<Callable<Boolean>> writers =
          IntStream.rangeClosed(1, 24)
              .<Callable<Boolean>>mapToObj(
                  epoch ->
                      () -> {
                        new EndpointSliceRoute(client, NAMESPACE, "jobs")
                            .routeTo(
                                active(epoch, "m" + epoch, "10.1.0." + epoch + ":8080"), epoch);
                        return true;
                      })
              .toList();
      for (Future<Boolean> written : threads.invokeAll(writers)) {
        assertThat(written.get()).isTrue();
      }
    } finally {
      threads.shutdownNow();
    }
    assertThat(addresses()).containsExactly("10.1.0.24");
  }

  @Test
  void rejectsAServiceWithASelectorAndAnAddressWithAHostName() {
    createService(Map.of("app", "jobs"));
    ActiveRoute route = new EndpointSliceRoute(client, NAMESPACE, "jobs");
    assertThatThrownBy(() -> route.routeTo(active(7, "a", "10.1.0.7:8080"), 10))
        .hasMessageContaining("selector");
    assertThatThrownBy(() -> route.routeTo(active(7, "a", "jobs-0:8080"), 10))
        .hasMessageContaining("jobs-0:8080");
  }

  @Test
  void labelsOnlyThePodOfTheActiveMember() {
    for (String name : List.of("jobs-a", "jobs-b")) {
      var unused =
          client
              .resource(
                  new PodBuilder()
                      .withNewMetadata()
                      .withNamespace(NAMESPACE)
                      .withName(name)
                      .addToLabels("app", "jobs")
                      .endMetadata()
                      .build())
              .create();
    }
    ActiveRoute route = new PodLabelRoute(client, NAMESPACE, "baton.io/role", "active");

    route.routeTo(active(7, "jobs-a", ""), 10);
    assertThat(labelledPods()).containsExactly("jobs-a");
    route.routeTo(active(9, "jobs-b", ""), 12);
    assertThat(labelledPods()).containsExactly("jobs-b");
    route.routeTo(active(7, "jobs-a", ""), 10);
    assertThat(labelledPods()).containsExactly("jobs-b");
    route.routeTo(Optional.empty(), 13);
    assertThat(labelledPods()).isEmpty();
    assertThat(client.pods().inNamespace(NAMESPACE).withLabel("app", "jobs").list().getItems())
        .hasSize(2);
  }

  private List<String> labelledPods() {
    return client
        .pods()
        .inNamespace(NAMESPACE)
        .withLabel("baton.io/role", "active")
        .list()
        .getItems()
        .stream()
        .map(Pod::getMetadata)
        .map(meta -> meta.getName())
        .toList();
  }
}
