package io.baton.testkit;

import io.baton.agent.Grant;
import io.baton.agent.GroupHandle;
import io.baton.agent.job.Job;
import io.baton.agent.job.Schedule;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockRequest;
import java.time.Duration;

/** The three kinds of grant, and how a service does work under each. */
enum GrantKind {
  LEASE {
    @Override
    void runGuarded(GroupHandle group, Duration limit, Work work) throws Exception {
      while (group.awaitActive(NO_LIMIT).isPresent() && !group.runIfActive(work::run)) {
        Thread.onSpinWait();
      }
    }
  },
  LOCK {
    @Override
    void runGuarded(GroupHandle group, Duration limit, Work work) throws Exception {
      LockRequest request =
          LockRequest.of(NAME).holdTimes(limit, Duration.ZERO).waitTimeout(NO_LIMIT);
      try (HeldLock lock = group.locks().acquire(request).orElseThrow()) {
        lock.supervise(() -> {
          work.run(lock);
          return lock;
        });
      }
    }
  },
  RUN {
    @Override
    void runGuarded(GroupHandle group, Duration limit, Work work) {
      group
          .jobs()
          .schedule(
              Job.named(NAME).maxRunTime(limit),
              Schedule.fixedDelay(Duration.ofMillis(1)),
              work::run);
    }
  };

  static final String NAME = "work";
  static final Duration NO_LIMIT = Duration.ofDays(1);

  interface Work {
    void run(Grant grant) throws InterruptedException;
  }

  /**
   * Does the work as soon as the member has the grant. May block until then.
   *
   * @param limit the maximum time of a lock or a run
   */
  abstract void runGuarded(GroupHandle group, Duration limit, Work work) throws Exception;
}
