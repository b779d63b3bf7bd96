package io.baton.agent.internal.job;

import io.baton.agent.AgentProblem;
import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.internal.protocol.job.JobResult;
import io.baton.agent.internal.protocol.job.JobStatus;
import io.baton.agent.job.Job;
import io.baton.agent.lock.HeldLock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** The run records of one group. The coordinators keep them, or the test kit's fake. */
public interface JobStore {
  /** Sends a request about a job, and waits a few seconds at most for the response. */
  Response send(Job job, JobRequest request) throws InterruptedException;

  /**
   * Sends a request that has no effect once the lock is lost.
   *
   * @param lock a result of {@link #tryLock}
   */
  Response sendUnder(HeldLock lock, Job job, JobRequest request) throws InterruptedException;

  /**
   * Takes the job's lock without a run, and does not wait for another holder.
   *
   * @throws io.baton.agent.lock.LocksUnavailableException if the lock cannot be requested
   */
  Optional<HeldLock> tryLock(Job job) throws InterruptedException;

  /** Returns whether all further requests will fail, because the agent is closing. */
  boolean isClosed();

  /** Returns whether scheduled jobs must start no more runs. */
  default boolean isHandingOver() {
    return isClosed();
  }

  /**
   * The response to a request.
   *
   * @param status the job's record, or null if the request failed
   * @param claim the granted claim, which the caller must finish, or null
   * @param problem why the request failed or was rejected, or null
   */
  record Response(
      @Nullable JobStatus status, @Nullable Claim claim, @Nullable AgentProblem problem) {}

  /** A granted claim on a due time. */
  interface Claim {
    /** Returns the {@linkplain io.baton.agent.Grant#resource resource} of the job's lock. */
    String resource();

    /** Returns whether the claim is lost, or the agent is closing. */
    boolean isReleaseRequested();

    long epoch();

    /** Returns how long the claim stays valid without another renewal. */
    Duration remaining();

    /** Returns whether the run has exceeded the job's maximum run time. */
    default boolean hasTimedOut() {
      return false;
    }

    /** Does work under the claim; see {@link io.baton.agent.lock.HeldLock#supervise}. */
    default <T> T supervise(Callable<T> work, boolean haltWhenStuck) throws Exception {
      return work.call();
    }

    /** Reports the result, and releases the claim. */
    void finish(JobResult result);
  }
}
