package io.baton.spring.internal.jobs;

import io.baton.agent.Agent;
import io.baton.agent.Grant;
import io.baton.agent.GroupHandle;
import io.baton.agent.ProblemCode;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobRun;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockRequest;
import io.baton.agent.lock.Locks;
import io.baton.agent.lock.LocksUnavailableException;
import io.baton.agent.runtime.BackgroundLog;
import io.baton.spring.DirectRun;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.EnclosingTransaction;
import io.baton.spring.internal.FenceScope;
import io.baton.spring.internal.FencingToken;
import io.baton.spring.internal.GrantScope;
import io.baton.spring.internal.Invocations;
import io.baton.spring.internal.RunScope;
import io.baton.spring.internal.TransactionFencing;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactory;

/**
 * Guards the calls of one {@code @RunOnce} method that are not scheduled runs. Such a call waits
 * for the job's lock, is fenced, and is interrupted if it loses the lock. It is never skipped, and
 * throws if it cannot get the lock. Thread-safe.
 */
record DirectCall(BeanFactory beans, Job job) {
  private static final Logger LOG = LoggerFactory.getLogger(DirectCall.class);

  /** A waiting call notices an outage or a drain after this time. */
  private static final Duration WAIT_STEP = Duration.ofSeconds(10);

  private static final int STEPS_PER_WARNING = 6;

  @Nullable Object invoke(MethodInvocation call) throws Exception {
    String group = beans.getBean(ConfiguredGroups.class).defaultGroup().group();
    String resource = FencingToken.lockResource(group, job.name());
    Optional<RunScope> scheduled =
        RunScope.current().filter(scope -> scope.token().resource().equals(resource));
    if (scheduled.isPresent()
        && Stream.of(call.getArguments()).allMatch(scheduled.get().run()::equals)) {
      return Invocations.proceed(call);
    }
    Instant dueTime = dueTimeOf(call);
    GroupHandle handle = handleOf(group);
    Optional<Grant> own =
        handle
            .locks()
            .heldByCurrentThread(job.name())
            .or(() ->
                GrantScope.grants(JobRun.class)
                    .filter(run -> run.name().equals(job.name()))
                    .findFirst());
    if (own.isPresent()) {
      own.get().assertValid();
      return callUnder(own.get(), dueTime, group, call);
    }
    awaitDatabase();
    HeldLock lock = acquire(handle);
    try {
      return lock.supervise(() -> callUnder(lock, dueTime, group, call));
    } finally {
      // The writes of a caller's transaction belong to the job until they have committed.
      EnclosingTransaction.afterEnd(lock::close);
    }
  }

  /** A method without a parameter that another job calls works for that job's due time. */
  private Instant dueTimeOf(MethodInvocation call) {
    if (call.getArguments().length == 0) {
      return GrantScope.grants(JobRun.class).findFirst().orElseGet(DirectRun::now).dueTime();
    }
    if (call.getArguments()[0] instanceof JobRun given) {
      return given.dueTime();
    }
    throw new IllegalArgumentException(
        "a direct call of job " + job.name() + " needs a due time; pass DirectRun.now()");
  }

  private GroupHandle handleOf(String group) {
    GroupHandle handle;
    try {
      handle = beans.getBean(Agent.class).group(group);
    } catch (BeansException e) {
      // Creating the agent can involve the bean that makes this call.
      throw new LocksUnavailableException(
          job.name(), ProblemCode.UNAVAILABLE, "the agent is not available: " + e.getMessage());
    }
    Locks locks = handle.locks();
    if (locks == null) {
      throw new LocksUnavailableException(
          job.name(), "the Agent bean is a mock without locks; use the test kit's FakeAgent");
    }
    return handle;
  }

  /** An instance without its database must not hold the lock while it waits for a connection. */
  private void awaitDatabase() {
    try {
      if (!EnclosingTransaction.exists()) {
        fencing().requireReachable(/* failFast= */ false);
      }
    } catch (SQLException e) {
      throw cannotFence(e);
    }
  }

  private HeldLock acquire(GroupHandle handle) {
    LockRequest request =
        LockRequest.of(job.name())
            .holdTimes(job.maxRunTime().orElse(LockRequest.FOREVER), Duration.ZERO);
    try {
      Optional<HeldLock> lock = handle.locks().acquire(request);
      for (long step = 0; lock.isEmpty(); step++) {
        if (handle.isDrained()) {
          throw new LocksUnavailableException(
              job.name(), ProblemCode.NOT_READY, "this member is drained");
        }
        if (step > 0 && step % STEPS_PER_WARNING == 0) {
          long waitedSeconds = WAIT_STEP.toSeconds() * step;
          BackgroundLog.submit(() ->
              LOG.warn(
                  "A direct call has waited {} s for the lock of job {}; baton locks shows the holder",
                  waitedSeconds,
                  job.name()));
        }
        lock = handle.locks().acquire(request.waitTimeout(WAIT_STEP));
      }
      return lock.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(
          "interrupted while waiting for the lock of job " + job.name(), e);
    }
  }

  private @Nullable Object callUnder(
      Grant grant, Instant dueTime, String group, MethodInvocation call) throws Exception {
    FencingToken token =
        new FencingToken(group, FencingToken.lockResource(group, job.name()), grant.epoch());
    try {
      if (!FenceScope.tokens().contains(token)) {
        fencing().claimForCaller(token);
      }
    } catch (SQLException e) {
      throw cannotFence(e);
    }
    JobRun run = new LockedRun(job.name(), dueTime, grant);
    if (call.getArguments().length > 0) {
      ((ProxyMethodInvocation) call).setArguments(run);
    }
    GrantScope scope = GrantScope.enter(run, token);
    try (scope) {
      return grant instanceof JobRun ? Invocations.proceed(call) : proceedWith(grant, token, call);
    } catch (Exception e) {
      throw fencing().explain(e, token).<Exception>map(fenced -> fenced).orElse(e);
    }
  }

  /** Makes the lock the innermost grant, which {@code CurrentGrant.get()} returns. */
  private static @Nullable Object proceedWith(Grant lock, FencingToken token, MethodInvocation call)
      throws Exception {
    GrantScope scope = GrantScope.enter(lock, token);
    try (scope) {
      return Invocations.proceed(call);
    }
  }

  private TransactionFencing fencing() {
    return beans.getBean(TransactionFencing.class);
  }

  private IllegalStateException cannotFence(SQLException e) {
    return new IllegalStateException(
        "cannot claim the fence of job " + job.name() + ": " + e.getMessage(), e);
  }
}
