package io.baton.jepsen.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Tier;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Installs the chart and the cold example as the manual says, and tries one case of each kind. */
@Tag(Tier.SOAK)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class InstallationIT extends ChartFixture {
  private static final Application JOBS = new Application("jobs", "cold", 2);

  @BeforeAll
  static void deploy() throws IOException, InterruptedException {
    install(3, NO_READINESS_DELAY, List.of(JOBS));
    awaitVoters(3);
    JOBS.deployWithService();
  }

  @Test
  @Order(1)
  void theStatusIsOkAndOnlyAccountsHaveAccess() {
    String forward =
        """
        kubectl -n baton port-forward baton-0 7000 &>port-forward.log &
        trap "kill $!" EXIT
        """;
    String stranger =
        "baton certs issue stranger; ! BATON_CREDENTIALS=stranger baton status --timeout 2m";

    assertThat(shell(forward + commands("CLI access").get(0) + stranger))
        .contains("OK: cluster prod", "stranger has no role");
  }

  /** Pod Security only warns about a Deployment whose pods it will reject. */
  @Test
  @Order(2)
  void aRestrictedNamespaceAcceptsEveryExampleWithoutAWarning() {
    String create =
        "kubectl create --dry-run=client -o json -f $file | jq '.metadata.namespace = \"default\"'"
            + " | kubectl create --dry-run=server -f -";
    assertThat(shell("for file in examples/kubernetes-*.yaml; do " + create + "; done"))
        .contains("deployment.apps/jobs created", "statefulset.apps/baton created")
        .doesNotContain("Warning");
  }

  @Test
  @Order(3)
  void aRestartOfTheLeaderCostsNoRole() throws Throwable {
    ActiveRole.assertUnchangedBy(
        JOBS, () -> shell("kubectl -n baton delete pod " + status().getLeaderId()));
  }

  @Test
  @Order(4)
  void aReleaseThatExitsAtOnceStallsWhileAnOldPodWorks() throws InterruptedException {
    new Releases(JOBS).assertStallsAndIsUndone("fails");
  }

  @Test
  @Order(5)
  void aColdStandbyWithoutJavaTakesOver() throws InterruptedException {
    assertThat(
            JOBS.kubectl("exec deploy/jobs -c jobs -- find / -xdev -name java -o -name libjvm.so"))
        .isEmpty();
    ActiveRole.await(JOBS).assertFailoverAfterDeletion().assertFailoverAfterCrash();
  }
}
