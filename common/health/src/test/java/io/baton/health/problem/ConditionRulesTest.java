package io.baton.health.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.AgentPermissions;
import io.baton.proto.v1.BackupCondition;
import io.baton.proto.v1.CertificateValidity;
import io.baton.proto.v1.CoordinatorCondition;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.RefusalCause;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the rules for the facts that coordinators observe, where real processes would need days.
 */
final class ConditionRulesTest {
  private static final long DAY = Duration.ofDays(1).toMillis();
  private static final long NOW = 1_000 * DAY;

  private final GetStatusResponse.Builder status =
      GetStatusResponse.newBuilder()
          .setAtMillis(NOW)
          .setLeaderId("n1")
          .addGroups(Group.newBuilder().setName("web"));

  private List<Problem> problems(Area area) {
    return Problems.of(ProblemFacts.of(status.build(), List.of())).all().stream()
        .filter(problem -> problem.code().area() == area)
        .toList();
  }

  private Severity ofMemberCertificate(
      int lifetimeDays, long confirmedMillis, boolean showsRenewal) {
    status
        .clearMemberCertificates()
        .addMemberCertificatesBuilder()
        .addGroups("web")
        .setConfirmedMillis(confirmedMillis)
        .setShowsRenewal(showsRenewal)
        .setCertificate(
            CertificateValidity.newBuilder()
                .setName("shop")
                .setNotBeforeMillis(NOW - lifetimeDays * DAY)
                .setRenewByMillis(NOW - 10 * DAY)
                .setNotAfterMillis(NOW - 1));
    Problem problem = problems(Area.CERTIFICATES).get(0);
    assertThat(problem.key()).isEqualTo(new Problem.Key("certificate-expired", "web", "shop"));
    return problem.severity();
  }

  @Test
  void anUnreportedCertificateIsANoteIfItMayHaveBeenRenewedAutomatically() {
    assertThat(ofMemberCertificate(90, NOW, true)).isEqualTo(Severity.WARNING);
    assertThat(ofMemberCertificate(90, NOW - 50 * DAY, false)).isEqualTo(Severity.NOTE);
    assertThat(ofMemberCertificate(90, NOW - DAY, false)).isEqualTo(Severity.WARNING);
    assertThat(ofMemberCertificate(365, NOW - 50 * DAY, false)).isEqualTo(Severity.WARNING);
  }

  @Test
  void aFailingSlotIsNamedWithItsMembersAndItsError() {
    Group.Builder group = status.getGroupsBuilder(0);
    group
        .addFailingSlotsBuilder()
        .setSlot(7)
        .setFailures(3)
        .addMembers("a")
        .addMembers("b")
        .setDetail("corrupt");
    group.addFailingSlotsBuilder().setSlot(9).setFailures(2);

    assertThat(problems(Area.GROUPS))
        .filteredOn(problem -> problem.code() == ProblemCode.SLOT_FAILING)
        .singleElement()
        .asString()
        .contains("slot 7 of web has failed 3 times, on a", "(corrupt); 1 more: 9");
  }

  @Test
  void aBackupIsOverdueByItsCoordinatorsOwnClock() {
    CoordinatorCondition.Builder condition =
        status
            .addConditionsBuilder()
            .setCoordinatorId("n2")
            .setBackup(BackupCondition.newBuilder().setIntervalMillis(DAY).setStartedMillis(DAY));
    condition.setAtMillis(3 * DAY);
    assertThat(problems(Area.DISKS)).isEmpty();
    condition.setAtMillis(4 * DAY);
    assertThat(problems(Area.DISKS))
        .extracting(Problem::code)
        .containsExactly(ProblemCode.BACKUP_OVERDUE);
  }

  @Test
  void aDiskBelowItsWatermarkIsFull() {
    status
        .addConditionsBuilder()
        .setCoordinatorId("n1")
        .getDiskBuilder()
        .setFreeBytes(1)
        .setWatermarkBytes(2);

    assertThat(problems(Area.DISKS))
        .extracting(Problem::key)
        .containsExactly(new Problem.Key("disk-full", "", "n1"));
  }

  @Test
  void aDenialForAMissingGroupIsTheClustersAndItsCommandIsSafeToPaste() {
    status
        .addRefusalsBuilder()
        .setCause(RefusalCause.REFUSAL_CAUSE_DENIED)
        .setKnown(true)
        .setClient("a b")
        .addGroups("missing")
        .setNeeded(
            AgentPermissions.newBuilder()
                .setAccount("a b")
                .addGroups("w*")
                .addGroups("missing")
                .setMembers("*"));

    Problem problem = problems(Area.CREDENTIALS).get(0);
    assertThat(problem.group()).isEmpty();
    assertThat(problem.remedy().command())
        .isEqualTo("baton access grant NAME agent --groups 'w*,missing' --members '*'");
  }

  @ParameterizedTest
  @CsvSource({
    "240, 75, 75, ''",
    "241,  0,  0, heap-low",
    "100, 76, 10, cpu-high",
    "100, 10, 76, cpu-high",
  })
  void warnsWellBeforeTheHeapOrTheCpuRunsOut(long liveMb, int process, int core, String code) {
    status
        .addConditionsBuilder()
        .setCoordinatorId("n2")
        .getResourcesBuilder()
        .setLiveHeapBytes(liveMb << 20)
        .setMaxHeapBytes(480L << 20)
        .setProcessCpuPercent(process)
        .setCoreThreadPercent(core);

    assertThat(problems(Area.COORDINATORS))
        .filteredOn(problem -> problem.subject().equals("n2"))
        .extracting(problem -> problem.code().id())
        .isEqualTo(code.isEmpty() ? List.of() : List.of(code));
  }

  @ParameterizedTest
  @CsvSource({"90, 120, 0", "91, 120, 1", "91, 0, 0"})
  void warnsBeforeTheStateReachesItsLimit(long stateMb, long limitMb, int warnings) {
    status
        .addConditionsBuilder()
        .setCoordinatorId("n2")
        .getResourcesBuilder()
        .setStateBytes(stateMb << 20)
        .setMaxStateBytes(limitMb << 20);

    assertThat(problems(Area.COORDINATORS))
        .filteredOn(problem -> problem.code() == ProblemCode.HEAP_LOW)
        .hasSize(warnings);
  }
}
