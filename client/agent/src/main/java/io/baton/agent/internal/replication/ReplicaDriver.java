package io.baton.agent.internal.replication;

import io.baton.agent.Lease;
import io.baton.agent.health.Verdict;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.InternalErrors;
import io.baton.agent.internal.concurrent.RuntimeThreads;
import io.baton.agent.internal.protocol.replica.ReplicaUpdate;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.agent.replication.ReplicaCondition;
import io.baton.agent.replication.ReplicaOperations;
import io.baton.agent.replication.ReplicatedService;
import io.baton.agent.replication.StorageStallException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the decisions of a {@link ReplicaTracker}, with one thread for the steps, one for
 * following or preparing a stop, and one for the progress. Thread-safe.
 *
 * <p>The agent calls this class under its own lock. Neither the service nor the agent is therefore
 * ever called under this object's monitor.
 */
public final class ReplicaDriver {
  private static final long RETRY_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long PROGRESS_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);

  /**
   * What the agent needs to know about the service.
   *
   * @param failure why the lease must be given up, or null if it need not
   */
  public record Snapshot(ReplicaUpdate update, Verdict verdict, @Nullable String failure) {}

  private final String group;
  private final ReplicatedService service;
  private final ReplicaOperations operations;
  private final ReplicaTracker tracker;
  private final AsyncLog log;
  private final InternalErrors errors;
  private final Runnable onChange;
  private final Map<String, String> lastFailures = new ConcurrentHashMap<>();
  private @Nullable ServiceCall<?> step;
  private @Nullable ServiceCall<?> follow;
  private boolean promoted;
  private boolean closed;

  /**
   * Creates a driver, which does nothing until {@link #start}.
   *
   * @param onChange called when the {@link #snapshot} may have changed
   */
  public ReplicaDriver(
      String group,
      String member,
      ReplicatedService service,
      AsyncLog log,
      InternalErrors errors,
      Runnable onChange) {
    this.errors = errors;
    this.group = group;
    this.service = service;
    this.operations = service.replicaOperations();
    this.log = log;
    this.onChange = onChange;
    this.tracker =
        new ReplicaTracker(
            member,
            service.supportsSynchronousReplication(),
            operations.supported(),
            service.probeInterval().toNanos(),
            service.recoveryTimeout().toNanos());
  }

  public void start() {
    service.setProbeTrigger(this::requestProbe);
    RuntimeThreads.named("baton-probe-" + group)
        .newThread(errors.persistent(() -> repeat(this::runStep)))
        .start();
    RuntimeThreads.named("baton-follow-" + group)
        .newThread(errors.persistent(() -> repeat(this::runLongCall)))
        .start();
    RuntimeThreads.named("baton-progress-" + group)
        .newThread(errors.persistent(() -> repeat(this::pollProgress)))
        .start();
  }

  private synchronized void requestProbe() {
    tracker.requestProbe();
    notifyAll();
  }

  /** Handles an assignment. {@link #publish} must follow, outside the agent's lock. */
  public synchronized void onView(@Nullable ReplicationView view) {
    tracker.onView(view, System.nanoTime());
    notifyAll();
  }

  public synchronized Snapshot snapshot() {
    boolean failed = promoted && tracker.phase() == ReplicaPhase.FAILED;
    return new Snapshot(tracker.update(), tracker.verdict(), failed ? tracker.failure() : null);
  }

  /** Interrupts the calls that are no longer needed, and lets the agent take a snapshot. */
  public void publish() {
    interruptObsoleteCalls();
    onChange.run();
  }

  private void interruptObsoleteCalls() {
    ServiceCall<?> obsoleteStep;
    ServiceCall<?> obsoleteFollow;
    synchronized (this) {
      obsoleteStep = closed || tracker.phase() == ReplicaPhase.DEMOTING ? step : null;
      obsoleteFollow =
          closed || tracker.isFollowObsolete() || tracker.preparation().isObsolete()
              ? follow
              : null;
      notifyAll();
    }
    if (obsoleteStep != null) {
      obsoleteStep.interrupt();
    }
    if (obsoleteFollow != null) {
      obsoleteFollow.interrupt();
    }
  }

  /** Interrupts the running calls, and starts no others. */
  public void close() {
    synchronized (this) {
      closed = true;
    }
    interruptObsoleteCalls();
  }

  // ------------------------------------------------------------------ role changes

  /** Blocks until the service may be promoted. Throws if it must not. */
  void prepare(Lease lease) throws InterruptedException {
    synchronized (this) {
      tracker.beginPromotion(lease.epoch(), System.nanoTime());
    }
    publish();
    awaitPromotionPhase(lease);
  }

  /** Blocks until the promoted service acknowledges writes under its own in-sync set. */
  void confirm(Lease lease) throws InterruptedException {
    synchronized (this) {
      tracker.onPromoted(System.nanoTime());
      notifyAll();
      awaitPromotionPhase(lease);
      promoted = true;
    }
    publish();
  }

  private synchronized void awaitPromotionPhase(Lease lease) throws InterruptedException {
    while (tracker.phase().isStarting() && lease.isHeld()) {
      TimeUnit.NANOSECONDS.timedWait(this, RETRY_DELAY_NANOS);
    }
    lease.assertHeld();
    if (tracker.phase() == ReplicaPhase.FAILED) {
      throw new PromotionRefusedException(tracker.failure());
    }
  }

  /** Interrupts the running step, and waits for it for at most the given time. */
  void beginDemotion(long timeoutNanos) throws InterruptedException {
    synchronized (this) {
      promoted = false;
      tracker.beginDemotion(System.nanoTime());
    }
    interruptObsoleteCalls();
    long deadline = System.nanoTime() + timeoutNanos;
    synchronized (this) {
      awaitTime(() -> step == null ? Long.MIN_VALUE : deadline);
    }
  }

  /** Blocks until the final offset, if there is one, has been passed to the agent. */
  void endDemotion(boolean clean) {
    synchronized (this) {
      tracker.onDemoted(clean, System.nanoTime());
      notifyAll();
      try {
        while (tracker.phase() == ReplicaPhase.FINISHING && !closed) {
          wait();
        }
      } catch (InterruptedException outOfTime) {
        tracker.onDemoted(false, System.nanoTime());
        Thread.currentThread().interrupt();
      }
    }
    publish();
  }

  // ------------------------------------------------------------------ the threads

  private interface Iteration {
    void run() throws InterruptedException;
  }

  private void repeat(Iteration iteration) {
    while (!isClosed()) {
      try {
        iteration.run();
      } catch (InterruptedException | RuntimeException | Error e) {
        errors.record(e);
        log.error("group " + group + ": unexpected error while driving the replicated service", e);
        LockSupport.parkNanos(RETRY_DELAY_NANOS);
      }
    }
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  /** Waits until the supplied time, which may change meanwhile, or until the driver is closed. */
  private synchronized void awaitTime(LongSupplier time) throws InterruptedException {
    for (long now = System.nanoTime(); !closed && now < time.getAsLong(); now = System.nanoTime()) {
      long until = time.getAsLong();
      TimeUnit.NANOSECONDS.timedWait(this, until == Long.MAX_VALUE ? until : until - now);
    }
  }

  private void runStep() throws InterruptedException {
    ReplicaStep next;
    ServiceCall<ReplicaCondition> call = new ServiceCall<>();
    synchronized (this) {
      awaitTime(tracker::nextStepAt);
      if (closed) {
        return;
      }
      next = Objects.requireNonNull(tracker.takeStep(System.nanoTime()));
      step = call;
    }
    if (next instanceof ReplicaStep.Restart) {
      onChange.run();
    }
    AtomicBoolean blocked = new AtomicBoolean();
    ReplicaCondition status =
        call.run(() -> {
          try {
            return perform(next);
          } catch (StorageStallException e) {
            blocked.set(next instanceof ReplicaStep.Probe);
            throw e;
          }
        });
    synchronized (this) {
      step = null;
      if (status != null) {
        tracker.onProbed(status, System.nanoTime());
      } else if (blocked.get()) {
        tracker.onProbeBlocked(String.valueOf(call.error()), System.nanoTime());
      } else {
        tracker.onStepEnded(call.error(), System.nanoTime());
      }
    }
    publish();
    if (next instanceof ReplicaStep.SetStandbys) {
      warnIfFailed(call, "cannot set the standbys");
    } else if (next instanceof ReplicaStep.Demote) {
      warnIfFailed(call, "cannot demote the service");
    } else if (next instanceof ReplicaStep.Detach) {
      warnIfFailed(call, "cannot stop receiving the log");
    } else if (next instanceof ReplicaStep.Restart) {
      warnIfFailed(call, "cannot restart the service");
    } else {
      logNewDetails(call, "the probe has failed");
    }
  }

  private @Nullable ReplicaCondition perform(ReplicaStep next) throws Exception {
    switch (next) {
      case ReplicaStep.SetStandbys change ->
          service.setStandbys(change.standbys(), change.synchronous());
      case ReplicaStep.Demote _ -> service.demoteUnexpectedPrimary();
      case ReplicaStep.Detach _ -> operations.detach();
      case ReplicaStep.Restart _ -> operations.restart();
      default -> {
        return Objects.requireNonNull(service.probeCondition(), "probeCondition() returned null");
      }
    }
    return null;
  }

  private void pollProgress() throws InterruptedException {
    long dueAt = System.nanoTime() + PROGRESS_INTERVAL_NANOS;
    synchronized (this) {
      awaitTime(() -> dueAt);
      if (closed || !tracker.isBusy()) {
        tracker.onProgress("", System.nanoTime());
        return;
      }
    }
    // A failure is no evidence of progress, so it leaves the last text in place.
    String progress = new ServiceCall<String>().run(service::progress);
    if (progress != null) {
      synchronized (this) {
        tracker.onProgress(progress, System.nanoTime());
      }
      onChange.run();
    }
  }

  private void runLongCall() throws InterruptedException {
    FollowCall next;
    ServiceCall<Void> call = new ServiceCall<>();
    synchronized (this) {
      StopPreparation preparation = tracker.preparation();
      awaitTime(() -> preparation.isPending() ? Long.MIN_VALUE : tracker.nextFollowAt());
      if (closed) {
        return;
      }
      next = tracker.takeFollow(System.nanoTime());
      if (next == null) {
        preparation.begin();
      }
      follow = call;
    }
    if (next == null) {
      runPreparation(call);
    } else {
      runFollow(next, call);
    }
  }

  private void runPreparation(ServiceCall<Void> call) {
    call.run(() -> {
      service.prepareStop();
      return null;
    });
    synchronized (this) {
      follow = null;
      tracker.preparation().end();
    }
    publish();
    warnIfFailed(call, "cannot prepare the stop");
  }

  private void runFollow(FollowCall next, ServiceCall<Void> call) {
    call.run(() -> {
      onChange.run();
      if (next.reclones()) {
        operations.reclone(next.primary());
      } else {
        service.follow(next.primary());
      }
      return null;
    });
    synchronized (this) {
      follow = null;
      tracker.onFollowEnded(call.error(), System.nanoTime());
    }
    publish();
    warnIfFailed(call, "cannot follow " + next.primary().member());
  }

  private void warnIfFailed(ServiceCall<?> call, String what) {
    if (!logNewDetails(call, what) && call.error() != null && !call.wasInterrupted()) {
      log.warn("group " + group + ": " + what + ": " + call.error());
    }
  }

  /** Logs the call's exception, unless the previous call of its kind has failed in the same way. */
  private boolean logNewDetails(ServiceCall<?> call, String what) {
    Throwable details = call.details();
    if (details == null || call.wasInterrupted()) {
      lastFailures.remove(what);
      return false;
    }
    String text = InternalErrors.describe(details);
    boolean isNew = !text.equals(lastFailures.put(what, text));
    if (isNew) {
      log.failure("group " + group + ": " + what, details);
    }
    return isNew;
  }
}
