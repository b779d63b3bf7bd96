package io.baton.agent.internal.health;

import io.baton.agent.ReportableException;
import io.baton.agent.health.Check;
import io.baton.agent.internal.stuck.ThreadStack;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A {@link HeartbeatCheck} whose failure says where the loop's thread is. Thread-safe. */
final class LoopCheck implements Check {
  private final HeartbeatCheck heartbeats;
  private volatile @Nullable Thread lastThread;

  /** The failure of the current stall, so that its stack is taken once. */
  private volatile @Nullable ReportableException failure;

  LoopCheck(Duration maxAge) {
    heartbeats = new HeartbeatCheck(maxAge, System::nanoTime);
  }

  void recordHeartbeat() {
    heartbeats.recordHeartbeat();
    if (!Thread.currentThread().equals(lastThread)) {
      lastThread = Thread.currentThread();
    }
  }

  @Override
  public void run() throws ReportableException {
    try {
      heartbeats.run();
      failure = null;
    } catch (ReportableException stall) {
      ReportableException known = failure;
      if (known == null) {
        known = locate(stall);
        failure = known;
      }
      throw known;
    }
  }

  private ReportableException locate(ReportableException stall) {
    Thread thread = lastThread;
    if (thread == null) {
      return stall;
    } else if (!thread.isAlive()) {
      return new ReportableException(
          String.valueOf(stall.getMessage()),
          new IllegalStateException("thread \"" + thread.getName() + "\" has ended"));
    }
    ThreadStack stack = ThreadStack.of(thread);
    return new ReportableException(stall.getMessage() + " at " + stack.firstFrames(), stack);
  }
}
