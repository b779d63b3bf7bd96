package io.baton.health.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.files.internal.ConditionCodec;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.HolderFault;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.Obstacle;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.Role;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what follows from conditions and track records. Member a is active, and b its standby. */
class MemberProblemsTest {

  private final GetStatusResponse.Builder status = GetStatusResponse.newBuilder();
  private final Group.Builder group = status.addGroupsBuilder().setName("web").setCandidates(1);
  private final Lease.Builder lease = group.addLeasesBuilder().setMember("a").setStarted(true);
  private final Member.Builder a = member("a").setEpoch(1).setRole(Role.ROLE_ACTIVE);
  private final Member.Builder b = member("b");

  @ParameterizedTest
  @CsvSource({
    "SERVICE,      FAILING,   member-unhealthy",
    "CHECK,        FAILING,   member-unhealthy",
    "PART_OF_WORK, FAILING,   member-unhealthy",
    "OTHER_WORK,   FAILING,   member-unhealthy",
    "OTHER_WORK,   CRASHED,   crash-loop",
    "OTHER_WORK,   HUNG,      work-stuck",
    "SILENCE,      HUNG,      work-silent",
    "CHECK,        UNCHECKED, check-not-run",
    "WORK,         UNCHECKED, check-not-run",
    "WORK,         STARTING,  starting",
    "SERVICE,      STARTING,  starting",
    "ROLE_REQUEST, FAILING,   role-unused",
    "STOP,         FAILING,   unit-not-stopped",
    "STOP,         UNCHECKED, role-uncertain",
    "STANDBY,      UNCHECKED, command-stopped"
  })
  void aConditionOfAWorkingHolderIsAWarning(Source source, Kind kind, String code) {
    report(a, source, kind, "the evidence");

    assertThat(listed()).containsExactly("WARNING " + code + " a");
    assertThat(problems().getFirst().text()).contains("a of web", "the evidence");
  }

  @Test
  void aStandbyThatIsSyncingOrDoesNotAskForTheRoleHasNoProblemOfItsOwn() {
    report(b, Source.DATA, Kind.STARTING, "copying");
    report(b, Source.ROLE_REQUEST, Kind.FAILING, "");
    report(a, Source.ROLE_REQUEST, Kind.STARTING, "uses only locks");

    assertThat(listed()).isEmpty();
  }

  @Test
  void oneConditionHidesNoOther() {
    report(b, Source.CHECK, Kind.FAILING, "check db: refused");
    report(b, Source.SERVICE, Kind.FAILING, "the cache is cold");
    report(b, Source.CHECK, Kind.UNCHECKED, "check disk is not run");

    assertThat(listed()).containsExactly("WARNING member-unhealthy b", "WARNING check-not-run b");
    assertThat(problems().getFirst().text()).contains("check db: refused", "the cache is cold");
  }

  @Test
  void theTextOfAConditionDecidesNothing() {
    report(a, Source.SERVICE, Kind.FAILING, "stalled: replica is behind");
    a.setReadiness(Readiness.READINESS_UNHEALTHY).setReadinessDetail("stalled: replica is behind");
    b.setFailures(0).setReadinessDetail("stuck: a note of a member without conditions");

    assertThat(listed()).containsExactly("WARNING member-unhealthy a");
  }

  @Test
  void workThatFailsAsAWholeIsDownAndNamedOnce() {
    report(a, Source.WORK, Kind.FAILING, "Billing.run has failed 65 times");
    lease.setFault(HolderFault.HOLDER_FAULT_KEEPS_FAILING);

    assertThat(listed()).containsExactly("DOWN not-working");
    assertThat(problems().getFirst().text()).contains("a keeps failing", "65 times");
  }

  @Test
  void aSlowStartNamesItsDurationAndWhatItWaitsFor() {
    lease.setStarted(false).setGrantedAtMillis(1_000);
    a.setRole(Role.ROLE_PASSIVE);
    report(a, Source.WORK, Kind.STARTING, "waits for check http");
    status.setAtMillis(131_000);

    assertThat(listed()).containsExactly("DOWN no-active");
    assertThat(problems().getFirst().text()).contains("starting", "2m 10s", "check http");
  }

  @Test
  void aLoopIsReportedWhileItsWorkRunsAndBetweenTwoTries() {
    a.setFailures(3).setFailureDetail("exit status 1");
    assertThat(listed()).isEmpty();

    a.setFailures(4);
    assertThat(listed()).containsExactly("WARNING crash-loop a");
    assertThat(problems().getFirst().text()).contains("4 times", "exit status 1");

    group.clearLeases();
    report(a.clearEpoch().clearRole(), Source.WORK, Kind.CRASHED, "exit status 1");
    assertThat(listed()).containsExactly("DOWN no-active", "WARNING crash-loop a");
  }

  /** The incident lasted for 100 s, of which the work ran for the given time. */
  @ParameterizedTest
  @CsvSource({"9,  0, 20, NOTE", "9,  0,  6, WARNING", "9, 45, 20, WARNING", "0,  0, 20, WARNING"})
  void workThatRunsAgainIsANoteOnceItHasOutlastedItsLoop(
      int failedStarts, long ranSeconds, long runsSeconds, Severity severity) {
    a.setFailures(10);
    group
        .getLastIncidentBuilder()
        .setSuccessor("a")
        .setStops(1)
        .setFailedStarts(failedStarts)
        .setStoppedAtMillis(100_000)
        .setResumedAtMillis(200_000)
        .setMinDowntimeMillis(100_000 - 1_000 * ranSeconds);
    status.setAtMillis(200_000 + 1_000 * runsSeconds);

    assertThat(problems().getFirst().line())
        .contains("works again", "10 times")
        .doesNotContain("keeps failing", "fix the cause");
    assertThat(listed()).containsExactly(severity + " crash-loop a");

    lease.setUnconfirmed(true);
    assertThat(listed()).containsExactly("WARNING crash-loop a");
    assertThat(problems().getFirst().text()).contains("keeps failing");
  }

  @Test
  void aFailedStartIsNoHandover() {
    group.setMembersPresent(2).setMembersReady(2);
    lease.setStarted(false).setRevokedAtRevision(9);
    a.setFailures(2).clearRole();
    assertThat(problems().getFirst().line())
        .contains("the work has failed on a", "log of a")
        .doesNotContain("handover", "another member");

    group.clearLeases().addHeldBackBuilder().setRule("SLOT_BACKOFF");
    report(a.clearEpoch(), Source.WORK, Kind.CRASHED, "exit status 1");
    assertThat(problems().getFirst().line()).contains("the work has failed on a", "log of a");

    group.getHeldBackBuilder(0).setRule("MANUAL");
    assertThat(problems().getFirst().line()).contains("held back by MANUAL", "baton failover");
  }

  @Test
  void theFailuresOfAStandbyCountOnlyWhileTheyAreAnObstacle() {
    b.setFailures(7);
    assertThat(listed()).isEmpty();

    b.setObstacle(Obstacle.OBSTACLE_CANNOT_START);
    assertThat(listed()).containsExactly("WARNING no-standby", "WARNING cannot-start b");
  }

  @Test
  void aHolderThatDoesNotWorkFillsNoSlot() {
    group.getSpecBuilder().setMode(Mode.MODE_N_ACTIVE).setSlots(2);
    group.addLeasesBuilder().setSlot(1).setMember("b").setStarted(true);
    lease.setFault(HolderFault.HOLDER_FAULT_KEEPS_FAILING);
    report(a, Source.WORK, Kind.FAILING, "Billing.run has failed 65 times");

    assertThat(listed()).containsExactly("WARNING slots-unfilled", "WARNING member-unhealthy a");
  }

  @Test
  void leasesThatKeepLapsingAreNoCrashLoop() {
    status
        .addRecentFailuresBuilder()
        .setGroup("web")
        .setCause(Cause.CAUSE_LAPSED)
        .addAllAtMillis(List.of(0L, 1L, 2L, 3L));
    assertThat(listed()).containsExactly("WARNING leases-lost");

    a.setFailures(4);
    assertThat(listed()).as("lapses have a cause of their own").hasSize(2);

    status.getRecentFailuresBuilder(0).setCause(Cause.CAUSE_SERVICE_FAILED);
    assertThat(listed()).containsExactly("WARNING crash-loop a");
  }

  private static void report(Member.Builder member, Source source, Kind kind, String text) {
    member.addAllConditions(ConditionCodec.encode(List.of(new Condition(source, kind, text))));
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
