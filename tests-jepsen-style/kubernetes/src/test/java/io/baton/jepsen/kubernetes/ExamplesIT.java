package io.baton.jepsen.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Tier;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.nio.file.Files;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Deploys the application examples. Each must create its group and become ready without a restart,
 * and the Service must follow the active role after a pod's deletion and after a crash.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ExamplesIT extends ChartFixture {
  /** Pod Security only warns about a Deployment whose pods it will reject. */
  @Test
  @Tag(Tier.GATE)
  void aRestrictedNamespaceAcceptsEveryExampleWithoutAWarning() {
    String create =
        "kubectl create --dry-run=client -o json -f $file | jq '.metadata.namespace = \"default\"'"
            + " | kubectl create --dry-run=server -f -";
    assertThat(shell("for file in examples/kubernetes-*.yaml; do " + create + "; done"))
        .contains("deployment.apps/jobs created", "statefulset.apps/baton created")
        .doesNotContain("Warning");
  }

  @Test
  @Tag(Tier.GATE)
  void aColdStandbyWithoutJavaTakesOver() throws Exception {
    deploy("cold");
    assertNoJava();
    assertFailover();
  }

  @Test
  @Tag(Tier.SOAK)
  void aWarmStandbyWithoutJavaTakesOver() throws Exception {
    deploy("warm");
    assertNoJava();
    assertFailover();
  }

  @Test
  @Tag(Tier.SOAK)
  void aSpringApplicationWithTheEmbeddedAgentTakesOver() throws Exception {
    // The application takes the few libraries that it needs from the billing example.
    shell(
        """
        mkdir -p spring/app
        unzip -qj %s/../../../examples/spring-billing/target/billing.jar -d spring/app \\
          BOOT-INF/lib/{baton,slf4j,logback,jakarta.annotation,micrometer-{commons,observation}}'-*' \\
          BOOT-INF/lib/spring-{aop,beans,boot,boot-autoconfigure,context,core,expression,jcl}'-[0-9]*'
        %s/bin/javac -proc:none -cp 'spring/app/*' -d spring/app %s
        """
            .formatted(
                DISTRIBUTION,
                System.getProperty("java.home"),
                resource("EmbeddedApplication.java")));
    addImage(
        "jobs-spring spring --java -- java -XX:TieredStopAtLevel=1 -cp '/app:/app/*'"
            + " jobs.EmbeddedApplication");
    deploy("embedded");
    assertFailover();
  }

  /** Runs last, because it replaces the router that the other tests use. */
  @Test
  @Tag(Tier.SOAK)
  @Order(Integer.MAX_VALUE)
  void routingByPodLabelNeedsOnlyTheRightsThatTheExampleNames() throws Exception {
    deploy("cold");
    String manifest =
        Files.readString(DISTRIBUTION.resolve("examples/kubernetes-address.yaml"))
            .replace("--service=jobs", "--pod-label=role=active")
            .replaceFirst("(?m)^spec:\n", "spec:\n  selector: {app: jobs, role: active}\n");
    Matcher rules =
        Pattern.compile("(?ms)^rules:.*?--pod-label[^\n]*\n(.*?)^---").matcher(manifest);
    assertThat(rules.find()).as("the example names a rule for --pod-label").isTrue();
    desk.write(
        "pod-label.yaml",
        rules.replaceFirst(match -> "rules:\n" + match.group(1).replace("# ", "") + "---"));

    shell("kubectl -n jobs delete --cascade=foreground -f examples/kubernetes-address.yaml");
    shell("kubectl -n jobs apply -f pod-label.yaml");
    awaitReady("jobs", "jobs-address", 2);

    assertFailoverAfterDeletion();
  }

  private static void assertNoJava() {
    String find = "find / -xdev -name java -o -name libjvm.so";
    assertThat(shell("kubectl -n jobs exec deploy/jobs -c jobs -- " + find)).isEmpty();
  }

  private static void assertFailover() throws Exception {
    ActiveRole before = assertFailoverAfterDeletion();
    cluster.crash(podOf(before).require());
    // The container restarts under the same member ID, so either pod may become active.
    assertServiceFollows(before);
  }

  private static ActiveRole assertFailoverAfterDeletion() throws InterruptedException {
    ActiveRole before = ActiveRole.await();
    podOf(before).delete();
    ActiveRole after = assertServiceFollows(before);
    assertThat(after.pod()).isNotEqualTo(before.pod());
    return after;
  }

  private static ActiveRole assertServiceFollows(ActiveRole before) throws InterruptedException {
    before.awaitSuccessor();
    awaitReady("jobs", "jobs", 2);
    ActiveRole after = ActiveRole.await();
    // A Service that also routes to the passive pod would fail about half of these.
    for (int i = 0; i < 20; i++) {
      assertThat(ActiveRole.request(60_000)).isEqualTo(after.response());
    }
    return after;
  }

  private static PodResource podOf(ActiveRole role) {
    return cluster.client().pods().inNamespace("jobs").withName(role.pod());
  }
}
