package io.baton.jepsen.environment;

import io.baton.proto.v1.GetStatusRequest;
import java.util.concurrent.TimeUnit;

/**
 * Simulates an on-call operator who checks every second whether a group needs a decision, and makes
 * it. Runs on its own thread until it is closed.
 */
public final class OnCallOperator implements AutoCloseable {
  private static final long POLL_INTERVAL_MILLIS = 1_000;

  private final LeaderAdminClient admin;
  private final Thread thread = new Thread(this::run, "duty");

  OnCallOperator(LeaderAdminClient admin) {
    this.admin = admin;
    thread.setDaemon(true);
    thread.start();
  }

  private void run() {
    ActiveOverrides overrides = new ActiveOverrides(admin);
    try {
      while (!Thread.currentThread().isInterrupted()) {
        TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
        try {
          overrides.resolvePending(
              admin.read(stub -> stub.getStatus(GetStatusRequest.getDefaultInstance())));
        } catch (LeaderAdminClient.FailedException unavailable) {
          // The cluster may have recovered by the next check.
        }
      }
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
  }

  /** Stops the thread and waits for it. The last command that it sent may still take effect. */
  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
