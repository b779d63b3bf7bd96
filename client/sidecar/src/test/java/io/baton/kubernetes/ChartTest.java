package io.baton.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Area;
import io.baton.testing.KubernetesApiServer;
import io.baton.testing.Need;
import io.baton.testing.Release;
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
@Requires({Need.KUBERNETES, Need.PACKAGING})
@Timeout(300)
final class ChartTest {
  private static final String DIST = "../../deploy/src/main/dist";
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
    run("../../scripts/update-reference manifests --check");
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
        "clientService.enabled=true,clientService.type=LoadBalancer,clientService.annotations.a=b",
        "replicas=1,accounts.prometheus.role=viewer,resources=null",
        "maintenance=true,antiAffinity=preferred,backup.existingClaim=shared",
        "groups.reports.ttl=10s,podLabels.a=b,podAnnotations.a=b,nodeSelector.a=b,"
            + "tolerations[0].key=a,imagePullSecrets[0].name=a,extraEnv[0].name=A"
      })
  void aRestrictedNamespaceAcceptsTheChart(String values) throws Exception {
    run(helm("template", "examples", values) + " | " + APPLY + " --dry-run=server -f -");
  }

  @Test
  void everyPodFitsAQuotaAndUsesTheServiceAccount() throws Exception {
    createRestrictedNamespace("quota");
    server.startControllers("resourcequota");
    run("kubectl -n quota create serviceaccount own");
    run("kubectl -n quota create quota all --hard=cpu=9,limits.cpu=9,memory=9Gi,limits.memory=9Gi");
    run("kubectl -n quota wait quota all --for=jsonpath={.status.used.cpu}=0 --timeout=2m");
    String values =
        "groups.a.ttl=10s,resources.limits.cpu=2,serviceAccountName=own,"
            + "extraVolumes[0].name=hooks,extraVolumes[0].configMap.name=hooks,"
            + "extraVolumeMounts[0].name=hooks,extraVolumeMounts[0].mountPath=/hooks";
    String toPods =
        """
         | kubectl create --dry-run=client -o json -f - | jq 'select(.spec.template)
          | [.spec.volumeClaimTemplates[]?.metadata] as $claims
          | {apiVersion: "v1", kind: "Pod", metadata, spec: .spec.template.spec}
          | .spec.volumes += $claims' | kubectl create -f -
        """;

    assertThat(run(helm("template", "quota", values) + toPods))
        .contains("pod/baton created", "pod/baton-groups created");
    assertThat(run("kubectl -n quota get pod baton -o yaml"))
        .contains("mountPath: /hooks", "serviceAccountName: own");
    assertThat(run(helm("template", "quota", values + ",jobResources.limits.cpu=345m")))
        .containsOnlyOnce("cpu: 345m");
  }

  @Test
  void onlyTheFirstInstallationOrdersTheBootstrap() throws Exception {
    createRestrictedNamespace("first");
    String getJobs = "kubectl -n first get jobs -o yaml";
    assertThat(run(helm("template", "first", "replicas=1"))).doesNotContain("cluster bootstrap");
    assertThat(run(helm("install --dry-run=server", "first", "replicas=1,maintenance=true")))
        .doesNotContain("cluster bootstrap");

    assertThat(run(helm("install", "first", "replicas=1"))).doesNotContain("PodSecurity");
    assertThat(run(getJobs)).contains("name: baton-bootstrap", "baton cluster bootstrap");

    run(helm("upgrade", "first", "replicas=1"));
    assertThat(run(getJobs)).doesNotContain("cluster bootstrap");
  }

  @Test
  void neitherANewPodNorARollbackRepeatsTheBootstrap() throws Exception {
    createRestrictedNamespace("once");
    String job = "kubectl -n once get job baton-bootstrap -o jsonpath=";
    String getCancellation =
        "kubectl -n once get configmap -o jsonpath={.data} --ignore-not-found $("
            + job
            + "{.spec.template.spec.volumes[0].configMap.name})";
    run(helm("install", "once", "replicas=1"));
    assertThat(run(getCancellation)).isEmpty();

    run(helm("upgrade", "once", "replicas=1"));
    run("helm rollback baton 1 -n once");

    assertThat(run(getCancellation)).contains("canceled");
    assertThat(run(job + "{.spec}"))
        .contains("! -e /etc/baton/config/canceled", "\"backoffLimit\":0");
  }

  @Test
  void oneReplicaNamesNoOtherCoordinator() throws Exception {
    assertThat(run(helm("template", "baton", "replicas=1,groups.a.ttl=10s")))
        .contains("value: baton-0.baton.baton.svc:7000\n")
        .doesNotContain("baton-1");
  }

  @Test
  void onlyDeclaredAccountsChangeAccessControl() throws Exception {
    String account = "accounts.web-*.role=agent,accounts.web-*.groups={a,b-*}";

    assertThat(run(helm("template", "baton", account)))
        .containsSubsequence("--groups='a,b-*' -- 'web-*' agent\n", "baton access enable")
        .doesNotContain("baton apply");
    assertThat(run(helm("template", "baton", "groups.a.ttl=10s")))
        .doesNotContain("baton access", "bootstrap:");
  }

  @Test
  void anUpgradeThatReusesReleasedValuesChangesOnlyTheImage() throws Exception {
    createRestrictedNamespace("reused");
    String get = "kubectl -n reused get statefulset baton -o jsonpath={.spec}";
    String install = helm("install --no-hooks", "reused", "groups.a.ttl=10s,image.tag=former");
    run(install.replace(CHART, chartOf(Release.V0_6_0)));
    String before = run(get);

    run(helm("upgrade --no-hooks --reuse-values", "reused", "image.tag=next"));

    assertThat(run(get)).isEqualTo(before.replace(":former", ":next"));
  }

  @Test
  void theClientServiceKeepsUnreadyCoordinatorsAndIsInTheirCertificate() throws Exception {
    String shared = "clientService.enabled=true,tls.sharedNames[0]=lb,tls.sharedNames[1]=10.0.0.9";
    String render =
        helm(
            "template",
            "examples",
            shared + ",tls.certManager.enabled=true,tls.certManager.issuerRef.name=ca");

    assertThat(run(render + " -s templates/client-service.yaml"))
        .contains("publishNotReadyAddresses: true");
    assertThat(run(render + " -s templates/certificates.yaml"))
        .contains("- baton-client.examples.svc\n    - \"lb\"\n  ipAddresses: [\"10.0.0.9\"]");
    assertThat(run(helm("template", "examples", shared), 1)).contains("--shared-name");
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

    run(
        helm(
            "upgrade --no-hooks",
            "restarts",
            "replicas=5,groups.reports.ttl=10s,accounts.a.role=viewer"));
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
  void aDependencySharesNoNameOrSelectorWithItsParent() throws Exception {
    createRestrictedNamespace("parent");
    String install =
        "helm upgrade --install shop " + parentChart(CHART, true) + " -n parent --no-hooks";
    String objects =
        "kubectl -n parent get services,configmaps,statefulsets,poddisruptionbudgets -o name";

    run(install + " --set baton.enabled=false");
    assertThat(run(objects).lines()).containsExactly("service/shop");

    run(install + " --set baton.enabled=true,global.region=eu,baton.groups.reports.ttl=10s");
    assertThat(run(objects).lines().map(line -> line.replaceAll(".*/", "")))
        .containsExactlyInAnyOrder(
            "shop", "shop-baton", "shop-baton", "shop-baton", "shop-baton", "shop-baton-groups");
    assertThat(
            run(
                "kubectl -n parent get statefulset shop-baton -o jsonpath={.spec.selector.matchLabels}"))
        .isEqualTo("{\"app\":\"shop-baton\"}");
    assertThat(run("kubectl -n parent get configmap shop-baton -o yaml"))
        .contains("id: shop-baton-2", "shop-baton-2.shop-baton.parent.svc:7002");

    assertThat(run(install + " --set baton.fullnameOverride=other", 1))
        .contains("cannot be renamed");
  }

  @Test
  void theOverriddenNameReplacesTheReleaseNameEverywhere() throws Exception {
    String objects =
        run(
            "helm template shop "
                + CHART
                + " --set fullnameOverride=leases,groups.a.ttl=5s,podMonitor.enabled=true,"
                + "prometheusRule.enabled=true,tls.certManager.enabled=true,tls.certManager.issuerRef.name=ca");

    assertThat(objects.lines().filter(line -> line.contains("shop")))
        .allMatch(line -> line.contains("app.kubernetes.io/instance") || line.contains("--reason"));
    assertThat(objects).contains("leases-4.leases.default.svc", "secretName: leases-coordinators");
  }

  @Test
  void aDependencyOfTheReleasedChartKeepsItsName() throws Exception {
    createRestrictedNamespace("released");
    String released = chartOf(Release.V0_3_0);
    String get =
        "kubectl -n released get statefulsets -o 'jsonpath={.items[*].metadata.name} {.items[*].spec.selector}'";
    run("helm install shop " + parentChart(released, false) + " -n released");
    String before = run(get);
    String parent = parentChart(CHART, false);

    run("helm upgrade shop " + parent + " -n released");
    assertThat(run(get)).isEqualTo(before).startsWith("shop ");
    run("helm upgrade shop " + parent + " -n released --set baton.enabled=true");
    assertThat(run(get)).isEqualTo(before);

    assertThat(run("helm template shop " + parent)).contains("serviceName: shop\n");
    assertThat(run("helm template shop " + parent + " --set baton.enabled=true"))
        .contains("serviceName: shop-baton");
    assertThat(
            run(
                "helm install new "
                    + parent
                    + " -n released --dry-run=server --set baton.enabled=true"))
        .contains("serviceName: new-baton");
  }

  @Test
  void aMeshIsToldToLeaveThePortsAlone() throws Exception {
    createRestrictedNamespace("mesh");
    run(
        helm(
            "install",
            "mesh",
            "bypassSidecars=true,podAnnotations.config\\.linkerd\\.io/skip-outbound-ports=7000-7010"));
    String getPods = "kubectl -n mesh get statefulset baton -o jsonpath={.spec.template.metadata}";

    assertThat(run("kubectl -n mesh get service baton -o 'jsonpath={.spec.ports[*].appProtocol}'"))
        .isEqualTo("tcp tcp tcp");
    assertThat(run(getPods))
        .contains(
            "excludeInboundPorts\":\"7000,7001,7002", "excludeOutboundPorts\":\"7000,7001,7002")
        .contains("tlsMode\":\"disabled", "skip-outbound-ports\":\"7000-7010");

    run(helm("upgrade", "mesh", "bypassSidecars=false"));
    assertThat(run(getPods)).doesNotContain("istio", "linkerd");
  }

  /**
   * Writes a chart that depends on Baton's, and may have a Service that is named after the release.
   */
  private static String parentChart(String dependency, boolean withService) throws Exception {
    Path parent = Files.createTempDirectory(directory, "parent");
    run(
        "mkdir %1$s/charts %1$s/templates && cp -rL %2$s %1$s/charts"
            .formatted(parent, dependency));
    Files.writeString(
        parent.resolve("Chart.yaml"),
        """
        apiVersion: v2
        name: shop
        version: 1.0.0
        dependencies: [{name: baton, version: ">=0.0.0-0", condition: baton.enabled}]
        """);
    if (withService) {
      Files.writeString(
          parent.resolve("templates/service.yaml"),
          """
          apiVersion: v1
          kind: Service
          metadata: {name: "{{ .Release.Name }}"}
          spec: {selector: {app: "{{ .Release.Name }}"}, ports: [{port: 80}]}
          """);
    }
    return parent.toString();
  }

  @Test
  void thePrometheusRuleContainsTheShippedAlerts() throws Exception {
    assertThat(run(helm("template", "baton", "prometheusRule.enabled=true")))
        .containsIgnoringWhitespaces(Files.readString(Path.of(DIST, "monitoring/alerts.yml")));
  }

  @ParameterizedTest
  @CsvSource({
    "replicas=4, replicas",
    "accounts.a.role=root, role",
    "accounts.a.role=agent, accounts.a.groups must list",
    "extraVolumes[0].name=data, the volume data is set by the chart",
    "replicaCount=5, replicaCount",
    "backup.interval=often, interval",
    "groups.Reports.ttl=5s, Reports",
    "groups.a.group=b, groups.a.group is not allowed",
    "config.node.id=a, config.node.id is set by the chart",
    "enabled=false, condition: baton.enabled",
    "fullnameOverride=Shop, cannot be used in host names",
    "podLabels.app=a, the label app is set by the chart",
    "tls.certManager.enabled=true, requires tls.certManager.issuerRef.name"
  })
  void anInvalidValueIsNamedInTheError(String values, String error) throws Exception {
    assertThat(run(helm("template", "baton", values), 1)).contains(error);
  }

  /** Exports a release's chart from the Git history. */
  private static String chartOf(Release release) throws Exception {
    Path copy = Files.createTempDirectory(directory, "release");
    run(
        "git -C ../../.. archive %s:deploy/src/main/dist | tar -x -C %s"
            .formatted(release.commit(), copy));
    return copy.resolve("helm/baton").toString();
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
