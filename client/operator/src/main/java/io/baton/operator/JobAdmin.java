package io.baton.operator;

import io.baton.health.JobHealth;
import io.baton.proto.v1.DeleteJobRequest;
import io.baton.proto.v1.DeleteJobResponse;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.ListJobsRequest;
import io.baton.proto.v1.ListJobsResponse;
import java.util.List;

/**
 * Lists and deletes the run records of jobs. Obtain an instance from {@link Operator#jobs}.
 *
 * <pre>{@code
 * for (JobRecord job : operator.jobs().problems("billing")) {
 *   System.out.println(job.getName() + " " + job.getOutcome() + " " + job.getDetail());
 * }
 * }</pre>
 *
 * <p>Methods that return a list read all of its pages, so a long list is not a consistent snapshot.
 * Calls block, retry and fail as {@link Operator} describes. They fail with {@link
 * ExitCode#NOT_FOUND} if the group does not exist, and with {@link ExitCode#PRECONDITION} if the
 * coordinators are of version 0.2.0 or older.
 *
 * <p>Instances are thread-safe. Do not implement this interface, because later versions will add
 * methods.
 */
public interface JobAdmin {
  /**
   * Returns whether a due time was reported as missed, and neither it nor a later one has been
   * claimed since.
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
   * Returns the records of the jobs that are overdue, or whose latest run failed or was
   * interrupted.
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
   *     {@link ExitCode#PRECONDITION} if the job is running or the cluster is below feature level 3
   */
  default DeleteJobResponse delete(String group, String name) {
    return delete(DeleteJobRequest.newBuilder().setGroup(group).setName(name).build());
  }

  /** Deletes a run record like {@link #delete(String, String)}. */
  DeleteJobResponse delete(DeleteJobRequest request);
}
