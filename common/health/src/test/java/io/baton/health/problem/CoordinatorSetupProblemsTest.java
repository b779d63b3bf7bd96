package io.baton.health.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.CoordinatorCondition;
import io.baton.proto.v1.CoordinatorSetup;
import io.baton.proto.v1.GetStatusResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the problems that follow from the coordinators' number, settings, clocks and distance. */
class CoordinatorSetupProblemsTest {
  private final GetStatusResponse.Builder status =
      GetStatusResponse.newBuilder().setLeaderId("n1").setFeatureLevel(7).setAtMillis(1);

  @Test
  void oneCoordinatorIsAProblemOnlyIfItIsConfiguredForMore() {
    CoordinatorSetup.Builder setup = start(1).getSetupBuilder();
    assertThat(listed()).containsExactly("NOTE single-coordinator");

    setup.setConfiguredCoordinators(3);
    assertThat(listed()).containsExactly("WARNING no-redundancy");
  }

  @Test
  void theOnlyCoordinatorNeedsBackupsThatOutliveItsDataDirectory() {
    CoordinatorCondition.Builder only = start(1);
    only.getBackupBuilder().setInDataDirectory(true);
    assertThat(listed()).containsExactly("WARNING no-backup n1", "NOTE single-coordinator");

    only.clearBackup();
    assertThat(listed()).containsExactly("WARNING no-backup n1", "NOTE single-coordinator");
  }

  @Test
  void threeCoordinatorsMayKeepBackupsInTheirDataDirectories() {
    start(3);
    status.getConditionsBuilder(0).getBackupBuilder().setInDataDirectory(true);
    assertThat(listed()).isEmpty();
  }

  @Test
  void anOpenPortIsAWarning() {
    start(1).getSetupBuilder().setExposed(true);
    assertThat(listed()).contains("WARNING insecure");
  }

  @Test
  void aDevelopmentServerRaisesNoAlarm() {
    CoordinatorCondition.Builder only = start(1);
    only.getBackupBuilder().setInDataDirectory(true);
    only.getSetupBuilder().setExposed(true).setDevelopment(true);
    assertThat(listed()).containsExactly("NOTE single-coordinator", "NOTE insecure");
  }

  @Test
  void twoVotersAreAProblemAtOnce() {
    start(2);
    assertThat(listed()).containsExactly("WARNING even-number");
  }

  @Test
  void aRollingChangeIsANoteForAnHour() {
    start(4).getSetupBuilder().setVersion("0.6.0").setTlsMode("accept");
    assertThat(listed())
        .containsExactly(
            "NOTE even-number", "NOTE versions-differ", "NOTE settings-differ tls.mode");

    problems()
        .forEach(each ->
            status
                .addProblemOnsetsBuilder()
                .setCode(each.code().id())
                .setSubject(each.subject())
                .setSinceMillis(1));
    status.setAtMillis(3_600_001);
    assertThat(listed()).hasSize(3).allMatch(each -> each.startsWith("WARNING"));
  }

  @Test
  void theLevelCanBeRaisedOnlyIfEveryCoordinatorIsKnownToSupportIt() {
    CoordinatorCondition.Builder third = start(3);
    status.setFeatureLevel(6);
    assertThat(listed()).containsExactly("NOTE level-raisable");

    third.getSetupBuilder().setVersion("0.6.0").setLatestLevel(6);
    assertThat(listed()).containsExactly("NOTE versions-differ");
  }

  @Test
  void theLastReportOfAStoppedCoordinatorDoesNotCount() {
    CoordinatorCondition.Builder third = start(3).putRoundTripMicros("n2", 200_000);
    third.getSetupBuilder().setExposed(true);
    third.getClocksBuilder().getAheadMillisBuilder().setLow(3_000).setHigh(3_010);
    assertThat(listed())
        .containsExactly("WARNING election-tight", "WARNING clock-offset n3", "WARNING insecure");

    status.getCoordinatorsBuilder(2).setRaftRole("UNREACHABLE");
    assertThat(listed()).containsExactly("WARNING coordinator-down n3");
  }

  @Test
  void aClusterThatRequiresTlsWarnsUntilItEnforcesAccessControl() {
    start(3);
    status.setAccessEnforced(false);
    assertThat(listed()).as("without TLS").isEmpty();

    status.getConditionsBuilderList().forEach(each -> each.getSetupBuilder().setTlsMode("require"));
    assertThat(listed()).containsExactly("WARNING access-open");

    status.setAccessEnforced(true);
    assertThat(listed()).isEmpty();

    status.clearAccessEnforced();
    assertThat(listed()).as("from a coordinator of 0.6.0").isEmpty();
  }

  @Test
  void anAddressAtWhichAnotherCoordinatorRespondsIsListed() {
    start(3).clearSetup().setAddressTakenBy("n2");
    assertThat(listed()).containsExactly("WARNING address-taken n3");
  }

  /** Adds healthy coordinators, and returns the report of the last one. */
  private CoordinatorCondition.Builder start(int voters) {
    for (int i = 1; i <= voters; i++) {
      status
          .addCoordinatorsBuilder()
          .setId("n" + i)
          .setVoter(true)
          .setRaftRole(i == 1 ? "LEADER" : "FOLLOWER");
      status
          .addConditionsBuilder()
          .setCoordinatorId("n" + i)
          .getSetupBuilder()
          .setVersion("0.7.0")
          .setLatestLevel(7)
          .setElectionMinMillis(300)
          .setConfiguredCoordinators(voters);
      status.getConditionsBuilder(i - 1).getBackupBuilder().setDirectory("/var/backups/baton");
    }
    return status.getConditionsBuilder(voters - 1);
  }

  private List<Problem> problems() {
    return Problems.of(ProblemFacts.of(status.build(), List.of())).all();
  }

  private List<String> listed() {
    return problems().stream()
        .map(each -> (each.severity() + " " + each.code().id() + " " + each.subject()).strip())
        .toList();
  }
}
