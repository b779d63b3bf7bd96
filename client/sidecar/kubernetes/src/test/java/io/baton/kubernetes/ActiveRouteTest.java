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
  private static final String SPACE = "prod";

  /** Injected by the mock server extension. */
  @SuppressWarnings("NullAway.Init")
  KubernetesClient client;

  private static Optional<ActiveMember> active(long epoch, String member, String address) {
    return Optional.of(new ActiveMember(0, epoch, member, address, Map.of(), true));
  }

  private void service(Map<String, String> selector) {
    var unused =
        client
            .resource(
                new ServiceBuilder()
                    .withNewMetadata()
                    .withNamespace(SPACE)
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
    return client.discovery().v1().endpointSlices().inNamespace(SPACE).list().getItems();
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
  void aServiceLeadsToTheActiveAndNowhereWhileThereIsNone() {
    service(Map.of());
    ActiveRoute pointer = new EndpointSliceRoute(client, SPACE, "jobs");

    pointer.leadTo(active(7, "a", "10.1.0.7:8080"), 10);
    assertThat(addresses()).containsExactly("10.1.0.7");
    assertThat(slice().getPorts().get(0).getPort()).isEqualTo(8080);
    assertThat(slice().getPorts().get(0).getName()).isEqualTo("http");
    assertThat(slice().getMetadata().getLabels())
        .containsEntry("kubernetes.io/service-name", "jobs");

    pointer.leadTo(Optional.empty(), 11);
    assertThat(addresses()).isEmpty();

    pointer.leadTo(active(9, "b", "[fd00::9]:8080"), 12);
    assertThat(addresses()).containsExactly("fd00::9");
    assertThat(slices()).extracting(EndpointSlice::getAddressType).containsOnly("IPv4", "IPv6");
  }

  @Test
  void anAbortedHandoverRestoresTheHolderUnderTheSameEpoch() {
    service(Map.of());
    var unused =
        client
            .resource(
                new PodBuilder()
                    .withNewMetadata()
                    .withNamespace(SPACE)
                    .withName("a")
                    .addToLabels("app", "jobs")
                    .endMetadata()
                    .build())
            .create();
    List<ActiveRoute> pointers =
        List.of(
            new EndpointSliceRoute(client, SPACE, "jobs"),
            new PodLabelRoute(client, SPACE, "baton.io/role", "active"));
    pointers.forEach(pointer -> pointer.leadTo(active(7, "a", "10.1.0.7:8080"), 10));

    pointers.forEach(pointer -> pointer.leadTo(Optional.empty(), 11));
    assertThat(addresses()).isEmpty();
    assertThat(labelled()).isEmpty();

    pointers.forEach(pointer -> pointer.leadTo(active(7, "a", "10.1.0.7:8080"), 12));
    assertThat(addresses()).containsExactly("10.1.0.7");
    assertThat(labelled()).containsExactly("a");
  }

  @Test
  void whatANewerPictureHasWrittenStays() {
    service(Map.of());
    new EndpointSliceRoute(client, SPACE, "jobs").leadTo(active(9, "b", "10.1.0.9:8080"), 12);
    new EndpointSliceRoute(client, SPACE, "jobs").leadTo(active(7, "a", "10.1.0.7:8080"), 11);
    new EndpointSliceRoute(client, SPACE, "jobs").leadTo(Optional.empty(), 11);
    assertThat(addresses()).containsExactly("10.1.0.9");
  }

  @Test
  void severalWritersEndWithTheNewestPicture() throws Exception {
    service(Map.of());
    ExecutorService threads = Executors.newFixedThreadPool(4);
    try {
      List<Callable<Boolean>> writers =
          IntStream.rangeClosed(1, 24)
              .<Callable<Boolean>>mapToObj(
                  epoch ->
                      () -> {
                        new EndpointSliceRoute(client, SPACE, "jobs")
                            .leadTo(active(epoch, "m" + epoch, "10.1.0." + epoch + ":8080"), epoch);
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
  void aServiceThatKubernetesLeadsItselfIsRefusedAndSoIsANameForAnAddress() {
    service(Map.of("app", "jobs"));
    ActiveRoute pointer = new EndpointSliceRoute(client, SPACE, "jobs");
    assertThatThrownBy(() -> pointer.leadTo(active(7, "a", "10.1.0.7:8080"), 10))
        .hasMessageContaining("selector");
    assertThatThrownBy(() -> pointer.leadTo(active(7, "a", "jobs-0:8080"), 10))
        .hasMessageContaining("jobs-0:8080");
  }

  @Test
  void theLabelIsOnTheActivesPodOnly() {
    for (String name : List.of("jobs-a", "jobs-b")) {
      var unused =
          client
              .resource(
                  new PodBuilder()
                      .withNewMetadata()
                      .withNamespace(SPACE)
                      .withName(name)
                      .addToLabels("app", "jobs")
                      .endMetadata()
                      .build())
              .create();
    }
    ActiveRoute pointer = new PodLabelRoute(client, SPACE, "baton.io/role", "active");

    pointer.leadTo(active(7, "jobs-a", ""), 10);
    assertThat(labelled()).containsExactly("jobs-a");
    pointer.leadTo(active(9, "jobs-b", ""), 12);
    assertThat(labelled()).containsExactly("jobs-b");
    pointer.leadTo(active(7, "jobs-a", ""), 10);
    assertThat(labelled()).containsExactly("jobs-b");
    pointer.leadTo(Optional.empty(), 13);
    assertThat(labelled()).isEmpty();
    assertThat(client.pods().inNamespace(SPACE).withLabel("app", "jobs").list().getItems())
        .hasSize(2);
  }

  private List<String> labelled() {
    return client
        .pods()
        .inNamespace(SPACE)
        .withLabel("baton.io/role", "active")
        .list()
        .getItems()
        .stream()
        .map(Pod::getMetadata)
        .map(meta -> meta.getName())
        .toList();
  }
}
