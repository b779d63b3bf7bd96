package io.baton.agent.internal.concurrent;

import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/**
 * Runs each task immediately on a new thread, or on a spare thread if no new one can be started.
 */
public final class ThreadPerTaskExecutor implements Executor {
  private final ThreadFactory threads;
  private final Executor spare;

  public ThreadPerTaskExecutor(ThreadFactory threads, Executor spare) {
    this.threads = threads;
    this.spare = spare;
  }

  @Override
  public void execute(Runnable task) {
    try {
      threads.newThread(task).start();
    } catch (RuntimeException | Error e) {
      spare.execute(task);
    }
  }
}
