package io.baton.run.postgres;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Repeats one chore between the actions, on a thread of its own, while the server accepts
 * connections.
 */
final class Upkeep implements AutoCloseable {
  /** An archive command that is killed can leave an incomplete file, so it gets time to finish. */
  private static final long CLOSE_MILLIS = 10_000;

  /** A kind of work. Used by one thread. */
  interface Chore {
    /** Does the next piece of work. Returns whether more can be done at once. */
    boolean step() throws IOException, InterruptedException;

    /** Ends what the chore has left running. Any thread may call this. */
    default void close() {}
  }

  private final Node node;
  private final Chore chore;
  private final long intervalMillis;
  private final Consumer<String> log;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread = new Thread(this::run, "baton-postgres-upkeep");
  private String lastProblem = "";
  private int repetitions;

  Upkeep(Node node, Chore chore, long intervalMillis, Consumer<String> log) {
    this.node = node;
    this.chore = chore;
    this.intervalMillis = intervalMillis;
    this.log = log;
    thread.setDaemon(true);
  }

  /** Starts the thread, unless that has been done. */
  synchronized void start() {
    if (thread.getState() == Thread.State.NEW) {
      thread.start();
    }
  }

  private void run() {
    try {
      long pauseMillis = intervalMillis;
      while (!closed.await(pauseMillis, TimeUnit.MILLISECONDS)) {
        pauseMillis = step() ? 0 : intervalMillis;
      }
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean step() throws InterruptedException {
    try {
      if (node.server.acceptsConnections()) {
        boolean more = chore.step();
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
    chore.close();
  }
}
