package io.baton.health.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.Cause;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.HolderFault;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Readiness;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the problems speak of the service. Member a is active, and b is its standby. */
class WorkProblemsTest {

  private static final String DEADLOCK = "stuck: Ledger.post(Ledger.java:41)";

  private final GetStatusResponse.Builder status = GetStatusResponse.newBuilder();
  private final Group.Builder group = status.addGroupsBuilder().setName("web").setCandidates(1);
  private final Lease.Builder lease = group.addLeasesBuilder().setMember("a").setStarted(true);
  private final Member.Builder a = member("a").setEpoch(1);
  private final Member.Builder b = member("b");

  @Test
  void aGroupWhoseOnlyHolderHangsIsDown() {
    hang(a);
    lease.setFault(HolderFault.HOLDER_FAULT_HANGS);

    assertThat(listed()).containsExactly("DOWN not-working");
    assertThat(problems().get(0).line()).contains(DEADLOCK, "restart a");
  }

  @Test
  void aHolderThatHasStoppedRenewingIsAWarningWithinAMinuteWhateverTheTtl() {
    group.getSpecBuilder().setTtlMillis(600_000);
    lease.setRenewedMillisAgo(40_000);
    assertThat(listed()).isEmpty();

    lease.setRenewedMillisAgo(50_000);
    assertThat(listed()).containsExactly("WARNING holder-silent a");
    assertThat(problems().get(0).text()).contains("a of web", "50");
  }

  @Test
  void oneHungHolderOfTwoIsAWarning() {
    hang(a);
    lease.setFault(HolderFault.HOLDER_FAULT_HANGS);
    group.addLeasesBuilder().setSlot(1).setMember("b").setStarted(true);

    assertThat(listed()).containsExactly("WARNING work-stuck a");
  }

  @Test
  void aHungFormerHolderIsNoStandby() {
    hang(b);
    group.setCandidates(0);

    assertThat(listed()).containsExactly("WARNING no-standby", "WARNING work-stuck b");
    assertThat(problems().get(1).line()).contains(DEADLOCK, "restart");
  }

  @ParameterizedTest
  @CsvSource({
    "READINESS_READY, stuck: Job.run, WARNING work-stuck a",
    "READINESS_SYNCING, stuck: Job.run, WARNING work-stuck a",
    "READINESS_READY, stalled: Job.run, WARNING work-silent a",
    "READINESS_READY, unwatched: no signs, WARNING check-not-run a",
    "READINESS_UNHEALTHY, check db: refused, WARNING member-unhealthy a"
  })
  void theDetailsOfAnOlderCoordinatorAreTranslated(
      Readiness readiness, String detail, String expected) {
    a.setReadiness(readiness).setReadinessDetail(detail);

    assertThat(listed()).containsExactly(expected);
    assertThat(problems().get(0).text()).contains(detail);
  }

  @Test
  void aReleaseWithoutAStandbyBecomesAWarningAfterAnHour() {
    a.putMetadata("baton.rollout", "v0");
    b.putMetadata("baton.rollout", "v1");
    status.addProblemOnsetsBuilder().setCode("rollout-differs").setGroup("web").setSinceMillis(1);
    assertThat(listed()).containsExactly("NOTE rollout-differs");

    status.setAtMillis(Duration.ofMinutes(61).toMillis());
    assertThat(listed()).containsExactly("WARNING rollout-differs");
    assertThat(problems().get(0).text()).containsSubsequence("v0", "standbys have v1");

    member("c").putMetadata("baton.rollout", "v0");
    assertThat(listed()).isEmpty();
  }

  @Test
  void differentVersionsOfACrontabAreAWarningAtOnce() {
    a.putMetadata("baton.crontab-version", "222af3ab");
    assertThat(listed()).isEmpty();

    b.putMetadata("baton.crontab-version", "9006110e");
    assertThat(listed()).containsExactly("WARNING crontab-differs");

    b.putMetadata("baton.crontab-version", "222af3ab");
    assertThat(listed()).isEmpty();
  }

  @Test
  void theAdviceForLapsedLeasesNamesTheTtlAndTheLoad() {
    group.getSpecBuilder().setTtlMillis(1_000);
    status
        .addRecentFailuresBuilder()
        .setGroup("web")
        .setCause(Cause.CAUSE_LAPSED)
        .addAllAtMillis(List.of(0L, 1L, 2L, 3L));

    assertThat(problems().get(0).remedy().advice())
        .contains("TTL of 1", "load")
        .doesNotContain("in the service");
  }

  @ParameterizedTest
  @CsvSource({"ok ok stalled, false", "ok stalled stalled, true", "ok stalled down, true"})
  void theClusterIsDownIfNoMajorityCanWrite(String coordinators, boolean down) {
    for (String state : coordinators.split(" ", -1)) {
      String id = "n" + status.getCoordinatorsCount();
      String role = state.equals("down") ? "UNREACHABLE" : "FOLLOWER";
      status.addCoordinatorsBuilder().setId(id).setVoter(true).setRaftRole(role);
      status
          .addConditionsBuilder()
          .setCoordinatorId(id)
          .getDiskBuilder()
          .setStalledMillis(state.equals("stalled") ? 6_000 : 0);
    }

    assertThat(problems())
        .filteredOn(problem -> problem.severity() == Severity.DOWN)
        .hasSize(down ? 1 : 0)
        .allMatch(problem -> problem.text().startsWith("no failover can happen"));
  }

  private static void hang(Member.Builder member) {
    member
        .setReadiness(Readiness.READINESS_UNHEALTHY)
        .setExcludedBy("UNHEALTHY")
        .setReadinessDetail(DEADLOCK);
  }

  private Member.Builder member(String id) {
    return status.addMembersBuilder().setGroup("web").setId(id);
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
