package io.baton.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.cli.text.Display;
import io.baton.operator.ExitCode;
import io.baton.proto.v1.DiskExamination;
import io.baton.proto.v1.Replication;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the thresholds of the doctor's checks, with values on both sides of each. */
final class MeasurementsTest {
  private static final Duration YEAR = Duration.ofDays(365);

  private final ClusterFactsFixture cluster = new ClusterFactsFixture();

  @Test
  void reportsTheWallClockThatDiffersFromTheMajority() {
    cluster.clocks.put("n2", ClusterFactsFixture.clock(900, 1, 2));
    assertThat(cluster.findingIds()).isEmpty();

    cluster.clocks.put("n2", ClusterFactsFixture.clock(-1_800, 1, 2));
    assertThat(cluster.onlyFindingText()).contains("of n2 is 1.80 s behind", "run NTP on n2");
  }

  @Test
  void aRowThatIsNotOkNamesItsReason() {
    cluster.clocks.put("n2", ClusterFactsFixture.clock(-1_800, 1, 2));

    assertThat(AssessmentText.render(cluster.assessment(), new Display(200, false)))
        .containsPattern("clocks +WARNING +clock-offset ");
  }

  @Test
  void reportsTheLocalClockIfAllCoordinatorsAgree() {
    cluster.clocks.replaceAll((id, right) -> ClusterFactsFixture.clock(5_000, 1, 2));

    assertThat(cluster.findingIds()).containsExactly("clock-offset this machine");
    assertThat(cluster.assessment().code()).isEqualTo(ExitCode.OK);
  }

  @Test
  void aSlowResponseNeitherCausesNorHidesAClockFinding() {
    cluster.clocks.put("n1", ClusterFactsFixture.clock(2_000, 1.02, 4_000).subList(0, 1));
    cluster.clocks.put("n2", ClusterFactsFixture.clock(0, 1.02, 100));
    assertThat(cluster.findingIds()).isEmpty();

    cluster.clocks.put("n3", ClusterFactsFixture.clock(3_000, 1, 2));
    assertThat(cluster.findingIds()).containsExactly("clock-offset n3");
  }

  @Test
  void aMonotonicClockMayUseHalfOfTheDriftBound() {
    cluster.clocks.put("n3", ClusterFactsFixture.clock(0, 1.004, 1));
    assertThat(cluster.findingIds()).isEmpty();

    cluster.clocks.put("n3", ClusterFactsFixture.clock(0, 0.993, 1));
    assertThat(cluster.onlyFindingText())
        .contains("of n3 runs 0.7 % slower", "two members may be active");
  }

  @Test
  void clockRatesAreNotCheckedIfResponsesAreTooSlow() {
    assertThat(clocks()).contains("rates within 0.");

    cluster.clocks.put("n2", ClusterFactsFixture.clock(0, 1.02, 100));
    assertThat(clocks()).contains("rates not checked");
  }

  private String clocks() {
    return cluster.assessment().subjects().stream()
        .filter(subject -> subject.name().equals("clocks"))
        .findFirst()
        .orElseThrow()
        .measured();
  }

  @Test
  void aSingleSlowFsyncIsNotReported() {
    DiskExamination.Builder disk = cluster.examineResponse("n2").getDiskBuilder();
    disk.setFsyncMicros(0, 800_000);
    assertThat(cluster.findingIds()).isEmpty();

    disk.setFsyncMicros(1, 60_000);
    assertThat(cluster.onlyFindingText()).contains("an fsync on n2 takes 60 ms", "SSD");
  }

  @Test
  void reportsStalledAndFailingDisks() {
    cluster.examineResponse("n2").getDiskBuilder().clearFsyncMicros().clearFreeBytes();
    cluster
        .examineResponse("n3")
        .getDiskBuilder()
        .clearFsyncMicros()
        .clearFreeBytes()
        .setFailure("EIO");

    assertThat(cluster.findingIds()).containsExactly("disk-failing n2", "disk-failing n3");
  }

  @Test
  void diskSpaceIsLowBelowTwiceTheWatermark() {
    cluster.examineResponse("n1").getDiskBuilder().setFreeBytes(512 * ClusterFactsFixture.MB);
    cluster.examineResponse("n2").getDiskBuilder().setFreeBytes(511 * ClusterFactsFixture.MB);
    cluster.examineResponse("n3").getDiskBuilder().setFreeBytes(255 * ClusterFactsFixture.MB);

    assertThat(cluster.findingIds()).containsExactly("disk-low n2", "disk-full n3");
  }

  @Test
  void aTtlHasToLeaveRoomForThreeRenewals() {
    cluster.roundMicros = List.of(1_100_000L, 1_100_000L, 4_000_000L);
    assertThat(cluster.findingIds()).isEmpty();

    cluster.roundMicros = List.of(1_500_000L);
    assertThat(cluster.onlyFindingText())
        .contains("takes 1.50 s", "web (5s)", "baton group set web --ttl 7s");

    cluster.status.setMaxTtlMillis(6_000);
    assertThat(cluster.onlyFindingText()).contains("reduce the latency").doesNotContain("--ttl");
  }

  @Test
  void theReportNamesOnlyTheFirstOfManyGroupsWithOneProblem() {
    for (int i = 0; i < 7; i++) {
      cluster.status.addGroups(
          ClusterFactsFixture.group("g" + i, 3_000 - i).addWarnings("below the safe TTL"));
    }
    cluster.status.addGroups(ClusterFactsFixture.group("just", 3_500));

    assertThat(cluster.findings()).hasSize(7);
    assertThat(AssessmentText.render(cluster.assessment(), Display.PLAIN))
        .contains("baton group set g4 --ttl 3.5s", "Code: ttl-unsafe", "2 more findings")
        .doesNotContain("set g5");
  }

  @Test
  void coordinatorsThatAreFarApartNeedLongerElectionTimeouts() {
    cluster.changeLinksTo("n3", way -> way.setRoundTripMicros(150_000));
    assertThat(cluster.findingIds()).isEmpty();

    cluster.changeLinksTo("n3", way -> way.setRoundTripMicros(240_000));
    assertThat(cluster.onlyFindingText())
        .contains("to n3 takes 240 ms", "election-timeout to 1s..2s");
  }

  @Test
  void reportsACertificateAMonthBeforeExpiryOrInTheLastQuarterOfAShortLifetime() {
    cluster.certificates.put(
        "n1", List.of(ClusterFactsFixture.certificate("a", YEAR, Duration.ofDays(31))));
    cluster.certificates.put(
        "n2",
        List.of(ClusterFactsFixture.certificate("b", Duration.ofHours(16), Duration.ofHours(8))));
    assertThat(cluster.findingIds()).isEmpty();

    cluster.certificates.put(
        "n1", List.of(ClusterFactsFixture.certificate("a", YEAR, Duration.ofDays(29))));
    cluster.certificates.put(
        "n2",
        List.of(ClusterFactsFixture.certificate("b", Duration.ofHours(19), Duration.ofHours(5))));
    cluster.certificates.put(
        "", List.of(ClusterFactsFixture.certificate("c", Duration.ofDays(-1), YEAR)));
    assertThat(cluster.findingIds())
        .containsExactly("certificate-ending a", "certificate-ending b", "certificate-early c");
  }

  @Test
  void anExpiringCaIsOneFindingForAllItsUsers() {
    for (String id : List.of("n1", "n2", "")) {
      cluster.certificates.put(
          id, List.of(ClusterFactsFixture.certificate("ca", YEAR, Duration.ofDays(3))));
    }

    assertThat(cluster.onlyFindingText())
        .contains("used by n1, n2, this CLI, expires in 3d", "certs renew");
  }

  @Test
  void reportsAnUpgradeUntilTheFeatureLevelIsRaised() {
    cluster.status.setFeatureLevel(6);
    cluster.contacts.put(
        "n3:7000",
        ClusterFactsFixture.successfulContact(
            "n3:7000", "n3", cluster.status.build().toBuilder().setLatestLevel(6).build()));
    cluster.versions.put("n3", "0.6.0");
    cluster.unexamined.put("n3", new ContactFailure(ContactFailure.Kind.SILENT, ""));
    assertThat(cluster.findingIds()).containsExactly("coordinator-busy n3", "versions-differ");

    cluster.contacts.clear();
    cluster.versions.clear();
    cluster.unexamined.clear();
    assertThat(cluster.onlyFindingText()).contains("baton cluster raise-level");

    cluster.kill(3);
    assertThat(cluster.findingIds()).containsExactly("coordinator-down n3");
  }

  @Test
  void reportsSettingsThatDifferBetweenCoordinators() {
    cluster.examineResponse("n2").setElectionMaxMillis(900).setTlsMode("prefer").setExposed(true);

    assertThat(cluster.findingIds())
        .containsExactly(
            "settings-differ timing.election-timeout", "settings-differ tls.mode", "insecure");
  }

  @Test
  void aReplicatedGroupIsReportedWhileItBlocksWrites() {
    var group = ClusterFactsFixture.group("db", 5_000);
    group.getReplicationBuilder().setMode(Replication.REPLICATION_SYNCHRONOUS);
    group.getSpecBuilder().setMinInSync(2);
    cluster.status.clearGroups().addGroups(group);
    assertThat(cluster.onlyFindingText()).contains("writes are blocked");
    assertThat(cluster.assessment().code()).isEqualTo(ExitCode.DOWN);
  }

  @Test
  void aGroupWithoutAnActiveMemberIsDownAsInStatus() {
    cluster.status.addGroups(ClusterFactsFixture.group("alone", 5_000).setCandidates(0));
    assertThat(cluster.onlyFindingText()).startsWith("alone has no standby that could take over");
    assertThat(cluster.assessment().code()).isEqualTo(ExitCode.WARNING);

    cluster.status.addGroups(ClusterFactsFixture.group("empty", 5_000).clearLeases());
    assertThat(cluster.findingIds()).containsExactly("group-problem alone", "no-active empty");
    assertThat(cluster.assessment().code()).isEqualTo(ExitCode.DOWN);
  }
}
