package io.baton.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.operator.ExitCode;
import io.baton.proto.v1.DiskExamination;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the thresholds of the doctor's checks, with values on both sides of each. */
final class MeasurementsTest {
  private static final Duration YEAR = Duration.ofDays(365);

  private final Patient patient = new Patient();

  @Test
  void theWallClockThatDiffersFromMostIsBlamed() {
    patient.clocks.put("n2", Patient.clock(900, 1, 2));
    assertThat(patient.found()).isEmpty();

    patient.clocks.put("n2", Patient.clock(-1_800, 1, 2));
    assertThat(patient.said()).contains("of n2 is 1.80 s behind", "run NTP on n2");
  }

  @Test
  void whereAllCoordinatorsAgreeThisMachineIsWrong() {
    patient.clocks.replaceAll((id, right) -> Patient.clock(5_000, 1, 2));

    assertThat(patient.found()).containsExactly("clock-offset this machine");
    assertThat(patient.assessment().code()).isEqualTo(ExitCode.OK);
  }

  @Test
  void aSlowAnswerIsNoWrongClockAndHidesNone() {
    patient.clocks.put("n1", Patient.clock(2_000, 1.02, 4_000).subList(0, 1));
    patient.clocks.put("n2", Patient.clock(0, 1.02, 100));
    assertThat(patient.found()).isEmpty();

    patient.clocks.put("n3", Patient.clock(3_000, 1, 2));
    assertThat(patient.found()).containsExactly("clock-offset n3");
  }

  @Test
  void aMonotonicClockMayUseHalfOfTheDriftBound() {
    patient.clocks.put("n3", Patient.clock(0, 1.004, 1));
    assertThat(patient.found()).isEmpty();

    patient.clocks.put("n3", Patient.clock(0, 0.993, 1));
    assertThat(patient.said()).contains("of n3 runs 0.7 % slower", "two members may be active");
  }

  @Test
  void ratesThatSlowAnswersLeaveOpenAreNotCalledGood() {
    assertThat(clocks()).contains("rates within 0.");

    patient.clocks.put("n2", Patient.clock(0, 1.02, 100));
    assertThat(clocks()).contains("rates not checked");
  }

  private String clocks() {
    return patient.assessment().subjects().stream()
        .filter(subject -> subject.name().equals("clocks"))
        .findFirst()
        .orElseThrow()
        .measured();
  }

  @Test
  void oneSlowFsyncIsNoSlowDisk() {
    DiskExamination.Builder disk = patient.told("n2").getDiskBuilder();
    disk.setFsyncMicros(0, 800_000);
    assertThat(patient.found()).isEmpty();

    disk.setFsyncMicros(1, 60_000);
    assertThat(patient.said()).contains("an fsync on n2 takes 60 ms", "SSD");
  }

  @Test
  void aDiskMayStallOrFail() {
    patient.told("n2").getDiskBuilder().clearFsyncMicros().clearFreeBytes();
    patient.told("n3").getDiskBuilder().clearFsyncMicros().clearFreeBytes().setFailure("EIO");

    assertThat(patient.found()).containsExactly("disk-stalled n2", "disk-failing n3");
  }

  @Test
  void spaceIsLowFromTwiceTheWatermarkOn() {
    patient.told("n1").getDiskBuilder().setFreeBytes(512 * Patient.MB);
    patient.told("n2").getDiskBuilder().setFreeBytes(511 * Patient.MB);
    patient.told("n3").getDiskBuilder().setFreeBytes(255 * Patient.MB);

    assertThat(patient.found()).containsExactly("disk-low n2", "disk-full n3");
  }

  @Test
  void aTtlHasToLeaveRoomForThreeRenewals() {
    patient.roundMicros = List.of(1_100_000L, 1_100_000L, 4_000_000L);
    assertThat(patient.found()).isEmpty();

    patient.roundMicros = List.of(1_500_000L);
    assertThat(patient.said()).contains("takes 1.50 s", "web (5s)", "baton group set web --ttl 7s");

    patient.status.setMaxTtlMillis(6_000);
    assertThat(patient.said()).contains("reduce the latency").doesNotContain("--ttl");
  }

  @Test
  void manyGroupsBelowTheSafeTtlAreOneFinding() {
    for (int i = 0; i < 5; i++) {
      patient.status.addGroups(Patient.group("g" + i, 3_000 - i).addWarnings("below the safe TTL"));
    }
    patient.status.addGroups(Patient.group("just", 3_500));

    assertThat(patient.said()).contains("g4 (", " and 2 more", "baton group set g4 --ttl 3.5s");
  }

  @Test
  void coordinatorsThatAreFarApartNeedLongerElectionTimeouts() {
    patient.waysTo("n3", way -> way.setRoundTripMicros(150_000));
    assertThat(patient.found()).isEmpty();

    patient.waysTo("n3", way -> way.setRoundTripMicros(240_000));
    assertThat(patient.said()).contains("to n3 takes 240 ms", "election-timeout to 1s..2s");
  }

  @Test
  void aCertificateIsNamedAMonthAheadOrInTheLastQuarterOfAShortLife() {
    patient.certificates.put("n1", List.of(Patient.certificate("a", YEAR, Duration.ofDays(31))));
    patient.certificates.put(
        "n2", List.of(Patient.certificate("b", Duration.ofHours(16), Duration.ofHours(8))));
    assertThat(patient.found()).isEmpty();

    patient.certificates.put("n1", List.of(Patient.certificate("a", YEAR, Duration.ofDays(29))));
    patient.certificates.put(
        "n2", List.of(Patient.certificate("b", Duration.ofHours(19), Duration.ofHours(5))));
    patient.certificates.put("", List.of(Patient.certificate("c", Duration.ofDays(-1), YEAR)));
    assertThat(patient.found())
        .containsExactly("certificate-ending a", "certificate-ending b", "certificate-early c");
  }

  @Test
  void anAuthorityThatEndsIsOneFindingForAllWhoTrustIt() {
    for (String id : List.of("n1", "n2", "")) {
      patient.certificates.put(id, List.of(Patient.certificate("ca", YEAR, Duration.ofDays(3))));
    }

    assertThat(patient.said()).contains("used by n1, n2, this CLI, expires in 3d", "certs init");
  }

  @Test
  void anUpgradeIsNamedUntilItsLevelIsRaised() {
    patient.status.setFeatureLevel(1);
    patient.contacts.put(
        "n3:7000",
        Patient.answer(
            "n3:7000", "n3", patient.status.build().toBuilder().clearLatestLevel().build()));
    patient.versions.put("n3", "0.1.0");
    patient.unexamined.put("n3", new ContactFailure(ContactFailure.Kind.UNKNOWN_CALL, ""));
    assertThat(patient.found()).containsExactly("versions-differ", "too-old n3");

    patient.contacts.clear();
    patient.versions.clear();
    patient.unexamined.clear();
    assertThat(patient.said()).contains("baton cluster raise-level");

    patient.kill(3);
    assertThat(patient.found()).containsExactly("coordinator-down n3");
  }

  @Test
  void settingsThatHaveToBeAlikeAreCompared() {
    patient.told("n2").setElectionMaxMillis(900).setTlsMode("prefer").setExposed(true);

    assertThat(patient.found())
        .containsExactly(
            "settings-differ timing.election-timeout", "settings-differ tls.mode", "insecure");
  }

  @Test
  void aGroupWithoutAnActiveIsDownAsForTheStatus() {
    patient.status.addGroups(Patient.group("alone", 5_000).setCandidates(0));
    assertThat(patient.said()).endsWith("could take over. Try: baton status alone");
    assertThat(patient.assessment().code()).isEqualTo(ExitCode.WARNING);

    patient.status.addGroups(Patient.group("empty", 5_000).clearLeases());
    assertThat(patient.found()).containsExactly("no-active empty", "group-problem alone");
    assertThat(patient.assessment().code()).isEqualTo(ExitCode.DOWN);
  }
}
