package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.baton.health.JobHealth;
import io.baton.proto.v1.DeleteJobRequest;
import io.baton.proto.v1.DeleteJobResponse;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetGroupResponse;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobProblem;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.JobRunRecord;
import io.baton.proto.v1.ListEventsResponse;
import io.baton.proto.v1.ListJobsRequest;
import io.baton.proto.v1.ListJobsResponse;
import io.baton.proto.v1.ListLocksRequest;
import io.baton.proto.v1.ListLocksResponse;
import io.baton.proto.v1.LockClaim;
import io.baton.proto.v1.ReleaseLockRequest;
import io.baton.proto.v1.ReleaseLockResponse;
import io.baton.proto.v1.RunJobResponse;
import io.grpc.Status;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code baton jobs} and {@code baton locks} with their subcommands. */
@Timeout(120)
final class JobsAndLocksTest {
  private static final JobRecord FAILED =
      JobRecord.newBuilder()
          .setGroup("g")
          .setName("report")
          .setDueMillis(3_600_000)
          .setOutcome(JobOutcome.JOB_OUTCOME_FAILED)
          .setAttempts(2)
          .setMember("a")
          .setStartedMillis(3_601_000)
          .setEndedMillis(3_603_500)
          .setDetail("disk full")
          .setMissedDueMillis(7_200_000)
          .setNextDueMillis(10_800_000)
          .addProblems(JobProblem.JOB_PROBLEM_MISSED)
          .addProblems(JobProblem.JOB_PROBLEM_FAILED)
          .build();
  private static final JobRunRecord REQUESTED =
      JobRunRecord.newBuilder()
          .setDueMillis(7_300_000)
          .setRequested(true)
          .setOutcome(JobOutcome.JOB_OUTCOME_RUNNING)
          .setMember("b")
          .setStartedMillis(7_300_000)
          .build();
  private static final String CONTROLS = "a\033[2J\2332J\r\u202eb";

  @AutoClose private final FakeCoordinator coordinator = new FakeCoordinator();

  @Test
  void listsTheLastRunOfEachJobFromAllPages() {
    JobRecord.Builder running =
        FAILED.toBuilder()
            .setName("sync")
            .setOutcome(JobOutcome.JOB_OUTCOME_RUNNING)
            .setDueMillis(7_200_000)
            .setAttempts(1)
            .clearProblems()
            .clearEndedMillis()
            .clearDetail();
    coordinator
        .replies(ListJobsResponse.newBuilder().addJobs(FAILED).setNext("more").build())
        .replies(ListJobsResponse.newBuilder().addJobs(running).build());

    assertThat(run("jobs").out().replaceAll(" {2,}", "|").lines())
        .containsExactly(
            "GROUP|JOB|LAST DUE|OUTCOME|DURATION|RUNNER|NEXT DUE|NOTE",
            "g|report|1970-01-01T01:00:00Z|FAILED|2.50 s|a|1970-01-01T03:00:00Z|"
                + "OVERDUE: missed 1970-01-01T02:00:00Z; attempt 2; disk full",
            "g|sync|1970-01-01T02:00:00Z|RUNNING|a|1970-01-01T03:00:00Z");
  }

  @Test
  void sendsTheGroupAndTheFilter() {
    coordinator.replies(ListJobsResponse.getDefaultInstance());

    assertThat(run("jobs --problems -- delete").code()).isZero();

    ListJobsRequest request = coordinator.requests(ListJobsRequest.class).get(0);
    assertThat(request.getGroup()).isEqualTo("delete");
    assertThat(request.getOnlyProblems()).isTrue();
  }

  @Test
  void jsonKeepsTheExactTextAndSaysWhetherAJobIsOverdue() {
    replyWithControls();

    JsonObject job =
        JsonParser.parseString(run("jobs -o json").out()).getAsJsonArray().get(0).getAsJsonObject();

    assertThat(job.get("detail").getAsString()).isEqualTo(CONTROLS);
    assertThat(job.get("overdue").getAsBoolean()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"table", "json", "yaml"})
  void aFailureReasonCannotControlTheTerminal(String format) {
    replyWithControls();

    assertThat(run("jobs -o " + format).out())
        .contains("report")
        .doesNotContain("\033", "\233", "\r");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"locks release", "locks release --local", "locks --local release -o wide"})
  void listsTheLocksOfAGroupNamedRelease(String line) {
    coordinator.replies(ListLocksResponse.getDefaultInstance());

    assertThat(run(line).code()).isZero();
    assertThat(coordinator.requests(ListLocksRequest.class))
        .extracting(ListLocksRequest::getGroup)
        .containsOnly("release");
  }

  @ParameterizedTest
  @CsvSource({
    "jobs run, run",
    "jobs suspend --problems, suspend",
    "jobs --local resume -o wide, resume"
  })
  void listsTheJobsOfAGroupThatIsNamedLikeASubcommand(String line, String group) {
    coordinator.replies(ListJobsResponse.getDefaultInstance());

    assertThat(run(line).code()).isZero();
    assertThat(coordinator.requests(ListJobsRequest.class))
        .extracting(ListJobsRequest::getGroup)
        .containsOnly(group);
  }

  @ParameterizedTest
  @CsvSource({
    "JOB_OUTCOME_SUCCEEDED, false, 0, succeeded on b after 1.00 s",
    "JOB_OUTCOME_FAILED, false, 1, failed on b",
    "JOB_OUTCOME_INTERRUPTED, true, 1, the request has expired"
  })
  void aRequestedRunDecidesTheExitCode(
      JobOutcome outcome, boolean notStarted, int code, String text) {
    JobRunRecord.Builder ended =
        REQUESTED.toBuilder()
            .setOutcome(outcome)
            .setNotStarted(notStarted)
            .setEndedMillis(7_301_000);
    coordinator
        .replies(RunJobResponse.newBuilder().setRequestedMillis(REQUESTED.getDueMillis()).build())
        .replies(
            ListJobsResponse.newBuilder()
                .addJobs(FAILED.toBuilder().setRequestedRun(REQUESTED))
                .build())
        .replies(
            ListJobsResponse.newBuilder()
                .addJobs(FAILED.toBuilder().setRequestedRun(ended))
                .build());

    CommandRun run = run("jobs run g report");

    assertThat(run.code()).isEqualTo(code);
    assertThat(run.out() + run.err()).contains(text);
  }

  @Test
  void showsTheRunningAndTheRecentRuns() {
    JobRecord.Builder job =
        FAILED.toBuilder()
            .setAsOfMillis(7_305_000)
            .setSuspended(true)
            .clearProblems()
            .addProblems(JobProblem.JOB_PROBLEM_OVERRUN)
            .setRequestedRun(REQUESTED)
            .addRecentRuns(JobHealth.latestRun(FAILED).toBuilder().clearDetail());
    coordinator.replies(ListJobsResponse.newBuilder().addJobs(job).build());

    assertThat(run("jobs").out().replaceAll(" {2,}", "|"))
        .contains(
            "RUNNING|5.00 s|b|SUSPENDED; OVERRUN: takes far longer than the schedule allows; requested run");
    assertThat(run("jobs g --job report --runs").out().replaceAll(" {2,}", "|").lines())
        .containsExactly(
            "GROUP|JOB|DUE|OUTCOME|DURATION|RUNNER|STARTED|NOTE",
            "g|report|1970-01-01T02:01:40Z|RUNNING|5.00 s|b|1970-01-01T02:01:40Z|requested run",
            "g|report|1970-01-01T01:00:00Z|FAILED|2.50 s|a|1970-01-01T01:00:01Z");
  }

  @Test
  void showsWhoseLockIsOrphanedAndUntilWhen() {
    LockClaim.Builder claim =
        LockClaim.newBuilder()
            .setGroup("g")
            .setName("report")
            .setMember("a")
            .setPhase("ORPHANED")
            .setEpoch(7)
            .setPermits(1)
            .setPersistsUntilMillis(3_600_000);
    coordinator.replies(ListLocksResponse.newBuilder().addClaims(claim).build());

    assertThat(run("locks").out()).contains("TAKEN UNTIL", "ORPHANED", "1970-01-01T01:00:00");
  }

  @Test
  void releasesALockOfAGroupNamedRelease() {
    coordinator
        .replies(ReleaseLockResponse.getDefaultInstance())
        .replies(ListLocksResponse.getDefaultInstance());

    assertThat(run("locks release release jobs --reason stuck").out())
        .startsWith("Released lock \"jobs\" of group release. It can be granted again now.");
    assertThat(coordinator.requests(ReleaseLockRequest.class).get(0))
        .extracting(
            ReleaseLockRequest::getGroup,
            ReleaseLockRequest::getName,
            request -> request.getActor().getReason())
        .containsExactly("release", "jobs", "stuck");
  }

  @Test
  void deletesARecordAfterConfirmation() {
    coordinator.replies(DeleteJobResponse.getDefaultInstance());

    assertThat(answering("y\n", "jobs delete g report --reason retired").code()).isZero();
    assertThat(coordinator.requests(DeleteJobRequest.class).get(0))
        .extracting(
            DeleteJobRequest::getGroup,
            DeleteJobRequest::getName,
            request -> request.getActor().getReason())
        .containsExactly("g", "report", "retired");
  }

  @ParameterizedTest
  @ValueSource(strings = {"jobs delete", "locks release"})
  void sendsNothingWithoutANameOrAConfirmation(String command) {
    assertThat(run(command + " --help").out()).contains("GROUP NAME");
    assertThat(run(command + " g").err()).contains("Missing required parameter: 'NAME'");
    assertThat(answering("n\n", command + " g report").err()).contains("nothing was");
    assertThat(coordinator.requests).isEmpty();
  }

  @Test
  void aReleaseSaysWhenTheLockBecomesFree() {
    coordinator
        .replies(ReleaseLockResponse.getDefaultInstance())
        .replies(
            ListLocksResponse.newBuilder()
                .addClaims(LockClaim.newBuilder().setName("a").setPhase("REVOKED"))
                .build())
        .replies(
            GetGroupResponse.newBuilder()
                .setGroup(Group.newBuilder().setSpec(GroupSpec.newBuilder().setTtlMillis(7_000)))
                .build());

    assertThat(run("locks release g a").out()).contains("becomes free in about 7s");
  }

  @Test
  void deletingARunningJobSuggestsReleasingItsLock() {
    coordinator.refuses(
        Status.Code.FAILED_PRECONDITION,
        ErrorCode.ERROR_CODE_PRECONDITION,
        "name",
        "release its lock");

    assertThat(run("jobs delete g a").err())
        .isEqualTo("baton: release its lock: baton locks release g a\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "status --check g", "status -o json", "top"})
  void theStatusIncludesTheProblemsOfJobs(String line) {
    coordinator
        .replies(
            GetStatusResponse.newBuilder()
                .addGroups(Group.newBuilder().setName("g").setJobsOnly(true))
                .build())
        .replies(ListJobsResponse.newBuilder().addJobs(FAILED).build());

    assertThat(run(line).out())
        .contains("WARNING", "g: overdue job: report")
        .containsOnlyOnce(
            "failed job: report. Try: fix the cause (disk full), then: baton jobs run g report");
  }

  @Test
  void theHistoryFiltersByTypeOrItsFirstWord() {
    coordinator.replies(
        ListEventsResponse.newBuilder()
            .addEvents(Event.newBuilder().setGroup("g").setType("MEMBER_GONE"))
            .addEvents(Event.newBuilder().setGroup("g").setType("JOB_FAILED"))
            .addEvents(Event.newBuilder().setGroup("g").setType("MEMBER_JOINED"))
            .build());

    assertThat(run("history").out()).hasLineCount(4);
    assertThat(run("history --type job,member-gone").out())
        .contains("JOB_FAILED", "MEMBER_GONE")
        .hasLineCount(3);
    assertThat(run("history --type jo").err()).contains("no event matches --type jo");
  }

  private void replyWithControls() {
    coordinator.replies(
        ListJobsResponse.newBuilder().addJobs(FAILED.toBuilder().setDetail(CONTROLS)).build());
  }

  private CommandRun run(String line) {
    return answering("", line);
  }

  private CommandRun answering(String typed, String line) {
    return CommandRun.answering(
        typed, ("--timeout 1m -e " + coordinator.address() + " " + line).split(" "));
  }
}
