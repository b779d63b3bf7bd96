package io.baton.example;

import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import io.baton.fence.FencedException;
import io.baton.fence.jdbc.GrantFence;
import java.sql.SQLException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Runs jobs sequentially on a dedicated thread, for the duration of one lease.
 *
 * <p>Each job is one fenced transaction. Selecting the job, executing it and marking it done either
 * all commit under this lease's epoch, or do not commit at all.
 */
final class JobRunner {
  private static final Duration IDLE_DELAY = Duration.ofMillis(10);
  private static final Duration RETRY_DELAY = Duration.ofMillis(200);

  private final Lease lease;
  private final String member;
  private final LoopMonitor monitor;
  private final GrantFence fence;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final Thread thread;

  /** Whether a coordinator has confirmed the lease in time. Only the worker thread uses this. */
  private boolean confirmed = true;

  private JobRunner(GrantFence fence, Lease lease, String member, LoopMonitor monitor) {
    this.fence = fence;
    this.lease = lease;
    this.member = member;
    this.monitor = monitor;
    this.thread = new Thread(this::work, "jobs-epoch-" + lease.epoch());
  }

  /**
   * Advances the fence to the lease's epoch, and starts the worker thread.
   *
   * @param monitor receives a heartbeat for each iteration, and is notified if the worker fails
   * @throws FencedException if the fence has already seen a newer epoch
   */
  static JobRunner start(JobDatabase database, Lease lease, String member, LoopMonitor monitor)
      throws SQLException {
    GrantFence fence = database.fence(member);
    fence.claim(lease);
    JobRunner runner = new JobRunner(fence, lease, member, monitor);
    runner.thread.start();
    return runner;
  }

  /**
   * Stops the worker, and waits until it has finished its current job.
   *
   * @throws InterruptedException if the job outlasted the lease; the fence then rejects further
   *     writes
   */
  void stop() throws InterruptedException {
    stopped.countDown();
    thread.join();
  }

  /**
   * Runs the job loop. An unexpected failure is reported to the monitor, because a member must not
   * keep its lease after its worker has died.
   */
  private void work() {
    try {
      runJobs();
    } catch (FencedException e) {
      printRefusal("fence");
    } catch (RuntimeException | Error e) {
      EventOutput.print("work-failed", fields() + " error=\"" + e + '"');
      monitor.onFailure();
    }
  }

  private void runJobs() {
    Duration delay = Duration.ZERO;
    while (!stoppedWithin(delay)) {
      monitor.heartbeat();
      try {
        assertHeld();
        delay = runNext() ? Duration.ZERO : IDLE_DELAY;
      } catch (NotActiveException e) {
        printRefusal("clock");
        return;
      } catch (SQLException e) {
        EventOutput.print("database-trouble", fields() + " error=\"" + e.getMessage() + '"');
        delay = RETRY_DELAY;
      }
    }
  }

  /**
   * Requires the lease to be held, but not necessarily confirmed. The group's spec may let the
   * active member keep working without coordinators. That is safe here, because the fence rejects
   * this member as soon as a successor has started.
   */
  private void assertHeld() {
    boolean confirmedNow = lease.isValid();
    lease.assertHeld();
    if (confirmed != confirmedNow) {
      confirmed = confirmedNow;
      EventOutput.print(confirmedNow ? "confirmed" : "unconfirmed", fields());
    }
  }

  /** Runs the oldest pending job. Returns false if there is none. */
  private boolean runNext() throws SQLException {
    return fence.inTransaction(
        lease,
        transaction -> {
          OptionalLong job = JobRepository.next(transaction);
          if (job.isPresent()) {
            JobRepository.execute(transaction, job.getAsLong(), lease.epoch(), member);
          }
          return job.isPresent();
        });
  }

  private void printRefusal(String by) {
    EventOutput.print("refused", fields() + " by=" + by);
  }

  private String fields() {
    return "group=" + lease.group() + " member=" + member + " epoch=" + lease.epoch();
  }

  private boolean stoppedWithin(Duration delay) {
    try {
      return stopped.await(delay.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }
}
