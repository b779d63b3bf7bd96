package catalog;

import io.baton.agent.Lease;
import io.baton.fence.FencedException;
import io.baton.fence.jdbc.GrantFence;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.postgresql.ds.PGSimpleDataSource;

/** Hangs in {@code runWhileActive}, {@code runIfActive} and {@code runPerSlot}. */
public final class TaskHangs {
  private static final Object ACCOUNTS = new Object();
  private static final Object JOURNAL = new Object();
  private static final Lock STREAM = new ReentrantLock();
  private static final Lock SESSION = new ReentrantLock();
  private static final Object CONSUMER = new Object();
  private static final Lock TRACKER = new ReentrantReadWriteLock().writeLock();
  private static final ExecutorService POOL = Executors.newFixedThreadPool(2);
  private static int changes;

  public static void main(String[] args) throws Exception {
    switch (args[0]) {
      case "monitors" -> Work.whileActive(Work.loop(TaskHangs::transfer));
      case "class-init" -> Work.whileActive(Work.loop(TaskHangs::drawShape));
      case "socket-read" -> copyToDatabase();
      case "full-pipe" -> Work.whileActive(Work.loop(TaskHangs::runTool));
      case "dead-consumer" -> Work.whileActive(TaskHangs::enqueue);
      case "reentrant-locks" -> Work.onTimer(TaskHangs::flushStream);
      case "executor" -> Work.onTimer(TaskHangs::runQueries);
      case "slot-locks" -> Work.perSlot(Work.loop(TaskHangs::redeliver));
      case "slot-regex" -> Work.perSlot(Work.loop(TaskHangs::parseRecord));
      default -> throw new IllegalArgumentException(args[0]);
    }
  }

  /** Takes two monitors in the opposite order of {@link #audit}. */
  private static void transfer() throws InterruptedException {
    synchronized (ACCOUNTS) {
      Work.raceWith(TaskHangs::audit);
      synchronized (JOURNAL) {
        changes++;
      }
    }
  }

  private static void audit() {
    synchronized (JOURNAL) {
      synchronized (ACCOUNTS) {
        changes++;
      }
    }
  }

  /** Initializes a class that needs its subclass, while another thread begins with the subclass. */
  private static void drawShape() {
    if (Work.triggered()) {
      System.out.println(Shape.DEFAULT);
    }
  }

  private static class Shape {
    static final Shape DEFAULT;

    static {
      drawCircleMeanwhile();
      DEFAULT = new Circle();
    }
  }

  private static final class Circle extends Shape {}

  private static void drawCircleMeanwhile() {
    try {
      Work.background(Circle::new).join(1_000);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Reads from the peer without a timeout, and then writes in a fenced transaction. */
  private static void copyToDatabase() throws Exception {
    PGSimpleDataSource database = new PGSimpleDataSource();
    database.setUrl(System.getenv("DATABASE"));
    GrantFence fence = new GrantFence(database, Work.MEMBER);
    fence.createTable();
    Work.whileActive(
        lease -> {
          fence.claim(lease);
          while (lease.isValid()) {
            Work.fetchFromPeer();
            try {
              fence.inTransaction(lease, connection -> store(connection, lease));
            } catch (FencedException e) {
              System.out.println("write rejected: " + e);
              return;
            }
            Work.record(lease);
            Thread.sleep(500);
          }
        });
  }

  private static int store(Connection connection, Lease lease) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.executeUpdate("INSERT INTO work (epoch) VALUES (" + lease.epoch() + ")");
    }
  }

  /** Waits for a child before it reads the child's output, which may not fit into the pipe. */
  private static void runTool() throws Exception {
    String bytes = Work.triggered() ? "1000000" : "100";
    Process tool = new ProcessBuilder("head", "-c", bytes, "/dev/zero").start();
    tool.waitFor();
    tool.getInputStream().readAllBytes();
  }

  /** Feeds a bounded queue, whose consumer dies of a bad item. */
  private static void enqueue(Lease lease) throws InterruptedException {
    BlockingQueue<String> queue = new ArrayBlockingQueue<>(1);
    Thread consumer =
        Work.background(
            () -> {
              while (true) {
                Integer.parseInt(queue.take());
                Work.record(lease);
              }
            });
    try {
      while (lease.isValid()) {
        queue.put(Work.triggered() ? "not a number" : "1");
        Thread.sleep(500);
      }
    } finally {
      consumer.interrupt();
      consumer.join();
    }
  }

  /** Takes two locks in the opposite order of the session's timeout. */
  private static void flushStream() throws Exception {
    STREAM.lock();
    try {
      Work.raceWith(() -> locked(SESSION, () -> locked(STREAM, () -> changes++)));
      locked(SESSION, () -> changes++);
    } finally {
      STREAM.unlock();
    }
  }

  /** Each query waits for a part that needs a thread of the same pool. Two queries fill it. */
  private static void runQueries() throws InterruptedException {
    Callable<Integer> query =
        () -> {
          Thread.sleep(200);
          return POOL.submit(() -> 1).get();
        };
    POOL.invokeAll(Collections.nCopies(Work.triggered() ? 2 : 1, query));
  }

  /** Takes a write lock and a monitor in the opposite order of {@link #acknowledge}. */
  private static void redeliver() throws InterruptedException {
    TRACKER.lock();
    try {
      Work.raceWith(TaskHangs::acknowledge);
      synchronized (CONSUMER) {
        changes++;
      }
    } finally {
      TRACKER.unlock();
    }
  }

  private static void acknowledge() throws Exception {
    synchronized (CONSUMER) {
      locked(TRACKER, () -> changes++);
    }
  }

  /** Matches a pattern that backtracks for years on a long record. */
  private static void parseRecord() {
    "1,".repeat(Work.triggered() ? 60 : 3).matches("(.*,){20}end");
  }

  private static void locked(Lock lock, Work.Step step) throws Exception {
    lock.lock();
    try {
      step.run();
    } finally {
      lock.unlock();
    }
  }
}
