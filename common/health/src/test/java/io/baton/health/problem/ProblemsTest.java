package io.baton.health.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.health.GroupHealth;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.Noted;
import io.baton.proto.v1.ProblemOnset;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.RecentFailures;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemsTest {
  @ParameterizedTest
  @CsvSource({"CAUSE_LEFT, true", "CAUSE_SESSION_EXPIRED, false"})
  void suggestsDeletingOnlyAGroupThatItsMembersHaveLeft(Cause cause, boolean suggested) {
    Group.Builder group = Group.newBuilder().setName("tenant");
    group.addVacanciesBuilder().getHandoverBuilder().setFrom("a").setCause(cause);
    GetStatusResponse status = GetStatusResponse.newBuilder().addGroups(group).build();

    assertThat(Problems.of(ProblemFacts.of(status, List.of())).all())
        .filteredOn(problem -> problem.code() == ProblemCode.NO_ACTIVE)
        .singleElement()
        .matches(problem -> problem.remedy().text().contains("delete the group") == suggested);
  }

  @Test
  void aHealthyGroupIsRelevantWhileItWaitsInAHostDrain() {
    Group.Builder waiting = Group.newBuilder().setName("orders").setCandidates(1);
    waiting.addLeasesBuilder().setGroup("orders").setStarted(true);
    GetStatusResponse.Builder status = GetStatusResponse.newBuilder().addGroups(waiting);
    assertThat(Problems.relevantGroups(ProblemFacts.of(status.build(), List.of())))
        .doesNotContain("orders");

    status.getGroupsBuilder(0).getLeasesBuilder(0).setDrainWaitsFor("mail");

    assertThat(Problems.relevantGroups(ProblemFacts.of(status.build(), List.of())))
        .contains("orders");
  }

  @Test
  void leasesWaitingInAHostDrainAreSummarizedPerGroupInProgress() {
    GetStatusResponse status =
        GetStatusResponse.newBuilder()
            .addGroups(group("mail", ""))
            .addGroups(group("orders", "mail"))
            .addGroups(group("queue", "shop"))
            .addGroups(group("stock", "mail"))
            .build();

    assertThat(Problems.of(ProblemFacts.of(status, List.of())).all().stream().map(Problem::text))
        .contains(
            "db-1 of orders (and 1 more) is waiting for its turn in the drain of its host; mail is in progress",
            "db-1 of queue is waiting for its turn in the drain of its host; shop is in progress");
  }

  @ParameterizedTest
  @CsvSource({
    // The coordinator's candidate count decides, not the number of ready members.
    "ACTIVE_PASSIVE, 1, 2, 0, true",
    "ACTIVE_PASSIVE, 1, 2, 1, false",
    "N_ACTIVE,       2, 3, 0, true",
    "N_ACTIVE,       2, 3, 1, false",
    "SHARDED,        2, 2, 1, true",
    "SHARDED,        2, 2, 2, false",
    "ALL_ACTIVE,     1, 2, 0, true",
    "ALL_ACTIVE,     1, 2, 1, false",
    "ALL_ACTIVE,     2, 2, 0, false",
  })
  void reportsAMissingStandbyIfNoMemberCouldTakeOver(
      String mode, int leases, int ready, int candidates, boolean lacks) {
    Group.Builder group =
        Group.newBuilder()
            .setName("db")
            .setMembersPresent(ready)
            .setMembersReady(ready)
            .setSpec(GroupSpec.newBuilder().setMode(Mode.valueOf("MODE_" + mode)).setSlots(leases));
    GetStatusResponse.Builder status = GetStatusResponse.newBuilder();
    for (int slot = 0; slot < leases; slot++) {
      String id = "db-" + slot;
      group.addLeases(Lease.newBuilder().setSlot(slot).setMember(id).setStarted(true));
      if (slot < ready) {
        status.addMembers(
            Member.newBuilder()
                .setGroup("db")
                .setId(id)
                .setEpoch(slot + 1)
                .setReadiness(Readiness.READINESS_READY));
      }
    }
    group.setCandidates(candidates);

    List<String> problems = texts(status.addGroups(group));

    String problem = "db has no standby that could take over";
    assertThat(problems.contains(problem)).isEqualTo(lacks);
  }

  @Test
  void reportsThatAGroupIsDownBecauseNoReadyMemberIsACandidate() {
    Group lagging =
        Group.newBuilder().setName("db").setMembersPresent(2).setMembersReady(1).build();

    assertThat(firstProblem(lagging.toBuilder().setCandidates(0)))
        .isEqualTo("db has no active member: no member is a candidate");
    assertThat(firstProblem(lagging.toBuilder().setCandidates(1)))
        .isEqualTo("db has no active member: a handover is in progress");
  }

  private static String firstProblem(Group.Builder group) {
    return texts(GetStatusResponse.newBuilder().addGroups(group)).get(0);
  }

  @Test
  void anAllActiveGroupExpectsOnlyItsCandidatesToBecomeActive() {
    Group.Builder group =
        Group.newBuilder()
            .setName("web")
            .setMembersReady(2)
            .setSpec(GroupSpec.newBuilder().setMode(Mode.MODE_ALL_ACTIVE))
            .addLeases(Lease.newBuilder().setMember("web-1"));

    assertThat(GroupHealth.desiredSlots(group.setCandidates(1).build())).isEqualTo(2);
    assertThat(GroupHealth.desiredSlots(group.setCandidates(0).build())).isEqualTo(1);
  }

  private static Group group(String name, String waitsFor) {
    return Group.newBuilder()
        .setName(name)
        .addLeases(Lease.newBuilder().setGroup(name).setMember("db-1").setDrainWaitsFor(waitsFor))
        .build();
  }

  @Test
  void reportsLaggingCoordinatorsAndDifferentStates() {
    assertThat(codesWith(voter("n3"))).isEmpty();
    assertThat(codesWith(voter("n3").setLagging(true))).containsExactly("coordinator-behind");
    assertThat(codesWith(voter("n3").setRaftRole("UNREACHABLE")))
        .containsExactly("coordinator-down");
    assertThat(codesWith(voter("n3").setDiverged(true).setStateMismatch(true)))
        .containsExactly("coordinator-diverged");
    assertThat(codesWith(voter("n3").setStateMismatch(true))).containsExactly("state-mismatch");
  }

  @ParameterizedTest
  @CsvSource({
    // The times of the failures and the current time, in seconds.
    "'0 5 10',          11, false",
    "'0 5 10 15',       16, true",
    "'0 5 10 15',       44, true",
    "'0 5 10 15',       45, false",
    "'0 45 90 135',    224, true",
    "'0 45 90 135',    225, false",
    "'0 300 400 500',  599, true",
    "'0 300 400 500',  600, false",
  })
  void lostLeasesAreReportedUntilTheNextLossIsClearlyOverdue(
      String times, long now, boolean loops) {
    RecentFailures.Builder failures = RecentFailures.newBuilder().setGroup("web").setMember("a");
    Stream.of(times.split(" ")).forEach(at -> failures.addAtMillis(Long.parseLong(at) * 1_000));
    GetStatusResponse.Builder status =
        GetStatusResponse.newBuilder()
            .setAtMillis(now * 1_000)
            .addGroups(healthy())
            .addRecentFailures(failures);

    assertThat(texts(status))
        .hasSize(loops ? 1 : 0)
        .allMatch(text -> text.startsWith("web keeps losing"));
  }

  @ParameterizedTest
  @CsvSource({"CAUSE_SERVICE_FAILED, in the service", "CAUSE_LAPSED, network path"})
  void theRemedyForLostLeasesBlamesTheServiceOnlyIfItFailed(Cause cause, String advice) {
    GetStatusResponse.Builder status =
        GetStatusResponse.newBuilder()
            .setAtMillis(4)
            .addGroups(healthy())
            .addRecentFailures(
                RecentFailures.newBuilder()
                    .setGroup("web")
                    .setCause(cause)
                    .addAllAtMillis(List.of(0L, 1L, 2L, 3L)));

    assertThat(problems(status))
        .singleElement()
        .extracting(problem -> problem.remedy().advice())
        .asString()
        .contains(advice);
  }

  @Test
  void aProblemWithoutATimeOfItsOwnHoldsSinceTheLeaderFirstSawIt() {
    GetStatusResponse status =
        GetStatusResponse.newBuilder()
            .addGroups(healthy().setCandidates(0).setPaused(Noted.getDefaultInstance()))
            .addProblemOnsets(
                ProblemOnset.newBuilder().setCode("no-standby").setGroup("web").setSinceMillis(7))
            .build();

    assertThat(Problems.of(ProblemFacts.of(status, List.of())).ofGroup("web"))
        .extracting(Problem::sinceMillis)
        .containsExactly(7L, 0L);
  }

  @Test
  void aRemedyNeverContainsShellSyntaxThatAMemberReported() {
    GetStatusResponse status = GetStatusResponse.newBuilder().addDrainedHosts("a; reboot").build();

    assertThat(Problems.of(ProblemFacts.of(status, List.of())).all())
        .extracting(problem -> problem.remedy().command())
        .containsExactly("baton undrain --host HOST");
  }

  private static Group.Builder healthy() {
    return Group.newBuilder()
        .setName("web")
        .setCandidates(1)
        .addLeases(Lease.newBuilder().setMember("a").setStarted(true));
  }

  private static Coordinator.Builder voter(String id) {
    return Coordinator.newBuilder().setId(id).setVoter(true).setRaftRole("FOLLOWER");
  }

  private static Stream<String> codesWith(Coordinator.Builder third) {
    return problems(
            GetStatusResponse.newBuilder()
                .addCoordinators(voter("n1").setRaftRole("LEADER"))
                .addCoordinators(voter("n2"))
                .addCoordinators(third))
        .map(problem -> problem.code().id());
  }

  private static List<String> texts(GetStatusResponse.Builder status) {
    return problems(status).map(Problem::text).toList();
  }

  private static Stream<Problem> problems(GetStatusResponse.Builder status) {
    return Problems.of(ProblemFacts.of(status.build(), List.of())).all().stream();
  }
}
