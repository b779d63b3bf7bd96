package io.baton.testkit;

import io.baton.agent.internal.job.JobStore;
import io.baton.agent.internal.local.LocalJobRecord;
import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.internal.protocol.job.JobResult;
import io.baton.agent.job.Job;
import io.baton.agent.lock.HeldLock;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Keeps the run records of a {@link FakeJobs} in memory, guarded by that object's monitor. */
final class FakeJobStore implements JobStore {
  private static final Duration TTL = Duration.ofSeconds(5);

  private final Map<String, LocalJobRecord> records = new HashMap<>();
  private final Clock clock;
  private final FakeLocks locks;

  private final AtomicInteger handovers = new AtomicInteger();
  private volatile boolean closed;

  FakeJobStore(Clock clock, FakeLocks locks) {
    this.locks = locks;
    this.clock = clock;
  }

  @Override
  public Response send(Job job, JobRequest request) {
    String name = job.name();
    LocalJobRecord record = records.computeIfAbsent(name, any -> new LocalJobRecord());
    boolean locked = request.action() == JobRequest.Action.CLAIM && locks.tryLockForJob(name);
    boolean granted = record.apply(request, locked, clock.millis());
    if (locked && !granted) {
      locks.unlockForJob(name);
    }
    return new Response(
        record.status(clock.millis()),
        granted ? new FakeClaim(name, record, locks.epochForJob(name)) : null,
        null);
  }

  @Override
  public Response sendUnder(HeldLock lock, Job job, JobRequest request) {
    return lock.isValid() ? send(job, request) : new Response(null, null, null);
  }

  @Override
  public Optional<HeldLock> tryLock(Job job) {
    return locks.tryLock(job.name());
  }

  @Override
  public boolean isClosed() {
    return closed;
  }

  @Override
  public boolean isHandingOver() {
    return closed || handovers.get() > 0;
  }

  void handOver() {
    handovers.incrementAndGet();
  }

  void close() {
    closed = true;
  }

  private final class FakeClaim implements Claim {
    private final String name;
    private final LocalJobRecord record;
    private final long epoch;
    private final int earlierHandovers = handovers.get();
    private volatile boolean finished;

    FakeClaim(String name, LocalJobRecord record, long epoch) {
      this.name = name;
      this.record = record;
      this.epoch = epoch;
    }

    @Override
    public String resource() {
      return locks.resourceOf(name);
    }

    @Override
    public boolean isReleaseRequested() {
      return closed || finished || handovers.get() > earlierHandovers;
    }

    @Override
    public long epoch() {
      return epoch;
    }

    @Override
    public Duration remaining() {
      return finished ? Duration.ZERO : TTL;
    }

    @Override
    public void finish(JobResult result) {
      finished = true;
      record.finish(result, clock.millis());
      locks.unlockForJob(name);
    }
  }
}
