package io.baton.jepsen.bench.uptime;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The loop that one candidate of any system runs, and the times of its output. Thread-safe. */
public final class Work {
  private static final long STEP_MILLIS = 100;

  private final String name;
  private volatile Runnable step = () -> {};
  private volatile OptionalLong firstOutputNanos = OptionalLong.empty();
  private volatile OptionalLong lastOutputNanos = OptionalLong.empty();

  /** The body of a candidate's thread. */
  public interface Campaign {
    void run() throws Exception;
  }

  Work(String name) {
    this.name = name;
  }

  /** Returns the candidate's name. */
  public String name() {
    return name;
  }

  /** Starts the thread that waits for the role, and then calls {@link #runWhile}. */
  public Thread startThread(Campaign campaign) {
    Thread thread =
        new Thread(
            () -> {
              try {
                campaign.run();
              } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
              } catch (Exception e) {
                throw new IllegalStateException("the candidate " + name + " failed", e);
              }
            },
            name);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  /** Works, and checks the role before each step. */
  public void runWhile(BooleanSupplier hasRole) throws InterruptedException {
    while (hasRole.getAsBoolean()) {
      step.run();
      lastOutputNanos = OptionalLong.of(System.nanoTime());
      if (firstOutputNanos.isEmpty()) {
        firstOutputNanos = lastOutputNanos;
      }
      TimeUnit.MILLISECONDS.sleep(STEP_MILLIS);
    }
  }

  void replaceStep(Runnable next) {
    step = next;
  }

  OptionalLong firstOutputNanos() {
    return firstOutputNanos;
  }

  OptionalLong lastOutputNanos() {
    return lastOutputNanos;
  }
}
