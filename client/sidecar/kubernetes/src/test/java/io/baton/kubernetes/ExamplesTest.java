package io.baton.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Verifies that the shipped manifests are consistent, and use only fields that the Kubernetes API
 * defines.
 */
@EnableKubernetesMockClient(crud = true)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ExamplesTest {
  private static final Path EXAMPLES = Path.of("../../../deploy/src/main/dist/examples");

  /** Injected by the mock server extension. */
  @SuppressWarnings("NullAway.Init")
  KubernetesClient client;

  private List<HasMetadata> load(String file) throws IOException {
    try (InputStream text = Files.newInputStream(EXAMPLES.resolve(file))) {
      return client.load(text).items();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kubernetes-cold.yaml",
        "kubernetes-embedded.yaml",
        "kubernetes-warm.yaml",
        "kubernetes-address.yaml",
        "kubernetes-coordinators.yaml"
      })
  void hasOnlyKnownFields(String file) throws Exception {
    List<HasMetadata> objects = load(file);
    assertThat(objects).isNotEmpty();
    for (HasMetadata object : objects) {
      assertNoUnknownFields(object, file + ": " + object.getKind());
      assertThat(client.resource(object).inNamespace("prod").create()).isNotNull();
    }
  }

  /** Checks the references between objects, which the schema does not validate. */
  @Test
  void theCoordinatorManifestHasConsistentReferences() throws IOException {
    List<HasMetadata> objects = load("kubernetes-coordinators.yaml");
    StatefulSetSpec set = only(StatefulSet.class, objects).getSpec();
    Service service = only(Service.class, objects);
    PodSpec pod = set.getTemplate().getSpec();
    Container container = pod.getContainers().get(0);

    assertThat(set.getServiceName()).isEqualTo(service.getMetadata().getName());
    assertThat(
            List.of(
                set.getSelector().getMatchLabels(),
                service.getSpec().getSelector(),
                only(PodDisruptionBudget.class, objects).getSpec().getSelector().getMatchLabels()))
        .containsOnly(Map.of("app", "baton"));
    assertThat(set.getTemplate().getMetadata().getLabels()).containsEntry("app", "baton");
    assertThat(container.getPorts().stream().map(ContainerPort::getName))
        .containsAll(
            Stream.concat(
                    service.getSpec().getPorts().stream().map(ServicePort::getTargetPort),
                    Stream.of(
                            container.getStartupProbe(),
                            container.getReadinessProbe(),
                            container.getLivenessProbe())
                        .map(probe -> probe.getHttpGet().getPort()))
                .map(IntOrString::getStrVal)
                .toList());
    assertThat(container.getVolumeMounts().stream().map(VolumeMount::getName))
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(
                    pod.getVolumes().stream().map(Volume::getName),
                    set.getVolumeClaimTemplates().stream()
                        .map(claim -> claim.getMetadata().getName()))
                .toList());
  }

  private static <T> T only(Class<T> kind, List<HasMetadata> objects) {
    List<T> found = objects.stream().filter(kind::isInstance).map(kind::cast).toList();
    assertThat(found).hasSize(1);
    return found.get(0);
  }

  /**
   * Asserts recursively that an object has no unknown fields. The model classes collect such fields
   * in {@code additionalProperties}.
   */
  private static void assertNoUnknownFields(Object part, String path) throws Exception {
    if (part instanceof Collection<?> all) {
      for (Object each : all) {
        assertNoUnknownFields(each, path);
      }
    } else if (part instanceof KubernetesResource) {
      for (Method method : part.getClass().getMethods()) {
        if (method.getName().equals("getAdditionalProperties")) {
          assertThat((Map<?, ?>) method.invoke(part)).as(path).isEmpty();
        } else if (method.getName().startsWith("get") && method.getParameterCount() == 0) {
          assertNoUnknownFields(method.invoke(part), path + " " + method.getName().substring(3));
        }
      }
    }
  }
}
