package io.baton.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Tier;
import io.fabric8.kubernetes.api.model.ConfigMap;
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
import io.fabric8.kubernetes.api.model.apps.Deployment;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Verifies that the shipped manifests are consistent, and use only fields that the Kubernetes API
 * defines.
 */
@EnableKubernetesMockClient(crud = true, https = false)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag(Tier.SLOW)
final class ExamplesTest {
  private static final Path EXAMPLES = Path.of("../../deploy/src/main/dist/examples");

  /** Injected by the mock server extension. One server is shared, because each start is slow. */
  @SuppressWarnings("NullAway.Init")
  static KubernetesClient client;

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
        "kubernetes-witness.yaml",
        "kubernetes-survive-outages.yaml",
        "kubernetes-address.yaml",
        "kubernetes-coordinators.yaml"
      })
  void hasOnlyKnownFields(String file) throws Exception {
    List<HasMetadata> objects = load(file);
    assertThat(objects).isNotEmpty();
    for (HasMetadata object : objects) {
      assertNoUnknownFields(object, file + ": " + object.getKind());
      assertThat(client.resource(object).inNamespace(file.replace(".yaml", "")).create())
          .isNotNull();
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

  @ParameterizedTest
  @ValueSource(strings = {"cold", "embedded", "warm", "address"})
  void anApplicationMountsItsCredentialsFromASecret(String example) throws IOException {
    PodSpec pod = applicationPod(example);
    String directory = variable(pod, "BATON_CREDENTIALS");
    List<String> secrets =
        pod.getVolumes().stream()
            .filter(each -> each.getSecret() != null)
            .map(Volume::getName)
            .toList();

    assertThat(pod.getContainers().get(0).getVolumeMounts())
        .anyMatch(
            mount -> mount.getMountPath().equals(directory) && secrets.contains(mount.getName()));
  }

  /** The coordinators' certificate is valid only for the names that they advertise. */
  @ParameterizedTest
  @ValueSource(strings = {"cold", "embedded", "warm", "address"})
  void anApplicationConnectsToTheAdvertisedNames(String example) throws IOException {
    String config = coordinatorConfig();

    assertThat(variable(applicationPod(example), "BATON_ENDPOINTS").split(",", -1))
        .hasSize(3)
        .allSatisfy(endpoint -> assertThat(config).contains("advertise: \"" + endpoint + "\""));
  }

  @Test
  void podsThatSurviveOutagesHaveTheNamesInTheirCertificateEvenIfTheyAreNotReady()
      throws IOException {
    String file = "kubernetes-survive-outages.yaml";
    List<HasMetadata> objects = load(file);
    StatefulSetSpec set = only(StatefulSet.class, objects).getSpec();
    Service service = only(Service.class, objects);

    assertThat(set.getServiceName()).isEqualTo(service.getMetadata().getName());
    assertThat(EXAMPLES.resolve(file))
        .content()
        .contains("*." + set.getServiceName() + ".jobs.svc");
    assertThat(service.getSpec().getClusterIP()).isEqualTo("None");
    assertThat(service.getSpec().getPublishNotReadyAddresses()).isTrue();
    assertThat(set.getTemplate().getSpec().getContainers().get(0).getCommand())
        .contains("--survive-outages");
  }

  private PodSpec applicationPod(String example) throws IOException {
    return only(Deployment.class, load("kubernetes-" + example + ".yaml"))
        .getSpec()
        .getTemplate()
        .getSpec();
  }

  private String coordinatorConfig() throws IOException {
    return String.join(
        "", only(ConfigMap.class, load("kubernetes-coordinators.yaml")).getData().values());
  }

  private static String variable(PodSpec pod, String name) {
    return pod.getContainers().get(0).getEnv().stream()
        .filter(each -> each.getName().equals(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " is not set"))
        .getValue();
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
