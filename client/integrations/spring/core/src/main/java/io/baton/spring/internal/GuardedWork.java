package io.baton.spring.internal;

/** A bean that runs the application's code under leases or job runs. */
public interface GuardedWork {
  /** Returns whether the application has such code. */
  boolean hasGuardedWork();
}
