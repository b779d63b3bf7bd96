package io.baton.spring.internal;

import io.baton.agent.job.JobRun;
import java.lang.reflect.Method;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Marks the current thread as running a job, until the scope is closed. An open scope includes a
 * {@link GrantScope} for the run. Only the thread that opened a scope may use it.
 */
public final class RunScope implements AutoCloseable {
  private static final ThreadLocal<RunScope> CURRENT = new ThreadLocal<>();

  private final JobRun run;
  private final Method method;
  private final GrantScope grantScope;
  private final FencingToken token;
  private final @Nullable RunScope outer = CURRENT.get();
  private boolean inMethod;
  private boolean dueTimeStored;

  private RunScope(JobRun run, Method method, FencingToken token) {
    this.run = run;
    this.method = method;
    this.token = token;
    this.grantScope = GrantScope.enter(run, token);
  }

  /** Opens a scope for a run of the given method. */
  public static RunScope enter(JobRun run, Method method, FencingToken token) {
    RunScope scope = new RunScope(run, method, token);
    CURRENT.set(scope);
    return scope;
  }

  /** Returns this thread's scope. */
  public static Optional<RunScope> current() {
    return Optional.ofNullable(CURRENT.get());
  }

  public JobRun run() {
    return run;
  }

  public FencingToken token() {
    return token;
  }

  /** Marks the start of the job's method. Returns false for a call that the job itself makes. */
  public boolean enterMethod(Method called) {
    if (inMethod || !called.equals(method)) {
      return false;
    }
    inMethod = true;
    return true;
  }

  /** Marks the end of the job's method. Retry advice may call it again, in a new transaction. */
  public void exitMethod() {
    inMethod = false;
  }

  /** Notes that the method's transaction has stored the due time, or has found it stored. */
  public void onDueTimeStored() {
    dueTimeStored = true;
  }

  public boolean isDueTimeStored() {
    return dueTimeStored;
  }

  @Override
  public void close() {
    grantScope.close();
    if (outer == null) {
      CURRENT.remove();
    } else {
      CURRENT.set(outer);
    }
  }
}
