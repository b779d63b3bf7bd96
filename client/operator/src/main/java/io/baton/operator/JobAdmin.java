package io.baton.operator;

import io.baton.health.JobHealth;
import io.baton.proto.v1.DeleteJobRequest;
import io.baton.proto.v1.DeleteJobResponse;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.JobRunRecord;
import io.baton.proto.v1.ListJobsRequest;
import io.baton.proto.v1.ListJobsResponse;
import io.baton.proto.v1.ResumeJobRequest;
import io.baton.proto.v1.ResumeJobResponse;
import io.baton.proto.v1.RunJobRequest;
import io.baton.proto.v1.RunJobResponse;
import io.baton.proto.v1.SuspendJobRequest;
import io.baton.proto.v1.SuspendJobResponse;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Lists, runs, suspends and deletes jobs. Obtain an instance from {@link Operator#jobs}.
 *
 * <pre>{@code
 * for (JobRecord job : operator.jobs().problems("billing")) {
 *   System.out.println(job.getName() + " " + job.getOutcome() + " " + job.getDetail());
 * }
 * }</pre>
 *
 * <p>Methods that return a list read all of its pages, so a long list is not a consistent snapshot.
 * Calls block, retry and fail as {@link Operator} describes. They fail with {@link
 * ExitCode#NOT_FOUND} if the group does not exist.
 *
 * <p>Instances are thread-safe. Do not implement this interface, because later versions will add
 * methods.
 */
public interface JobAdmin {
  /**
   * Returns whether a due time was reported as missed, and has since been followed by neither a
   * claim nor a successful requested run.
   */
  static boolean isOverdue(JobRecord job) {
    return JobHealth.isOverdue(job);
  }

  /**
   * Returns the run records, ordered by group and name.
   *
   * @param group the group's name, or an empty string for all groups
   */
  default List<JobRecord> list(String group) {
    return list(ListJobsRequest.newBuilder().setGroup(group).build()).getJobsList();
  }

  /**
   * Returns all requested records in one response. The request's page limit sets the page size, and
   * its page token is ignored.
   */
  ListJobsResponse list(ListJobsRequest request);

  /**
   * Returns the records of the jobs that have a {@link io.baton.proto.v1.JobProblem}.
   *
   * @param group the group's name, or an empty string for all groups
   */
  default List<JobRecord> problems(String group) {
    return list(ListJobsRequest.newBuilder().setGroup(group).setOnlyProblems(true).build())
        .getJobsList();
  }

  /**
   * Deletes a job's run record. The cluster forgets which due times have run, so a member that
   * still schedules the job may run the latest one again.
   *
   * @throws OperatorException with {@link ExitCode#NOT_FOUND} if there is no such record, or with
   *     {@link ExitCode#PRECONDITION} if the job is running
   */
  default DeleteJobResponse delete(String group, String name) {
    return delete(DeleteJobRequest.newBuilder().setGroup(group).setName(name).build());
  }

  /** Deletes a run record like {@link #delete(String, String)}. */
  DeleteJobResponse delete(DeleteJobRequest request);

  /**
   * Returns a job's record with its recent runs.
   *
   * @throws OperatorException with {@link ExitCode#NOT_FOUND} if there is no such record
   */
  JobRecord get(String group, String name);

  /**
   * Requests one run of a job, and waits until it has ended. See {@link #requestRun} and {@link
   * #awaitRun}.
   */
  default JobRunRecord run(String group, String name, Duration timeout) {
    RunJobRequest request = RunJobRequest.newBuilder().setGroup(group).setName(name).build();
    return awaitRun(group, name, requestRun(request).getRequestedMillis(), timeout, line -> {});
  }

  /**
   * Requests one run of a job outside its schedule, even if the job is suspended. The run holds the
   * job's lock, and has one attempt. While an earlier request is pending or running, this returns
   * that request instead of adding one.
   *
   * @throws OperatorException with {@link ExitCode#NOT_FOUND} if there is no such record
   */
  RunJobResponse requestRun(RunJobRequest request);

  /**
   * Waits until a requested run has ended, and returns it, whatever its outcome.
   *
   * @param requestedMillis the time of the request, from {@link #requestRun}
   * @param progress gets human-readable lines, on the calling thread
   * @throws OperatorException with {@link ExitCode#FAILED} if the request has expired, or with
   *     {@link ExitCode#OUTCOME_OPEN} after the timeout, or as soon as it is clear that no present
   *     member runs the job. The request then stays in place.
   */
  JobRunRecord awaitRun(
      String group, String name, long requestedMillis, Duration timeout, Consumer<String> progress);

  /**
   * Lets a job's due times pass without a run, and without being reported as missed. A run in
   * progress continues. Fails like {@link #requestRun}.
   */
  default SuspendJobResponse suspend(String group, String name) {
    return suspend(SuspendJobRequest.newBuilder().setGroup(group).setName(name).build());
  }

  /** Suspends a job like {@link #suspend(String, String)}. */
  SuspendJobResponse suspend(SuspendJobRequest request);

  /**
   * Ends a job's suspension. The due times that have passed are not made up. Fails like {@link
   * #requestRun}.
   */
  default ResumeJobResponse resume(String group, String name) {
    return resume(ResumeJobRequest.newBuilder().setGroup(group).setName(name).build());
  }

  /** Resumes a job like {@link #resume(String, String)}. */
  ResumeJobResponse resume(ResumeJobRequest request);
}
