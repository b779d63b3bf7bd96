package io.baton.agent.internal.concurrent;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;

/**
 * A scheduled pool that outlasts a full heap. The JDK's workers allocate while they wait, and a
 * worker that dies of that cannot be replaced either, so the queued tasks would never run.
 */
public final class TimerPool extends ScheduledThreadPoolExecutor {
  public TimerPool(int threads, String name) {
    super(threads);
    ThreadFactory named = RuntimeThreads.named(name);
    setThreadFactory(worker -> named.newThread(() -> work(worker)));
  }

  private void work(Runnable worker) {
    try {
      worker.run();
    } catch (Error e) {
      do {
        InternalErrors.pause();
      } while (!tryReplaceWorker());
    }
  }

  private boolean tryReplaceWorker() {
    try {
      var _ = prestartCoreThread();
      return true;
    } catch (Error e) {
      return false;
    }
  }
}
