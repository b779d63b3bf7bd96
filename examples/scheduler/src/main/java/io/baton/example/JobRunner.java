package io.baton.example;

import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import io.baton.fence.FencedException;
import io.baton.fence.jdbc.Fence;
import java.sql.SQLException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Runs the jobs one after another on a thread of its own, for as long as one lease lasts.
 *
 * <p>Each job is one transaction that begins at the fence: finding the job, doing it and marking it
 * done happen under this lease's epoch or not at all.
 */
final class JobRunner {
  private static final Duration WHEN_IDLE = Duration.ofMillis(10);
  private static final Duration WHEN_DATABASE_FAILS = Duration.ofMillis(200);

  private final Lease lease;
  private final String member;
  private final LoopMonitor supervision;
  private final Fence fence;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final Thread thread;

  /** Whether a coordinator has confirmed the lease in time; of the thread that works. */
  private boolean confirmed = true;

  private JobRunner(Fence fence, Lease lease, String member, LoopMonitor supervision) {
    this.fence = fence;
    this.lease = lease;
    this.member = member;
    this.supervision = supervision;
    this.thread = new Thread(this::work, "jobs-epoch-" + lease.epoch());
  }

  /**
   * Raises the fence to the lease's epoch and starts to work.
   *
   * @param supervision hears of each job, and of the end of the work where it has failed
   * @throws FencedException a newer active was here
   */
  static JobRunner start(JobDatabase database, Lease lease, String member, LoopMonitor supervision)
      throws SQLException {
    Fence fence = database.fence(lease.group(), member);
    fence.claim(lease.epoch());
    JobRunner runner = new JobRunner(fence, lease, member, supervision);
    runner.thread.start();
    return runner;
  }

  /**
   * Returns when the job at hand is finished; no other is started.
   *
   * @throws InterruptedException it took longer than the lease; the fence keeps the rest out
   */
  void stop() throws InterruptedException {
    stopped.countDown();
    thread.join();
  }

  /** A lease must not be held by a thread that does nothing any more. */
  private void work() {
    try {
      runJobs();
    } catch (FencedException e) {
      refused("fence");
    } catch (RuntimeException | Error e) {
      EventOutput.print("work-failed", fields() + " error=\"" + e + '"');
      supervision.failed();
    }
  }

  private void runJobs() {
    Duration pause = Duration.ZERO;
    while (!stoppedWithin(pause)) {
      supervision.moved();
      try {
        assertHeld();
        pause = runNext() ? Duration.ZERO : WHEN_IDLE;
      } catch (NotActiveException e) {
        refused("clock");
        return;
      } catch (SQLException e) {
        EventOutput.print("database-trouble", fields() + " error=\"" + e.getMessage() + '"');
        pause = WHEN_DATABASE_FAILS;
      }
    }
  }

  /**
   * Held is enough, because of the fence: where the group's spec lets an active work on without the
   * coordinators, it refuses us as soon as somebody else has begun.
   */
  private void assertHeld() {
    boolean now = lease.isActive();
    lease.assertHeld();
    if (confirmed != now) {
      confirmed = now;
      EventOutput.print(now ? "confirmed" : "unconfirmed", fields());
    }
  }

  /** Runs the oldest job that waits; false if there is none. */
  private boolean runNext() throws SQLException {
    return fence.inTransaction(
        lease.epoch(),
        transaction -> {
          OptionalLong job = JobRepository.next(transaction);
          if (job.isPresent()) {
            JobRepository.execute(transaction, job.getAsLong(), lease.epoch(), member);
          }
          return job.isPresent();
        });
  }

  private void refused(String by) {
    EventOutput.print("refused", fields() + " by=" + by);
  }

  private String fields() {
    return "group=" + lease.group() + " member=" + member + " epoch=" + lease.epoch();
  }

  private boolean stoppedWithin(Duration pause) {
    try {
      return stopped.await(pause.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }
}
