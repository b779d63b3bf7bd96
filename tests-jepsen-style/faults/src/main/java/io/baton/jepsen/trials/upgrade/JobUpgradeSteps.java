package io.baton.jepsen.trials.upgrade;

import io.baton.agent.Agent;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobsUnavailableException;
import io.baton.agent.job.RunResult;
import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.trials.GuaranteeReport;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.ListJobsRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks a job across the raise of the feature level. One agent of this version, in a group of its
 * own, stays connected through all steps.
 */
final class JobUpgradeSteps implements AutoCloseable {
  private static final String GROUP = "jobs";
  private static final Job JOB = Job.named("report");
  private static final Duration REFUSAL_TIMEOUT = Duration.ofSeconds(10);

  private final LocalCluster cluster;
  private final GuaranteeReport report;
  private final Agent agent;
  private Instant dueTime = Instant.now();
  private int runs;

  JobUpgradeSteps(TrialCluster trialCluster, GuaranteeReport report) {
    this.cluster = trialCluster.cluster();
    this.report = report;
    trialCluster.createGroup(GROUP);
    this.agent =
        Agent.builder()
            .endpoints(cluster.endpoints().toArray(String[]::new))
            .group(GROUP)
            .member("runner")
            .start();
  }

  /** Checks that the job does not run below level 3, and that the error gives the reason. */
  void checkRefused() throws InterruptedException {
    String outcome;
    try {
      outcome = run(JOB.maxLateness(REFUSAL_TIMEOUT), Instant.now()).toString();
    } catch (JobsUnavailableException e) {
      outcome = String.valueOf(e.getMessage());
    }
    report.check(
        "a job is refused below feature level 3",
        runs == 0 && outcome.contains("level") ? List.of() : List.of(runs + " runs: " + outcome));
    report.printDetail(outcome);
  }

  /** Checks that the same agent runs the job once for a new due time. */
  void checkRuns(String when) throws InterruptedException {
    runs = 0;
    dueTime = Instant.now();
    report.check("the job runs " + when, runAndExpect(RunResult.Status.SUCCEEDED));
  }

  /** Kills and restarts all coordinators, and checks that the due time does not run again. */
  void checkRecordSurvivesRestart() throws InterruptedException {
    List<JobRecord> before = records();
    List<Integer> nodes = List.of(0, 1, 2);
    nodes.forEach(cluster::kill9);
    nodes.forEach(cluster::start);
    for (int node : nodes) {
      cluster.awaitServing(node, TrialCluster.TIMEOUT);
    }
    List<JobRecord> after = records();
    List<String> violations = new ArrayList<>(runAndExpect(RunResult.Status.ALREADY_RUN));
    if (!after.equals(before)
        || after.size() != 1
        || after.get(0).getOutcome() != JobOutcome.JOB_OUTCOME_SUCCEEDED) {
      violations.add("the records were " + before + ", and are now " + after);
    }
    report.check("the job's record survives a restart of all coordinators", violations);
  }

  private List<String> runAndExpect(RunResult.Status expected) throws InterruptedException {
    // The due time must still be claimable, however long the steps in between have taken.
    Duration lateness = Duration.between(dueTime, Instant.now()).plus(TrialCluster.TIMEOUT);
    RunResult result = run(JOB.maxLateness(lateness), dueTime);
    return result.status() == expected && runs == 1
        ? List.of()
        : List.of(runs + " runs: " + result);
  }

  private RunResult run(Job job, Instant due) throws InterruptedException {
    return agent.jobs().runOnce(job, due, run -> runs++);
  }

  private List<JobRecord> records() {
    ListJobsRequest request = ListJobsRequest.newBuilder().setGroup(GROUP).build();
    try (AdminClient adminClient = new AdminClient(cluster.endpoints())) {
      return adminClient.client().read(false, stub -> stub.listJobs(request)).getJobsList();
    }
  }

  @Override
  public void close() {
    agent.close();
  }
}
