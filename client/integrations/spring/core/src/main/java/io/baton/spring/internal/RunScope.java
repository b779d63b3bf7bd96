package io.baton.spring.internal;

import io.baton.agent.job.JobRun;
import java.lang.reflect.Method;
import java.util.Optional;

/** Marks the current thread as running a job, until the scope is closed. */
public final class RunScope extends GrantScope {

  private final JobRun run;
  private final Method method;

  private boolean inMethod;
  private boolean dueTimeStored;
  private boolean committed;

  private RunScope(JobRun run, Method method, FencingToken token) {
    super(run, token);
    this.run = run;
    this.method = method;
  }

  /** Opens a scope for a run of the given method. */
  public static RunScope enter(JobRun run, Method method, FencingToken token) {
    return open(new RunScope(run, method, token));
  }

  /** Returns this thread's scope. */
  public static Optional<RunScope> current() {
    return scopes(RunScope.class).findFirst();
  }

  public JobRun run() {
    return run;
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

  /** Notes that a read-write transaction has committed during the run. */
  public void onCommit() {
    committed = true;
  }

  /** Returns whether the run has committed writes that a retry would make again. */
  public boolean hasRepeatableWrites() {
    return committed && !dueTimeStored;
  }
}
