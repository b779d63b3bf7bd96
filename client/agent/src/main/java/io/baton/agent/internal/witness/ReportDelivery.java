package io.baton.agent.internal.witness;

import java.io.IOException;
import java.util.List;

/**
 * Delivers one report to all coordinators at once, so that neither a dead coordinator nor the
 * search for the leader delays it. Each coordinator has its own thread, which retries through
 * elections. Only retries ask for a relay, because the first attempts usually include the leader.
 */
final class ReportDelivery {
  /** How long a report is retried. If the cluster is unavailable for longer, the TTL applies. */
  private static final long TIMEOUT_MILLIS = 30_000;

  private static final long FIRST_RETRY_MILLIS = 50;

  private final String secret;
  private final long startNanos = System.nanoTime();
  private int pending;
  private boolean accepted;

  private ReportDelivery(String secret, int coordinators) {
    this.secret = secret;
    this.pending = coordinators;
  }

  /**
   * Blocks until a coordinator has accepted the report, all have ignored it, or the time is up.
   * Returns whether it was accepted.
   */
  static boolean deliver(List<String> coordinators, String secret) throws InterruptedException {
    ReportDelivery delivery = new ReportDelivery(secret, coordinators.size());
    for (String address : coordinators) {
      WitnessMain.startThread(delivery.new Sender(address));
    }
    return delivery.await();
  }

  private synchronized boolean await() throws InterruptedException {
    while (!isOver()) {
      wait(Math.max(1, TIMEOUT_MILLIS - elapsedMillis()));
    }
    return accepted;
  }

  private synchronized boolean isOver() {
    return accepted || pending == 0 || elapsedMillis() >= TIMEOUT_MILLIS;
  }

  private synchronized void finish(ReportCall.Result result) {
    accepted |= result == ReportCall.Result.ACCEPTED;
    pending--;
    notifyAll();
  }

  private long elapsedMillis() {
    return (System.nanoTime() - startNanos) / 1_000_000;
  }

  private final class Sender implements Runnable {
    private final String address;

    Sender(String address) {
      this.address = address;
    }

    @Override
    public void run() {
      boolean relay = false;
      do {
        ReportCall.Result result = attempt(relay);
        relay = true;
        if (result != ReportCall.Result.RETRY) {
          finish(result);
          return;
        }
      } while (WitnessMain.pause(FIRST_RETRY_MILLIS + elapsedMillis() / 20) && !isOver());
    }

    private ReportCall.Result attempt(boolean relay) {
      try {
        return ReportCall.send(address, secret, relay);
      } catch (IOException unavailable) {
        return ReportCall.Result.RETRY;
      }
    }
  }
}
