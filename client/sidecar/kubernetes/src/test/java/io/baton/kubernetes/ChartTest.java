package io.baton.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Area;
import io.baton.testing.KubernetesApiServer;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the Helm chart and the examples with Helm and a real API server. No pod runs. */
@Tag(Tier.SOAK)
@Tag(Area.KUBERNETES)
@Requires(Need.KUBERNETES)
@Timeout(300)
final class ChartTest {
  private static final String DIST = "../../../deploy/src/main/dist";
  private static final String CHART = DIST + "/helm/baton";

  /** Pod Security only warns about a workload whose pods it would reject. */
  private static final String APPLY = "kubectl apply --warnings-as-errors --validate=strict";

  @TempDir static Path directory;
  private static KubernetesApiServer server;

  @BeforeAll
  static void startServer() throws Exception {
    server = KubernetesApiServer.start(directory);
    createRestrictedNamespace("examples");
  }

  @AfterAll
  static void stopServer() {
    if (server != null) {
      server.close();
    }
  }

  @Test
  void thePlainManifestIsUpToDate() throws Exception {
    run("../../../scripts/update-reference manifests --check");
  }

  @ParameterizedTest
  @ValueSource(strings = {"cold", "warm", "embedded", "address"})
  void aRestrictedNamespaceAcceptsTheExample(String name) throws Exception {
    run(
        APPLY
            + " -n examples --dry-run=server -f "
            + DIST
            + "/examples/kubernetes-"
            + name
            + ".yaml");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "replicas=5,groups.reports.ttl=10s,storage.className=fast,zoneSpread=required",
        "maintenance=true,antiAffinity=preferred,backup.existingClaim=shared",
        "groups.reports.ttl=10s,podLabels.a=b,podAnnotations.a=b,nodeSelector.a=b,"
            + "tolerations[0].key=a,imagePullSecrets[0].name=a,extraEnv[0].name=A"
      })
  void aRestrictedNamespaceAcceptsTheChart(String values) throws Exception {
    run(helm("template", "examples", values) + " | " + APPLY + " --dry-run=server -f -");
  }

  @Test
  void theReleasedManifestCanBeUpgradedAndThenAdoptedByHelm() throws Exception {
    createRestrictedNamespace("baton");
    run(APPLY + " -f src/test/resources/coordinators-0.2.0.yaml");
    List<String> released = identity("baton");

    run(APPLY + " -f " + DIST + "/examples/kubernetes-coordinators.yaml");
    assertThat(identity("baton")).hasSize(14).containsExactlyInAnyOrderElementsOf(released);

    run(helm("install --take-ownership --server-side=false", "baton", "backup.existingClaim=a"));
    run(helm("upgrade", "baton", "backup.enabled=false,image.tag=next"));
    assertThat(identity("baton")).containsExactlyInAnyOrderElementsOf(released);
  }

  @Test
  void aChangedSettingRestartsThePodsButScalingAndGroupsDoNot() throws Exception {
    String getTemplate = "kubectl -n restarts get statefulset baton -o jsonpath={.spec.template}";
    createRestrictedNamespace("restarts");
    run(helm("install", "restarts", "replicas=3"));
    String template = run(getTemplate);

    run(helm("upgrade --no-hooks", "restarts", "replicas=5,groups.reports.ttl=10s"));
    assertThat(run(getTemplate)).isEqualTo(template);

    run(helm("upgrade", "restarts", "replicas=5,config.log.level=debug"));
    assertThat(run(getTemplate)).isNotEqualTo(template);
  }

  @Test
  void anUpgradeNeitherShrinksNorRenamesTheCluster() throws Exception {
    createRestrictedNamespace("five");
    run(helm("install", "five", "replicas=5"));

    assertThat(run(helm("upgrade", "five", "replicas=3"), 1)).contains("baton coordinator remove");
    assertThat(run(helm("upgrade", "five", "replicas=5,cluster=b"), 1))
        .contains("cannot be renamed");

    run("kubectl -n five scale statefulset baton --replicas 3");
    run(helm("upgrade", "five", "replicas=3"));
  }

  @Test
  void thePrometheusRuleContainsTheShippedAlerts() throws Exception {
    assertThat(run(helm("template", "baton", "prometheusRule.enabled=true")))
        .containsIgnoringWhitespaces(Files.readString(Path.of(DIST, "monitoring/alerts.yml")));
  }

  @ParameterizedTest
  @CsvSource({
    "replicas=4, replicas",
    "replicaCount=5, replicaCount",
    "backup.interval=often, interval",
    "groups.Reports.ttl=5s, Reports",
    "groups.a.group=b, groups.a.group is not allowed",
    "config.node.id=a, config.node.id is set by the chart",
    "podLabels.app=a, the label app is set by the chart",
    "tls.certManager.enabled=true, requires tls.certManager.issuerRef.name"
  })
  void anInvalidValueIsNamedInTheError(String values, String error) throws Exception {
    assertThat(run(helm("template", "baton", values), 1)).contains(error);
  }

  /** Returns the lines of baton.yaml that must not change in an existing cluster. */
  private static List<String> identity(String namespace) throws Exception {
    return run("kubectl -n "
            + namespace
            + " get configmap baton -o 'jsonpath={.data.baton\\.yaml}'")
        .lines()
        .filter(line -> line.matches("[ -]*(cluster|data-dir|id|api|http|raft): .*"))
        .toList();
  }

  private static void createRestrictedNamespace(String name) throws Exception {
    run("kubectl create namespace " + name);
    run(
        "kubectl label namespace "
            + name
            + " pod-security.kubernetes.io/{enforce,warn}=restricted");
  }

  private static String helm(String action, String namespace, String values) {
    return "helm %s baton %s -n %s --set '%s'".formatted(action, CHART, namespace, values);
  }

  private static String run(String line) throws Exception {
    return run(line, 0);
  }

  /** Runs a shell command line, and returns its output, including standard error. */
  private static String run(String line, int expectedExitCode) throws Exception {
    Path file = Files.createTempFile(directory, "output", "");
    ProcessBuilder builder = new ProcessBuilder("bash", "-o", "pipefail", "-c", line);
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().put("HOME", directory.toString());
    builder.environment().put("KUBECONFIG", server.kubeconfig().toString());
    Process process = builder.redirectErrorStream(true).redirectOutput(file.toFile()).start();
    try {
      int exitCode = process.waitFor();
      String output = Files.readString(file);
      assertThat(exitCode).as("exit code of %s:%n%s", line, output).isEqualTo(expectedExitCode);
      return output;
    } finally {
      process.destroyForcibly();
    }
  }
}
