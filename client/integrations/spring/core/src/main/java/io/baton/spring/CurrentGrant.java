package io.baton.spring;

import io.baton.agent.Grant;
import io.baton.agent.Lease;
import io.baton.agent.job.JobRun;
import io.baton.spring.internal.GrantScope;

/**
 * Gives a guarded method the lease, lock or job run that it works under. The grant is returned even
 * if it has ended, so that a fence can reject its epoch.
 *
 * <pre>{@code
 * storage.put(key, value, CurrentGrant.get().epoch());
 * LocalDate day = LocalDate.ofInstant(CurrentGrant.run().dueTime(), ZoneOffset.UTC);
 * }</pre>
 */
public final class CurrentGrant {
  private CurrentGrant() {}

  /**
   * Returns the grant of the innermost guarded method on this thread. That is a lease in an {@link
   * OnlyWhileActive} or {@link OnActive} method or a guarded listener, and a run in a scheduled
   * {@link RunOnce} method. It is a lock in a direct call of a {@code RunOnce} method, and in a
   * {@code @SchedulerLock} method that uses Baton's lock provider.
   *
   * @throws IllegalStateException if the thread is in no guarded method
   */
  public static Grant get() {
    return innermost(
        Grant.class,
        "no grant: this thread is not in a guarded method that was called through its Spring bean. To run guarded methods without coordinators, set baton.local=true");
  }

  /**
   * Returns the innermost grant that is a lease.
   *
   * @throws IllegalStateException if the thread is not in an {@link OnlyWhileActive} or {@link
   *     OnActive} method, or in a guarded message listener
   */
  public static Lease lease() {
    return innermost(
        Lease.class,
        "no lease: this thread is not in an @OnlyWhileActive method that was called through its Spring bean. To run guarded methods without coordinators, set baton.local=true");
  }

  /**
   * Returns the innermost grant that is a job run, which has the due time and the attempt.
   *
   * @throws IllegalStateException if the thread is not in a {@link RunOnce} method that Spring has
   *     called or intercepted. A method that takes its run as a parameter needs no Spring in a test
   */
  public static JobRun run() {
    return innermost(
        JobRun.class,
        "no run: this thread is not in a scheduled run of a @RunOnce method, or in a call through its Spring bean. To call the method in a unit test, give it a JobRun parameter, and pass a FakeJobRun");
  }

  private static <G extends Grant> G innermost(Class<G> kind, String problem) {
    return GrantScope.grants(kind)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(problem));
  }
}
