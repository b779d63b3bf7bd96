package io.baton.agent.job;

import java.time.Instant;
import java.util.concurrent.Executor;

/**
 * Runs each due time of a job on one member of a group. Get an instance from {@link
 * io.baton.agent.GroupHandle#jobs}, and make the same call on every member. Thread-safe.
 *
 * <pre>{@code
 * agent.group().jobs().schedule(
 *     Job.named("invoices"),
 *     Schedule.fixedRate(Duration.ofHours(1)),
 *     run -> sendInvoices(run.dueTime(), run.epoch()));
 * }</pre>
 *
 * <p>The coordinators record the latest due time that was claimed, so a due time starts at most
 * once unless the job {@linkplain Job#maxAttempts(int) allows retries}. They report runs that
 * failed, were interrupted or were missed. A run holds the group's {@linkplain
 * io.baton.agent.lock.Locks lock} of the job's name, and a closing agent waits for it as for any
 * lock.
 */
public interface Jobs {
  /**
   * Runs a task at each due time of a schedule, until the returned handle or the agent is closed.
   * If several due times have passed, for example while all members were down, only the latest one
   * is run. This method does not block.
   *
   * <p>The group's jobs share a pool of up to 64 daemon threads.
   *
   * @param job the job's name and options
   * @param schedule the job's due times, which must be the same on all members
   * @param task the work. An exception is logged, and recorded as a failed run
   */
  ScheduledJob schedule(Job job, Schedule schedule, JobTask task);

  /**
   * Like {@link #schedule(Job, Schedule, JobTask)}, but on the given executor.
   *
   * @param executor claims and runs the job, so a member without a free thread leaves a due time to
   *     the other members. It must not run tasks on the submitting thread
   */
  ScheduledJob schedule(Job job, Schedule schedule, JobTask task, Executor executor);

  /**
   * Runs a task on the calling thread, unless another member runs it for this due time. Use this
   * method if another scheduler computes the due times.
   *
   * <p>The call waits for the due time. It then waits for an earlier run to end and for the
   * coordinators to be available, up to the job's {@linkplain Job#maxLateness() maximum lateness}.
   * If the job allows retries, the call also waits for another member's run, in case it has to
   * retry it. Afterwards, the call also performs a run that an operator has {@linkplain
   * JobRun#isRequested requested}.
   *
   * @param job the job's name and options
   * @param dueTime the scheduled time, not the current time. All members must pass the same value,
   *     to the millisecond
   * @param task the work. An exception is returned in the result
   * @return what happened to the due time
   * @throws JobsUnavailableException if the due time could be neither claimed nor reported
   * @throws InterruptedException if the thread is interrupted
   * @throws IllegalArgumentException if the due time is not between the years 1970 and 9999
   */
  RunResult runOnce(Job job, Instant dueTime, JobTask task) throws InterruptedException;

  /**
   * Like {@link #runOnce(Job, Instant, JobTask)}, but also registers the following due time, so
   * that the coordinators report it if no member claims it. The call waits to start no longer than
   * until that following due time.
   *
   * @param schedule the schedule that the due time belongs to
   * @throws IllegalArgumentException if the schedule is a fixed delay, whose due times a caller
   *     cannot compute
   * @throws TimeZoneMismatchException if the schedule {@linkplain Schedule#inJobZone follows the
   *     job's zone}, and does not have the due time in that zone
   */
  RunResult runOnce(Job job, Schedule schedule, Instant dueTime, JobTask task)
      throws InterruptedException;
}
