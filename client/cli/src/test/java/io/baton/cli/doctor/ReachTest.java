package io.baton.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.operator.ExitCode;
import io.baton.proto.v1.GetStatusResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the doctor's findings about reachable and unreachable coordinators. */
final class ReachTest {
  private final Patient patient = new Patient();

  @Test
  void aHealthyClusterGivesNoFinding() {
    assertThat(patient.found()).isEmpty();
    assertThat(patient.assessment().code()).isEqualTo(ExitCode.OK);
    assertThat(new Patient(1).found()).isEmpty();
    assertThat(new Patient(5).found()).isEmpty();
  }

  @Test
  void aDeadCoordinatorIsOneFindingAndNotOneForEachPort() {
    patient.kill(3);

    assertThat(patient.said())
        .contains(
            "n3 does not respond at n3:7000",
            "one more failure would lose the quorum",
            "restart it");
    assertThat(patient.assessment().code()).isEqualTo(ExitCode.WARNING);
  }

  @Test
  void withoutAMajorityThereIsNoQuorum() {
    patient.kill(2);
    patient.kill(3);
    patient.roundMicros = List.of();

    assertThat(patient.found())
        .containsExactly("no-quorum", "coordinator-down n2", "coordinator-down n3");
    assertThat(patient.assessment().code()).isEqualTo(ExitCode.NO_LEADER);
  }

  @Test
  void allMayRunWithoutALeader() {
    patient.roundMicros = List.of();

    assertThat(patient.found()).containsExactly("no-leader");
  }

  @Test
  void whoIsReachedByOthersIsNotDeadThoughThisMachineHearsNothing() {
    patient.meets("n1:7000", ContactFailure.Kind.SILENT);
    patient.meets("n3:7000", ContactFailure.Kind.UNKNOWN_HOST);
    patient.coordinator(3).setRaftRole("UNKNOWN");
    patient.roundMicros = List.of();

    assertThat(patient.found())
        .containsExactly("api-unreachable n1", "api-unreachable n3", "leader-unreachable n1");
    assertThat(patient.findings().get(0).advice()).contains("firewall");
    assertThat(patient.findings().get(1).advice()).contains("can resolve it");
  }

  @Test
  void whereNobodyAnswersEachEndpointHasItsReason() {
    patient.endpoints.forEach(address -> patient.meets(address, ContactFailure.Kind.CLOSED));
    patient.roundMicros = List.of();

    assertThat(patient.found()).startsWith("nobody-answers", "api-unreachable n1:7000").hasSize(4);
    assertThat(patient.assessment().code()).isEqualTo(ExitCode.UNREACHABLE);
  }

  @Test
  void aShutRaftPortIsNamedOnceWithAllWhoMissIt() {
    patient.waysTo("n2", way -> way.setRaftFailure("refused"));

    assertThat(patient.said()).contains("Raft port of n2", "n2:7002: refused (n1, n3)");
  }

  @Test
  void aCoordinatorThatIsStartingHasNoRaftPortYet() {
    patient.meets("n2:7000", ContactFailure.Kind.STARTING);
    patient.waysTo("n2", way -> way.setRaftFailure("refused"));

    assertThat(patient.found()).containsExactly("coordinator-starting n2");
  }

  @Test
  void followersThatRunMayStillNotFollow() {
    Patient five = new Patient(5);
    five.coordinator(2).setRaftRole("UNREACHABLE");
    five.coordinator(3).setMatchIndex(10);
    five.coordinator(4).setVoter(false);

    assertThat(five.found())
        .containsExactly(
            "coordinator-unheard n2",
            "coordinator-behind n3",
            "coordinator-without-vote n4",
            "even-number");
  }

  @Test
  void anEvenNumberSurvivesNoMoreThanOneFewer() {
    assertThat(new Patient(4).said()).contains("the loss of 1, the same as 3 voters");
    assertThat(new Patient(2).said()).contains("the loss of none").doesNotContain("remove");
  }

  @Test
  void endpointsThatAreGoneRemovedOrForeignAreStale() {
    patient.endpoints.addAll(List.of("gone:1", "removed:1", "foreign:1", "alias:1"));
    GetStatusResponse ours = patient.status.build();
    GetStatusResponse theirs = ours.toBuilder().setClusterId("c-2").setRevision(99).build();
    patient.meets("gone:1", ContactFailure.Kind.CLOSED);
    patient.contacts.put("removed:1", Patient.answer("removed:1", "n0", ours));
    patient.contacts.put("foreign:1", Patient.answer("foreign:1", "n1", theirs));
    patient.contacts.put("alias:1", Patient.answer("alias:1", "n1", ours));

    assertThat(patient.found())
        .containsExactly(
            "endpoint-stale gone:1", "endpoint-stale removed:1", "endpoint-foreign foreign:1");
    assertThat(patient.findings())
        .allMatch(each -> each.advice().contains("BATON_ENDPOINTS=n1:7000,n2:7000,n3:7000 "));
  }

  @Test
  void tooFewEndpointsAreANoteUnlessTheyAreOneCalls() {
    patient.endpoints.remove("n3:7000");
    assertThat(patient.said()).contains("BATON_ENDPOINTS does not include n3");
    assertThat(patient.assessment().code()).isEqualTo(ExitCode.OK);

    patient.standing = false;
    assertThat(patient.found()).isEmpty();
  }

  @Test
  void anAddressMayLeadToAnotherCoordinator() {
    patient.contacts.put("n3:7000", Patient.answer("n3:7000", "n2", patient.status.build()));

    assertThat(patient.said()).contains("the address of n3, but the response came from n2");
  }

  @Test
  void oneRefusalByAllIsOneFinding() {
    patient.endpoints.forEach(address -> patient.meets(address, ContactFailure.Kind.UNPROVEN));
    patient.roundMicros = List.of();

    assertThat(patient.said())
        .contains("n1:7000, n2:7000, n3:7000: test failure", "BATON_CREDENTIALS");
    assertThat(patient.assessment().code()).isEqualTo(ExitCode.PERMISSION);
  }

  @Test
  void aCertificateThatIsNotAcceptedIsBlamedForItsTimeItsAuthorityOrItsHost() {
    Duration year = Duration.ofDays(365);
    CertificateFacts valid = Patient.certificate("coordinator-n3", year, year);
    CertificateFacts expired = Patient.certificate("coordinator-n3", year, Duration.ofHours(-1));

    shows(expired, false);
    assertThat(patient.found()).containsExactly("certificate-expired coordinator-n3");
    shows(valid, false);
    assertThat(patient.found()).containsExactly("certificate-untrusted n3");
    shows(valid, true);
    assertThat(patient.said()).contains("for n2, not for n3", "issue coordinator-n3 --host n2,n3");
  }

  private void shows(CertificateFacts certificate, boolean trusted) {
    patient.meets(
        "n3:7000",
        ContactFailure.Kind.DISTRUSTED,
        Optional.of(new ContactResult.Shown(certificate, trusted)));
  }
}
