package io.baton.run.postgres;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The work that goes on between the actions, while the server runs. */
final class Upkeep implements AutoCloseable {
  private static final long INTERVAL_MILLIS = 1_000;

  /** An archive command that is killed can leave an incomplete file, so it gets time to finish. */
  private static final long CLOSE_MILLIS = 10_000;

  private final Node node;
  private final SpoolArchiver archiver;
  private final Consumer<String> log;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread = new Thread(() -> run(() -> true), "baton-postgres-upkeep");
  private String lastProblem = "";
  private int repetitions;

  Upkeep(Node node, ArchiveHandover handover, Consumer<String> log) {
    this.node = node;
    this.log = log;
    archiver = new SpoolArchiver(node, handover, log);
    thread.setDaemon(true);
  }

  /** Starts a background thread, unless that has been done. */
  synchronized void start() {
    if (thread.getState() == Thread.State.NEW) {
      thread.start();
    }
  }

  /** Works on the calling thread while the condition holds. */
  void run(BooleanSupplier condition) {
    try {
      long pauseMillis = INTERVAL_MILLIS;
      while (!closed.await(pauseMillis, TimeUnit.MILLISECONDS) && condition.getAsBoolean()) {
        pauseMillis = step() ? 0 : INTERVAL_MILLIS;
      }
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean step() throws InterruptedException {
    try {
      if (node.server.acceptsConnections()) {
        boolean more = archiver.step();
        lastProblem = "";
        return more;
      }
      // A smart shutdown waits for every session.
      node.server.close();
    } catch (LocalServer.RefusedException e) {
      // The probe reports that.
    } catch (IOException | RuntimeException e) {
      String problem = PostgresRecipe.describe(e);
      // A single failure is usually a server that has just stopped.
      repetitions = problem.equals(lastProblem) ? repetitions + 1 : 0;
      lastProblem = problem;
      if (repetitions == 1) {
        log.accept(problem);
      }
    }
    return false;
  }

  @Override
  public void close() {
    closed.countDown();
    try {
      thread.join(CLOSE_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    thread.interrupt();
  }
}
