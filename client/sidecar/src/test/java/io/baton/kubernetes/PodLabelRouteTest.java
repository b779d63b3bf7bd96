package io.baton.kubernetes;

import static io.baton.kubernetes.Views.active;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.kubernetes.RouteStatus.Result;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class PodLabelRouteTest extends RouteContract {
  /** The pods are in two ReplicaSets of one Deployment, as during a rollout. */
  @BeforeEach
  void createObjects() {
    createPod("a", "jobs", "5d8f");
    createPod("b", "jobs", "7c9b");
  }

  @Override
  String guideSection() {
    return "Routing by pod label";
  }

  @Override
  ActiveRoute route(KubernetesClient client) {
    return new PodLabelRoute(client, namespace, PodLabel.parse("role=master"));
  }

  @Override
  List<String> receivers() {
    return pods("role=master").map(ObjectMeta::getName).toList();
  }

  @Override
  void routeAsReleased(long revision) {
    labelAsReleased("a", revision);
  }

  @Override
  void reset() {
    List.of("a", "b").forEach(pod -> patch(pod, "{labels: {role: null}}"));
  }

  @Override
  List<String> versions() {
    return pods("role").map(ObjectMeta::getResourceVersion).toList();
  }

  private Stream<ObjectMeta> pods(String selector) {
    return admin
        .pods()
        .inNamespace(namespace)
        .withLabelSelector(selector)
        .list()
        .getItems()
        .stream()
        .map(Pod::getMetadata);
  }

  private void labelAsReleased(String pod, long revision) {
    patch(pod, "{labels: {role: master}, annotations: {baton.io/revision: '" + revision + "'}}");
  }

  private void patch(String pod, String metadata) {
    admin
        .pods()
        .inNamespace(namespace)
        .withName(pod)
        .patch(PatchContext.of(PatchType.JSON_MERGE), "metadata: " + metadata);
  }

  private void createPod(String name, String deployment, String hash) {
    create(
        """
        apiVersion: v1
        kind: Pod
        metadata:
          name: %1$s
          labels: {pod-template-hash: "%3$s"}
          ownerReferences:
            - {apiVersion: apps/v1, kind: ReplicaSet, name: %2$s-%3$s, uid: %1$s, controller: true}
        spec:
          securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
          containers:
            - name: main
              image: example.org/app:1
              securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        """
            .formatted(name, deployment, hash));
  }

  @Test
  void leavesThePodOfAnotherApplicationAloneAndWarns() {
    createPod("redis", "redis", "5d8f");
    patch("redis", "{labels: {role: master}}");
    RouteStatus status = router().update(onA(10), CLUSTER);
    assertThat(receivers()).containsExactly("a", "redis");
    assertReports(status, Result.OK, "(redis)");
  }

  @Test
  void twoGroupsWithTheSameLabelKeepTheirOwnPods() {
    createPod("mail", "mail", "5d8f");
    router().update(onA(10), CLUSTER);
    router().update(active("mail", 20, "mail", ""), CLUSTER);
    RouteStatus status = router().update(onB(11), CLUSTER);
    assertThat(receivers()).containsExactly("b", "mail");
    assertReports(status, Result.OK, "(mail)");
  }

  @Test
  void leavesALabelThatTheReleasedVersionSetInAnotherWorkload() {
    createPod("mail", "mail", "5d8f");
    labelAsReleased("mail", 20);
    router().update(onA(10), CLUSTER);
    assertThat(receivers()).containsExactly("a", "mail");
  }

  @Test
  void aPodServesTwoGroupsWithDifferentKeys() {
    router().update(onA(10), CLUSTER);
    ActiveRoute mail = new PodLabelRoute(client, namespace, PodLabel.parse("example.org/role=on"));
    assertThat(router(mail).update(active("mail", 20, "a", ""), CLUSTER)).isEqualTo(ROUTED);
    assertThat(router().update(onB(11), CLUSTER)).isEqualTo(ROUTED);
    assertThat(receivers()).containsExactly("b");
    assertThat(pods("example.org/role=on").map(ObjectMeta::getName)).containsExactly("a");
  }

  @Test
  void reportsAMemberWithoutAPodAndRemovesTheOldLabel() {
    router().update(onA(10), CLUSTER);
    assertReports(
        router().update(active(11, "vm-7", ""), CLUSTER), Result.FAILED, "vm-7 has no pod");
    assertThat(receivers()).isEmpty();
  }
}
