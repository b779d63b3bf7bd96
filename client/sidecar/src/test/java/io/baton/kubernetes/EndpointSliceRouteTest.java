package io.baton.kubernetes;

import static io.baton.kubernetes.Views.active;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.kubernetes.RouteStatus.Result;
import io.baton.testing.KubernetesRole;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class EndpointSliceRouteTest extends RouteContract {
  @BeforeEach
  void createObjects() {
    createService();
  }

  @Override
  String guideSection() {
    return "Routing by EndpointSlice";
  }

  @Override
  ActiveRoute route(KubernetesClient client) {
    return new EndpointSliceRoute(client, namespace, "jobs");
  }

  @Override
  List<String> receivers() {
    return addresses().stream().map(ip -> Map.of(A, "a", B, "b").getOrDefault(ip, ip)).toList();
  }

  @Override
  void routeAsReleased(long revision) {
    createSlice("jobs-baton-ipv4", "baton", Long.toString(revision));
  }

  @Override
  void reset() {
    slices().forEach(slice -> admin.resource(slice).delete());
  }

  @Override
  List<String> versions() {
    return slices().stream().map(slice -> slice.getMetadata().getResourceVersion()).toList();
  }

  private void createSlice(String name, String manager, String revision) {
    create(
        """
        apiVersion: discovery.k8s.io/v1
        kind: EndpointSlice
        metadata:
          name: %s
          labels: {kubernetes.io/service-name: jobs, endpointslice.kubernetes.io/managed-by: %s}
          annotations: {baton.io/revision: "%s"}
        addressType: IPv4
        endpoints: [{addresses: [%s], conditions: {ready: true}}]
        ports: [{name: http, port: 8080}]
        """
            .formatted(name, manager, revision, A));
  }

  @Test
  void usesTheAdvertisedPortAndOneSlicePerAddressType() {
    router().update(onA(10), CLUSTER);
    assertThat(slices().get(0).getPorts())
        .extracting(port -> port.getName() + ":" + port.getPort())
        .containsExactly("http:8080");
    router().update(active(11, "c", "[2001:db8::9]:8080"), CLUSTER);
    assertReports(
        router().update(active(12, "d", "[2001:db8::a]:8080"), CLUSTER), Result.OK, "ipFamilies");
    assertThat(receivers()).containsExactly("2001:db8::a");
  }

  @Test
  void copiesTheApplicationProtocolFromTheService() {
    admin
        .services()
        .inNamespace(namespace)
        .withName("jobs")
        .patch("{\"spec\":{\"ports\":[{\"port\":80,\"appProtocol\":\"grpc\"}]}}");

    router().update(onA(10), CLUSTER);

    assertThat(slices().get(0).getPorts().get(0).getAppProtocol()).isEqualTo("grpc");
  }

  @Test
  void refersToTheActivePodOnlyIfItMayReadItAndTheAddressMatches() throws Exception {
    String uid = createPod("a", A);
    createPod("b", "192.0.2.200");
    var mayReadPods = routerThatMayReadPods();

    assertThat(router().update(onA(10), CLUSTER)).isEqualTo(ROUTED);
    assertThat(pod()).isNull();

    mayReadPods.update(onA(10), CLUSTER);
    router().update(onA(10), CLUSTER);
    assertThat(pod())
        .extracting(ObjectReference::getKind, ObjectReference::getName, ObjectReference::getUid)
        .containsExactly("Pod", "a", uid);

    mayReadPods.update(onB(11), CLUSTER);
    assertThat(receivers()).containsExactly("b");
    assertThat(pod()).isNull();
  }

  /** The member advertises port 8080. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          port: 7080                 | port: 80, targetPort: 8080                | 7080 | 8080 |
          port: 70, targetPort: 7080 | port: 8080                                | 7080 | 8080 |
          port: 80                   | port: 7080                                | 8080 | 7080 |
          port: 80, targetPort: web  | port: 7080                                | 8080 | 7080 |
          port: 80                   | port: 80, targetPort: 8080, protocol: UDP | 8080 | 8080 |
          port: 80                   | port: 8080                                | 8080 | 8080 | instead of its targetPort 80
          port: 80, targetPort: 90   | port: 7080                                | 8080 | 7080 | instead of its targetPort 90
          port: 80                   | port: 70, targetPort: metrics             | 8080 | 70   | get on pods
          """)
  void eachPortReachesItsTargetOrIsReported(
      String first, String second, int toFirst, int toSecond, String warning) {
    replaceService("ports: [{name: a, %s}, {name: b, %s}]".formatted(first, second));

    RouteStatus status = router().update(onA(10), CLUSTER);

    assertThat(ports()).containsExactly(toFirst, toSecond);
    if (warning == null) {
      assertThat(status).isEqualTo(ROUTED);
    } else {
      assertReports(status, Result.OK, warning);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"externalTrafficPolicy", "internalTrafficPolicy"})
  void takesTheNodeAndNamedPortsFromThePodAndKeepsThemIfALookupFails(String policy)
      throws Exception {
    replaceService(
        "type: NodePort, "
            + policy
            + ": Local, ports: [{name: a, port: 70, targetPort: metrics},"
            + " {name: b, port: 80, targetPort: 8080}]");
    createPod("a", A);

    assertReports(router().update(onA(10), CLUSTER), Result.OK, "traffic policy Local");

    for (RouteReconciler router : List.of(routerThatMayReadPods(), router())) {
      assertThat(router.update(onA(10), CLUSTER)).isEqualTo(ROUTED);
      assertThat(slices().get(0).getEndpoints().get(0).getNodeName()).isEqualTo("node1");
      assertThat(slices().get(0).getEndpoints().get(0).getHostname()).isEqualTo("own");
      assertThat(ports()).containsExactly(7080, 8080);
    }
  }

  @Test
  void reportsAServiceThatIgnoresEndpoints() {
    replaceService("type: ExternalName, externalName: example.org");

    assertReports(router().update(onA(10), CLUSTER), Result.OK, "ExternalName");
  }

  private void replaceService(String spec) {
    admin.services().inNamespace(namespace).withName("jobs").delete();
    create("apiVersion: v1\nkind: Service\nmetadata: {name: jobs}\nspec: {" + spec + "}");
  }

  private List<Integer> ports() {
    return slices().get(0).getPorts().stream().map(EndpointPort::getPort).toList();
  }

  private RouteReconciler routerThatMayReadPods() throws Exception {
    List<String> rules = new ArrayList<>(role().rules());
    rules.addAll(
        KubernetesRole.documentedIn(GUIDE.resolveSibling("../reference/routing.md"), "Istio")
            .rules());
    return router(route(clientWith(new KubernetesRole(rules))));
  }

  private ObjectReference pod() {
    return slices().get(0).getEndpoints().get(0).getTargetRef();
  }

  /** Returns the pod's UID. */
  private String createPod(String name, String ip) {
    create(
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: %s}
        spec:
          nodeName: node1
          hostname: own
          subdomain: jobs
          containers: [{name: a, image: a, ports: [{name: metrics, containerPort: 7080}]}]
        """
            .formatted(name));
    return admin
        .pods()
        .inNamespace(namespace)
        .withName(name)
        .editStatus(pod -> pod.edit().editStatus().withPodIP(ip).endStatus().build())
        .getMetadata()
        .getUid();
  }

  @Test
  void theSliceIsDeletedWithItsService() throws IOException {
    server.startControllers("garbagecollector");
    router().update(onA(10), CLUSTER);
    assertThat(slices().get(0).getMetadata().getOwnerReferences()).hasSize(1);
    admin.services().inNamespace(namespace).withName("jobs").delete();
    eventually(() -> assertThat(slices()).isEmpty());
    assertReports(router().update(onA(10), CLUSTER), Result.FAILED, "jobs does not exist");
    createService();
    assertThat(router().update(onA(10), CLUSTER)).isEqualTo(ROUTED);
  }

  @Test
  void aReleasedSliceGetsAnOwnerIfAdmissionAllowsThatAndWorksOtherwise() {
    routeAsReleased(5);
    assertReports(router().update(onB(10), CLUSTER), Result.OK, "does not allow adding an owner");
    assertThat(receivers()).containsExactly("b");
    assertThat(router(route(admin)).update(onB(10), CLUSTER)).isEqualTo(ROUTED);
    assertThat(slices().get(0).getMetadata().getOwnerReferences()).hasSize(1);
  }

  @Test
  void anUnusableAddressIsReportedAndTheFormerActiveGetsNoTraffic() {
    long revision = 10;
    for (String host : List.of("jobs-0", "127.0.0.1")) {
      router().update(onA(revision++), CLUSTER);
      assertReports(
          router().update(active(revision++, "b", host + ":80"), CLUSTER), Result.FAILED, host);
      assertThat(receivers()).isEmpty();
    }
  }

  @Test
  void reportsAServiceWithASelectorBeforeAnyMemberIsActive() {
    admin
        .services()
        .inNamespace(namespace)
        .withName("jobs")
        .patch("{\"spec\":{\"selector\":{\"app\":\"jobs\"}}}");
    assertReports(router().update(Views.vacant(10), CLUSTER), Result.FAILED, "has a selector");
  }

  @Test
  void warnsAboutASliceOfAnotherManagerAndLeavesItAlone() {
    createSlice("leftover", "staff", "5");
    assertReports(router().update(onB(10), CLUSTER), Result.OK, "EndpointSlice leftover");
    assertThat(receivers()).containsExactlyInAnyOrder("a", "b");
  }

  @Test
  void replacesAMalformedAnnotation() {
    createSlice("jobs-baton-ipv4", "baton", "latest");
    router().update(onB(10), CLUSTER);
    assertThat(receivers()).containsExactly("b");
  }
}
