package io.baton.cli;

import io.baton.proto.v1.Assignment;
import io.baton.run.os.ThisProcess;

/**
 * Loads the slowest libraries of a supervisor on another core, while the command line is parsed.
 * The subcommand must {@link #await} the end, because two threads that initialize the same classes
 * in a different order can deadlock.
 */
final class SupervisorPreloader implements Runnable {
  private final Thread thread = Thread.ofPlatform().daemon().name("baton-preload").unstarted(this);

  void start() {
    thread.start();
  }

  @Override
  public void run() {
    ThisProcess.loadNativeLibrary();
    var _ = Assignment.getDescriptor();
  }

  /** Returns at once if the preloader was not started. */
  void await() {
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
