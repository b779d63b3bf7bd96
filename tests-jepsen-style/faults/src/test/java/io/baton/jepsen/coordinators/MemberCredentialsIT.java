package io.baton.jepsen.coordinators;

import static io.baton.jepsen.coordinators.Coordinators.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.health.problem.Problem;
import io.baton.health.problem.Severity;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Lease;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Lets a member's credentials expire or be refused. The status must say so, until they are
 * replaced.
 */
@Tag(Area.COORDINATORS)
@WithTestbed
final class MemberCredentialsIT {
  private static final List<String> WORK = List.of("sleep", "3600");

  private final Testbed testbed;
  private final ProblemList problems;
  private LocalCluster cluster;
  private OperatorShell admin;
  private TestGroup group;

  MemberCredentialsIT(Testbed testbed) {
    this.testbed = testbed;
    this.problems = new ProblemList(testbed);
  }

  private void start(int coordinators) throws InterruptedException {
    cluster =
        testbed.prepareCluster(
            ClusterPlan.of(coordinators).withFlags("--timing.election-timeout=1s..2s"));
    MutualTls.require(testbed);
    cluster.startAll();
    cluster.awaitServing();
    admin = testbed.shell().with(Credentials.VARIABLE, "admin");
    group = testbed.createGroup("web", GroupSpec.newBuilder().setTtlMillis(30_000).build());
  }

  private Member member(String id, String credentials) {
    return testbed
        .member("web", id)
        .variable(Credentials.VARIABLE, testbed.directory().resolve(credentials).toString());
  }

  @Test
  @Tag(Tier.GATE)
  void anExpiringCertificateIsReportedUntilItIsReplacedWithoutARestart() throws Exception {
    start(1);
    MutualTls.admit(testbed, "shop");
    admin.run("baton certs issue shop --valid 1d");
    Member member = member("a", "shop");
    member.startActive(WORK);
    long epoch = group.group().getLeases(0).getEpoch();

    Problem ending = problems.awaitProblem("certificate-ending web shop");
    assertThat(ending.severity()).isEqualTo(Severity.WARNING);
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(member.log()).content().contains("CN=shop expires at"));

    admin.run("cp admin/tls.crt shop");
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> assertThat(member.log()).content().contains("cannot reload the credentials"));

    admin.run("baton certs issue shop --valid 1s");
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(member.log()).content().contains("CN=shop has expired"));
    member("b", "shop").start(WORK);
    assertThat(problems.awaitProblem("member-refused web shop").text()).contains("has expired");

    admin.run(ending.remedy().command());
    problems.awaitOnly("single-coordinator");
    assertThat(group.group().getLeasesList()).extracting(Lease::getEpoch).containsExactly(epoch);
    assertThat(cluster.countInLog(0, "join web as a")).isOne();
  }

  @Test
  @Tag(Tier.SOAK)
  void deniedMembersAreWarningsAndStrangersAreNotes() throws Exception {
    start(1);
    admin.run(
        """
        baton certs issue shop
        baton access grant shop agent --groups mail --timeout 1m
        baton certs init --ca other
        baton certs issue intruder --ca other
        cp admin/ca.crt intruder/ca.crt
        """);
    member("a", "shop").start(WORK);
    admin.run(
        problems.awaitProblem("member-refused web shop").remedy().command() + " --timeout 1m");
    group.awaitActive("a");
    problems.awaitNone("member-");
    assertThat(admin.run("baton access list --timeout 1m")).contains("mail");

    member("b", "intruder").start(WORK);
    Problem stranger = problems.awaitProblem("client-refused");
    assertThat(stranger.severity()).isEqualTo(Severity.NOTE);
    assertThat(stranger.line()).contains("not from a trusted CA").doesNotContain("intruder");

    // The session stream keeps its connection, so the lease survives unusable files.
    admin.run("cp intruder/tls.* shop");
    assertThat(problems.awaitProblem("member-refused web shop").text())
        .contains("not from a trusted CA");
    admin.run("baton certs issue shop");
    problems.awaitNone("member-");
    assertThat(group.actives()).containsExactly("a");
  }

  @Test
  @Tag(Tier.SOAK)
  void aFollowersRefusalsAndFailedBackupsReachTheLeader() throws Exception {
    start(3);
    int follower = (cluster.awaitLeader(TIMEOUT) + 1) % 3;
    String id = cluster.id(follower);
    MutualTls.admit(testbed, "shop");
    admin.run(
        """
        baton certs init --ca other
        baton certs issue shop --ca other
        cp admin/ca.crt shop/ca.crt
        for n in n1 n2 n3; do [ $n = %s ] || cat other/ca.crt >>coordinator-$n/ca.crt; done
        touch backups
        """
            .formatted(id));
    member("a", "shop").startActive(WORK);
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(problems.now())
                .anyMatch(problem -> problem.text().contains("is refused by " + id + ":")));
    admin.run("cat other/ca.crt >>coordinator-" + id + "/ca.crt");
    problems.awaitNone("client-refused");

    cluster.terminate(follower);
    List<String> flags =
        new ArrayList<>(
            OperatorShell.tlsFlags(testbed.directory().resolve("coordinator-" + id), "require"));
    flags.add("--backup.dir=" + testbed.directory().resolve("backups"));
    cluster.configure(follower, flags);
    cluster.start(follower);
    long since = problems.awaitProblem("backup-failed " + id).sinceMillis();
    int third = 3 - follower - cluster.awaitLeader(TIMEOUT);
    await()
        .atMost(TIMEOUT)
        .until(() ->
            problems.labels().contains("backup-failed " + id)
                && cluster.localStatus(third).orElseThrow().getConditionsList().stream()
                    .anyMatch(each -> !each.getBackup().getFailure().isEmpty()));

    cluster.terminate(follower);
    cluster.start(follower);
    cluster.awaitServing();
    Coordinators.makeLeader(testbed, cluster.id(third));
    assertThat(problems.labels()).contains("backup-failed " + id);
    assertThat(problems.awaitProblem("backup-failed " + id).sinceMillis()).isEqualTo(since);
    admin.run("rm backups");
    problems.awaitNone("backup-");
  }
}
