package io.baton.operator;

import static io.baton.operator.OperatorAssertions.assertFails;
import static io.baton.operator.OperatorAssertions.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.job.Job;
import io.baton.agent.job.JobTask;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.ListJobsRequest;
import io.baton.proto.v1.Page;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class JobAdminTest {
  @AutoClose private final InProcessCluster cluster = new InProcessCluster();
  private final Operator operator = cluster.connect();
  private final JobAdmin jobs = operator.jobs();

  @BeforeEach
  void runTwoJobs() throws InterruptedException {
    operator.groups().create("pay", GroupSpec.getDefaultInstance());
    cluster.join("pay", "a");
    runOnce("export", run -> {});
    runOnce(
        "report",
        run -> {
          throw new IOException("disk full");
        });
    eventually(() -> operator.locks("pay").isEmpty());
  }

  @Test
  void listsAllPagesOrOnlyTheProblems() {
    ListJobsRequest onePerPage =
        ListJobsRequest.newBuilder().setPage(Page.newBuilder().setLimit(1)).build();

    assertThat(jobs.list(onePerPage).getJobsList())
        .extracting(JobRecord::getOutcome)
        .containsExactly(JobOutcome.JOB_OUTCOME_SUCCEEDED, JobOutcome.JOB_OUTCOME_FAILED);
    assertThat(jobs.problems("pay")).extracting(JobRecord::getName).containsExactly("report");
    assertFails(ExitCode.NOT_FOUND, "baton groups", () -> jobs.list("other"));
  }

  @Test
  void deletesARecordOnlyOnce() {
    jobs.delete("pay", "report");

    assertThat(jobs.list("pay")).extracting(JobRecord::getName).containsExactly("export");
    assertFails(ExitCode.NOT_FOUND, "baton jobs", () -> jobs.delete("pay", "report"));
  }

  private void runOnce(String name, JobTask task) throws InterruptedException {
    cluster.member("a").group().jobs().runOnce(Job.named(name), Instant.now(), task);
  }
}
