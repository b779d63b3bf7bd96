package io.baton.spring.internal.jobs;

import io.baton.agent.job.JobRun;
import io.baton.agent.job.JobTask;
import io.baton.agent.runtime.BackgroundLog;
import io.baton.spring.internal.FencingToken;
import io.baton.spring.internal.RunScope;
import io.baton.spring.internal.TransactionFencing;
import java.lang.reflect.Method;
import java.lang.reflect.UndeclaredThrowableException;
import java.sql.SQLException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls a job's method in a {@link RunScope}, after claiming the run's epoch in the database. */
final class MethodTask implements JobTask {
  private static final Logger LOG = LoggerFactory.getLogger(MethodTask.class);

  private final Method method;
  private final JobTask call;
  private final String group;
  private final TransactionFencing fencing;
  private volatile boolean warnUnlessStored;

  /**
   * Whether the latest fence claim has failed. The next fitness check then waits for the connection
   * pool, which costs the other instances nothing, because the run is not claimed meanwhile.
   */
  private volatile boolean claimFailed;

  /** Whether that check has passed, so the database is at worst slow, and worth waiting for. */
  private volatile boolean recovered;

  /** The due time that was last left to other instances, because its fence claim had failed. */
  private volatile @Nullable Instant handedBack;

  MethodTask(JobDefinition definition, JobTask call, String group, TransactionFencing fencing) {
    this.method = definition.method();
    this.call = call;
    this.group = group;
    this.fencing = fencing;
    boolean fenced = !fencing.equals(TransactionFencing.DISABLED);
    this.warnUnlessStored = fenced && definition.job().maxAttempts() > 1;
  }

  @Override
  public void checkFitness() throws SQLException {
    recovered = false;
    fencing.requireReachable(/* failFast= */ !claimFailed);
    recovered = claimFailed;
    claimFailed = false;
  }

  @Override
  public void prepare(JobRun run) throws SQLException {
    claimFailed = true;
    try {
      fencing.claim(FencingToken.of(group, run), /* failFast= */ !recovered);
      claimFailed = false;
    } catch (SQLException e) {
      if (!run.dueTime().equals(handedBack)) {
        handedBack = run.dueTime();
        throw e;
      }
      // No other instance has taken the run, and the method may not need the database. If it does,
      // the fence claims the epoch before the method's first statement.
      BackgroundLog.submit(() ->
          LOG.warn("Starting {} although its database is unavailable: {}", run, e.toString()));
    }
  }

  @Override
  public void run(JobRun run) throws Exception {
    FencingToken token = FencingToken.of(group, run);
    try {
      callInScope(run, token);
    } catch (Exception e) {
      // A proxy wraps undeclared exceptions, but the outcome depends on the original type.
      Exception failure =
          e instanceof UndeclaredThrowableException && e.getCause() instanceof Exception cause
              ? cause
              : e;
      throw fencing.explain(failure, token).<Exception>map(fenced -> fenced).orElse(failure);
    }
  }

  private void callInScope(JobRun run, FencingToken token) throws Exception {
    try (RunScope scope = RunScope.enter(run, method, token)) {
      call.run(run);
      if (warnUnlessStored && scope.hasRepeatableWrites()) {
        warnUnlessStored = false;
        BackgroundLog.submit(() ->
            LOG.warn(
                "A retry of job {} can repeat its writes, because {} commits them outside a transaction of"
                    + " its own on a fenced DataSource. Make it @Transactional",
                run.name(),
                method));
      }
    }
  }
}
