package io.baton.agent.internal.lock;

import io.baton.agent.internal.job.JobStore;
import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.internal.protocol.job.JobResult;
import io.baton.agent.internal.protocol.job.JobStatus;
import io.baton.agent.internal.protocol.lock.LockClaim;
import io.baton.agent.job.Job;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Sends job requests to the coordinators, each as a request for the lock of the job's name. */
public record ClusterJobStore(LockEngine engine) implements JobStore {
  /**
   * The shortest wait for a response. During a long outage, requests would otherwise fail at once,
   * and the retries of thousands of jobs would compete with the reconnect for the engine's lock.
   */
  private static final long MIN_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  @Override
  public Response send(Job job, JobRequest request) throws InterruptedException {
    return send(termsOf(job, request));
  }

  @Override
  public Response sendUnder(HeldLock lock, Job job, JobRequest request)
      throws InterruptedException {
    return send(termsOf(job, request).under(((LockGrant) lock).claim()));
  }

  private static LockClaim.Terms termsOf(Job job, JobRequest request) {
    long maxRunNanos = job.maxRunTime().map(LockGrant::nanos).orElse(Long.MAX_VALUE);
    return LockClaim.Terms.ofJob(job.name(), request, maxRunNanos);
  }

  private Response send(LockClaim.Terms terms) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    LockGrant grant = new LockGrant(engine, terms);
    LockClaim claim = grant.claim();
    boolean granted = false;
    try {
      long startNanos = System.nanoTime();
      grant.await(ClusterJobStore::hasResponse, MIN_WAIT_NANOS, startNanos);
      grant.awaitResponse(ClusterJobStore::hasResponse, startNanos);
      LockClaim.Phase phase = claim.phase();
      JobStatus status = claim.jobStatus();
      LockClaim.Refusal refusal = claim.refusal();
      grant.reportResponse();
      if (status != null && phase == LockClaim.Phase.HELD) {
        Response response = new Response(status, new GrantedClaim(grant), null);
        granted = true;
        return response;
      }
      if (status != null && phase == LockClaim.Phase.OVER && claim.epoch() == 0) {
        return new Response(status, null, refusal == null ? null : grant.failure());
      }
      return new Response(null, null, grant.failure());
    } finally {
      if (!granted) {
        claim.setJobResult(JobResult.NOT_STARTED);
        grant.releaseAsync();
      }
    }
  }

  @Override
  public Optional<HeldLock> tryLock(Job job) throws InterruptedException {
    return new GroupLocks(engine).acquire(LockRequest.of(job.name()));
  }

  private static boolean hasResponse(LockClaim claim) {
    return claim.phase() != LockClaim.Phase.OPEN;
  }

  @Override
  public boolean isClosed() {
    return engine.isClosing();
  }

  @Override
  public boolean isHandingOver() {
    return engine.isHandingOver();
  }

  private record GrantedClaim(LockGrant grant) implements Claim {
    @Override
    public String resource() {
      return grant.resource();
    }

    @Override
    public boolean isReleaseRequested() {
      return grant.isReleaseRequested();
    }

    @Override
    public long epoch() {
      return grant.epoch();
    }

    @Override
    public Duration remaining() {
      return grant.remaining();
    }

    @Override
    public boolean hasTimedOut() {
      return grant.hasExpired();
    }

    @Override
    public <T> T supervise(Callable<T> work, boolean haltWhenStuck) throws Exception {
      return grant.supervise(work, haltWhenStuck);
    }

    @Override
    public void finish(JobResult result) {
      grant.claim().setJobResult(result);
      grant.close();
    }
  }
}
