package io.baton.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.operator.ExitCode;
import io.baton.proto.v1.GetStatusResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the doctor's findings about reachable and unreachable coordinators. */
final class ReachabilityTest {
  private final ClusterFactsFixture cluster = new ClusterFactsFixture();

  @Test
  void aHealthyClusterGivesNoFinding() {
    assertThat(cluster.findingIds()).isEmpty();
    assertThat(cluster.assessment().code()).isEqualTo(ExitCode.OK);
    assertThat(new ClusterFactsFixture(1).findingIds()).isEmpty();
    assertThat(new ClusterFactsFixture(5).findingIds()).isEmpty();
  }

  @Test
  void aDeadCoordinatorIsOneFindingAndNotOneForEachPort() {
    cluster.kill(3);

    assertThat(cluster.onlyFindingText())
        .contains(
            "n3 does not respond at n3:7000",
            "one more coordinator failure would lose the quorum",
            "restart it");
    assertThat(cluster.assessment().code()).isEqualTo(ExitCode.WARNING);
  }

  @Test
  void namesTheRemedyForALostDiskWhetherOrNotTheCoordinatorRuns() {
    cluster.coordinator(3).setRaftRole("UNREACHABLE");
    assertThat(cluster.onlyFindingText()).contains("baton coordinator rejoin n3");

    cluster.kill(3);
    assertThat(cluster.onlyFindingText()).contains("baton coordinator rejoin n3");
  }

  @Test
  void endpointsAreNotOkIfNoneReturnsAStatus() {
    cluster.endpoints.forEach(address -> cluster.failContact(address, ContactFailure.Kind.DENIED));
    cluster.roundMicros = List.of();

    assertThat(cluster.assessment().subjects())
        .filteredOn(check -> check.name().equals("endpoints"))
        .extracting(CheckReport::result)
        .containsExactly("SKIPPED");
  }

  @Test
  void withoutAMajorityThereIsNoQuorum() {
    cluster.kill(2);
    cluster.kill(3);
    cluster.roundMicros = List.of();

    assertThat(cluster.findingIds())
        .containsExactly("no-quorum", "coordinator-down n2", "coordinator-down n3");
    assertThat(cluster.assessment().code()).isEqualTo(ExitCode.NO_LEADER);
  }

  @Test
  void reportsAMissingLeaderEvenIfAllCoordinatorsRun() {
    cluster.roundMicros = List.of();

    assertThat(cluster.findingIds()).containsExactly("no-leader");
  }

  @Test
  void aCoordinatorThatItsPeersCanReachIsUnreachableNotDown() {
    cluster.failContact("n1:7000", ContactFailure.Kind.SILENT);
    cluster.failContact("n3:7000", ContactFailure.Kind.UNKNOWN_HOST);
    cluster.coordinator(3).setRaftRole("UNKNOWN");
    cluster.roundMicros = List.of();

    assertThat(cluster.findingIds())
        .containsExactly("api-unreachable n1", "api-unreachable n3", "leader-unreachable n1");
    assertThat(cluster.findings().get(0).remedy().text()).contains("firewall");
    assertThat(cluster.findings().get(1).remedy().text()).contains("can resolve it");
  }

  @Test
  void reportsEachEndpointIfNoneResponds() {
    cluster.endpoints.forEach(address -> cluster.failContact(address, ContactFailure.Kind.CLOSED));
    cluster.roundMicros = List.of();

    assertThat(cluster.findingIds())
        .startsWith("nobody-answers", "api-unreachable n1:7000")
        .hasSize(4);
    assertThat(cluster.assessment().code()).isEqualTo(ExitCode.UNREACHABLE);
  }

  @Test
  void aClosedRaftPortIsOneFindingThatListsAllAffectedPeers() {
    cluster.changeLinksTo("n2", way -> way.setRaftFailure("refused"));

    assertThat(cluster.onlyFindingText()).contains("Raft port of n2", "n2:7002: refused (n1, n3)");
  }

  @Test
  void aCoordinatorThatIsStartingHasNoRaftPortYet() {
    cluster.failContact("n2:7000", ContactFailure.Kind.STARTING);
    cluster.changeLinksTo("n2", way -> way.setRaftFailure("refused"));

    assertThat(cluster.findingIds()).containsExactly("coordinator-starting n2");
  }

  @Test
  void reportsRunningFollowersThatAreOutOfContactLaggingOrNotVoting() {
    ClusterFactsFixture five = new ClusterFactsFixture(5);
    five.coordinator(2).setRaftRole("UNREACHABLE");
    five.coordinator(3).setMatchIndex(10);
    five.coordinator(4).setVoter(false);

    assertThat(five.findingIds())
        .containsExactly(
            "coordinator-down n2",
            "coordinator-behind n3",
            "coordinator-without-vote n4",
            "even-number");
  }

  @Test
  void reportsThatAnEvenNumberOfVotersAddsNoFaultTolerance() {
    assertThat(new ClusterFactsFixture(4).onlyFindingText())
        .contains("the loss of 1, the same as 3 voters");
    assertThat(new ClusterFactsFixture(2).onlyFindingText())
        .contains("the loss of none")
        .doesNotContain("remove");
  }

  @Test
  void endpointsThatAreGoneRemovedOrForeignAreStale() {
    cluster.endpoints.addAll(List.of("gone:1", "removed:1", "foreign:1", "alias:1"));
    GetStatusResponse ours = cluster.status.build();
    GetStatusResponse theirs = ours.toBuilder().setClusterId("c-2").setRevision(99).build();
    cluster.failContact("gone:1", ContactFailure.Kind.CLOSED);
    cluster.contacts.put(
        "removed:1", ClusterFactsFixture.successfulContact("removed:1", "n0", ours));
    cluster.contacts.put(
        "foreign:1", ClusterFactsFixture.successfulContact("foreign:1", "n1", theirs));
    cluster.contacts.put("alias:1", ClusterFactsFixture.successfulContact("alias:1", "n1", ours));

    assertThat(cluster.findingIds())
        .containsExactly(
            "endpoint-stale gone:1", "endpoint-stale removed:1", "endpoint-stale foreign:1");
    assertThat(cluster.findings())
        .allMatch(
            each -> each.remedy().text().contains("BATON_ENDPOINTS=n1:7000,n2:7000,n3:7000 "));
  }

  @Test
  void missingEndpointsAreANoteUnlessTheyWereGivenOnTheCommandLine() {
    cluster.endpoints.remove("n3:7000");
    assertThat(cluster.onlyFindingText()).contains("BATON_ENDPOINTS does not include n3");
    assertThat(cluster.assessment().code()).isEqualTo(ExitCode.OK);

    cluster.endpointsFromEnvironment = false;
    assertThat(cluster.findingIds()).isEmpty();
  }

  @Test
  void reportsAnAddressThatReachesTheWrongCoordinator() {
    cluster.contacts.put(
        "n3:7000", ClusterFactsFixture.successfulContact("n3:7000", "n2", cluster.status.build()));

    assertThat(cluster.onlyFindingText())
        .contains("the address of n3, but the response came from n2");
  }

  @Test
  void theSameRejectionByAllCoordinatorsIsOneFinding() {
    cluster.endpoints.forEach(
        address -> cluster.failContact(address, ContactFailure.Kind.UNPROVEN));
    cluster.roundMicros = List.of();

    assertThat(cluster.onlyFindingText())
        .contains("n1:7000, n2:7000, n3:7000: test failure", "BATON_CREDENTIALS");
    assertThat(cluster.assessment().code()).isEqualTo(ExitCode.PERMISSION);
  }

  @Test
  void distinguishesAnExpiredAnUntrustedAndAWrongHostCertificate() {
    Duration year = Duration.ofDays(365);
    CertificateFacts valid = ClusterFactsFixture.certificate("coordinator-n3", year, year);
    CertificateFacts expired =
        ClusterFactsFixture.certificate("coordinator-n3", year, Duration.ofHours(-1));

    presentCertificate(expired, false);
    assertThat(cluster.findingIds()).containsExactly("certificate-expired coordinator-n3");
    presentCertificate(valid, false);
    assertThat(cluster.findingIds()).containsExactly("tls-failed n3");
    presentCertificate(valid, true);
    assertThat(cluster.onlyFindingText())
        .contains("for n2, not for n3", "issue coordinator-n3 --host n2,n3");
  }

  private void presentCertificate(CertificateFacts certificate, boolean trusted) {
    cluster.failContact(
        "n3:7000",
        ContactFailure.Kind.DISTRUSTED,
        Optional.of(new ContactResult.PresentedCertificate(certificate, trusted)));
  }

  @Test
  void reportsAFollowerThatIsStuckOnlyAFewEntriesBehind() {
    cluster.coordinator(3).setMatchIndex(8_998).setLagging(true);

    assertThat(cluster.onlyFindingText()).contains("it is 2 log entries behind", "rejoin n3");
  }

  @Test
  void reportsDifferentStates() {
    cluster.kill(3);
    cluster.coordinator(2).setStateMismatch(true);
    cluster.coordinator(3).setStateMismatch(true).setDiverged(true);

    assertThat(cluster.findingIds())
        .containsExactly("state-mismatch n2", "coordinator-diverged n3");
  }
}
