package io.baton.coordinator.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.health.problem.GroupFacts;
import io.baton.health.problem.ProblemFacts;
import io.baton.health.problem.Problems;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.JobProblem;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.PendingRelease;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the JSON that describes groups to the status page. */
final class PageJsonTest {
  @Test
  void aHolderWithAPendingReleaseIsStopping() {
    Lease.Builder lease =
        Lease.newBuilder()
            .setMember("a")
            .setStarted(true)
            .setRelease(PendingRelease.getDefaultInstance());
    List<Member> members = List.of(Member.newBuilder().setId("a").build());

    assertThat(row(Group.newBuilder().setName("g").addLeases(lease).build(), members, List.of()))
        .contains("\"state\":\"stopping\"", "\"releasing\":1", "a of g is finishing its work");
  }

  @Test
  void eachKindOfJobProblemIsOneConcernUnlessTheGroupIsBeingDeleted() {
    List<JobRecord> jobs =
        List.of(
            job("a", JobProblem.JOB_PROBLEM_FAILED),
            job("b", JobProblem.JOB_PROBLEM_MISSED, JobProblem.JOB_PROBLEM_FAILED),
            job("c", JobProblem.JOB_PROBLEM_INTERRUPTED));
    Group.Builder group = Group.newBuilder().setName("g");

    assertThat(row(group.build(), List.of(), jobs))
        .contains(
            "overdue job: b",
            "failed jobs: a and 1 more",
            "interrupted job: c",
            "baton jobs --problems g");
    assertThat(row(group.setDeleting(true).build(), List.of(), jobs)).doesNotContain("baton jobs");
  }

  private static JobRecord job(String name, JobProblem... problems) {
    return JobRecord.newBuilder()
        .setGroup("g")
        .setName(name)
        .addAllProblems(List.of(problems))
        .build();
  }

  private static String row(Group group, List<Member> members, List<JobRecord> jobs) {
    GetStatusResponse status =
        GetStatusResponse.newBuilder().addGroups(group).addAllMembers(members).build();
    return PageJson.row(
        new GroupFacts(group, members, jobs), Problems.of(ProblemFacts.of(status, jobs)).all());
  }
}
