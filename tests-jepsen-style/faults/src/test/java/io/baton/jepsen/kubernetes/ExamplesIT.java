package io.baton.jepsen.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Checkout;
import io.baton.testing.Page;
import io.baton.testing.Tier;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deploys the examples beside a single coordinator. Their Services must follow the active role. */
@Tag(Tier.SOAK)
final class ExamplesIT extends ChartFixture {
  private static final String CURL = "curl -s --max-time 5 --retry 3 --retry-all-errors ";
  private static final Application COLD = new Application("cold");
  private static final Application WEB = new Application("web", "embedded", 1);
  private static final Application LASTING = new Application("lasting", "survive-outages", 2);
  private static final List<Application> OTHERS =
      List.of(
          new Application("warm"),
          new Application("embedded"),
          new Application("witnessed", "witness", 2));

  @BeforeAll
  static void installOneCoordinator() throws IOException {
    install(
        2,
        "replicas: 1\nresources: {limits: {cpu: 2}}\n",
        Stream.concat(Stream.of(COLD, WEB, LASTING), OTHERS.stream()).toList());
  }

  @Test
  void aStandbyTakesOverAfterADeletionAndAfterACrash() {
    inParallel(
        OTHERS,
        application -> {
          application.deployWithService().assertFailoverAfterDeletion().assertFailoverAfterCrash();
          application.delete();
        });
  }

  @Test
  void aServiceThatNeedsNoRoleReachesAContainerThatStartsWithoutCoordinators() throws Exception {
    String advice = "publishNotReadyAddresses: true";
    assertThat(Application.manifest(WEB.example())).contains(advice);
    WEB.deploy();
    WEB.kubectl("expose deployment/jobs --port=8080");
    WEB.kubectl("patch service/jobs -p 'spec: {" + advice + "}'");
    Pod pod = WEB.awaitPods().get(0);

    shell("kubectl -n baton scale statefulset baton --replicas=0");
    try {
      awaitReady("baton", "baton", 0);
      cluster.crash(pod);
      WEB.kubectl("wait pods --all --for=condition=Ready=false --timeout=5m");
      WEB.kubectl("wait pods --all --for=jsonpath={..started}=true --timeout=5m");
      assertThat(shell(CURL + "web.web.svc:8080")).startsWith(name(pod));
    } finally {
      shell("kubectl -n baton scale statefulset baton --replicas=1");
    }
    WEB.awaitPods();
    WEB.delete();
  }

  @Test
  void theWorkOutlastsAnOutageOfTheCoordinators() throws Exception {
    Page reference = Page.of(Checkout.root().resolve("docs/reference/outages.md"));
    LASTING.deploy(reference.section("On Kubernetes").blocks("sh").get(0));
    String status = "kubectl -n baton exec baton-0 -- baton status lasting --timeout 2m";
    await("the peers' promises", () -> shell(status).contains("outage: would survive"));

    shell("kubectl -n baton scale statefulset baton --replicas=0");
    try {
      awaitReady("baton", "baton", 0);
      LASTING.awaitWork("first", Duration.ofSeconds(30));
    } finally {
      shell("kubectl -n baton scale statefulset baton --replicas=1");
    }
    awaitReady("baton", "baton", 1);
    LASTING.awaitWork("first", Duration.ofSeconds(15));

    assertThat(LASTING.work()).hasSize(1);
    LASTING.delete();
  }

  @Test
  void theSecretOfThePodMonitorCanReadTheMetrics() {
    shell("sed -i 's/^accounts:/&\\n  prometheus: {role: viewer}/' values.yaml");
    shell(commands("Upgrading").get(0));

    shell(commands("Monitoring").get(0));

    assertThat(shell("helm template baton helm/baton -f values.yaml --set podMonitor.enabled=true"))
        .contains("keySecret: {name: baton-prometheus, key: tls.key}");
    String scrape =
        """
        for key in ca.crt tls.crt tls.key; do
          kubectl -n baton get secret baton-prometheus -o "jsonpath={.data.${key/./\\\\.}}" | base64 -d >scrape-$key
        done
        %s --cacert scrape-ca.crt --cert scrape-tls.crt --key scrape-tls.key https://baton-0.baton.baton.svc:7001/metrics
        """;
    assertThat(shell(scrape.formatted(CURL))).contains("# TYPE baton_");
  }

  @Test
  void theJobOfTheChartFitsAQuotaOnCpuLimits() {
    shell("kubectl -n baton create quota baton --hard=limits.cpu=4,limits.memory=4Gi");
    shell("sed -i 's/^groups:/&\\n  added: {mode: active-passive}/' values.yaml");
    shell(commands("Upgrading").get(0));

    assertThat(groups()).contains("added");
  }

  @Test
  void routingByEndpointSliceHonorsTargetPortsAndALocalTrafficPolicy() throws Exception {
    String service =
        """
        spec:
          type: NodePort
          externalTrafficPolicy: Local
          ports:
            - {name: metrics, port: 7080, targetPort: 7080}
            - {name: http, port: 80, targetPort: 8080, nodePort: 30080}
        """;
    Page guide = Page.of(Checkout.root().resolve("docs/guides/routing.md"));
    String rules = guide.section("Routing by EndpointSlice").blocks("yaml").get(0);
    // The router reads the active member's node from its pod.
    rules += "  - {apiGroups: [''], resources: [pods], verbs: [get]}\n";
    String manifest =
        Application.manifest("address")
            .replace("--pod-label=role=active", "--service=jobs")
            .replaceFirst("(?ms)^spec:.*?(?=^---)", service)
            .replaceFirst("(?ms)^rules:.*?(?=^---)", rules);

    ActiveRole first = COLD.deployWithService(manifest);
    assertPortsReach(first);
    assertPortsReach(first.assertFailoverAfterDeletion());
    COLD.delete();
  }

  private static void assertPortsReach(ActiveRole role) {
    String node = role.requirePod().getStatus().getHostIP();
    assertThat(shell(CURL + node + ":30080")).isEqualTo(role.response());
    // The application would serve any path, whereas a secured agent asks for a certificate.
    assertThat(shell(CURL + "cold.cold.svc:7080/metrics")).contains("client certificate");
  }
}
