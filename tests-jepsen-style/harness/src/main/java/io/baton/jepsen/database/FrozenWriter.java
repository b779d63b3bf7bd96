package io.baton.jepsen.database;

import io.baton.fence.jdbc.Fence;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.ProcessSuspension;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Freezes a {@link FencedWriter} at a random moment, lets a successor claim the fence, and resumes
 * the writer. Nothing that the writer writes afterwards may be committed.
 */
public final class FrozenWriter implements AutoCloseable {
  /** The time for which the successor waits before it terminates the writer's session. */
  public static final Duration GRACE_PERIOD = Fence.GRACE_PERIOD;

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int MAX_RUN_MILLIS = 50;

  private final DatabaseServer database;
  private final boolean fenced;
  private final Fence successor;
  private final ChildProcess process;
  private final AtomicInteger writeCount = new AtomicInteger();
  private final AtomicInteger rejectionCount = new AtomicInteger();
  private long epoch = System.currentTimeMillis();

  /**
   * The result of one freeze.
   *
   * @param claimMillis the time that the successor waited for the fence
   * @param lateWrites the number of rows with the old epoch that were committed after the successor
   *     had claimed the fence
   */
  public record Result(double claimMillis, int lateWrites) {}

  private FrozenWriter(DatabaseServer database, boolean fenced) {
    this.database = database;
    this.fenced = fenced;
    this.successor =
        new Fence(FencedWriter.dataSource(database.url()), FencedWriter.RESOURCE, "successor");
    this.process =
        ChildProcess.start(
            "writer",
            new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx64m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    System.getProperty("java.class.path"),
                    FencedWriter.class.getName(),
                    database.url(),
                    "zombie",
                    fenced ? "fenced" : "bare")
                .redirectError(ProcessBuilder.Redirect.INHERIT));
    Thread reader = new Thread(this::readOutput, "writer");
    reader.setDaemon(true);
    reader.start();
  }

  /**
   * Creates an empty ledger table and starts the writer.
   *
   * @param fenced false to make the writer bypass the fence, which shows what the fence prevents
   */
  public static FrozenWriter open(DatabaseServer database, boolean fenced) throws SQLException {
    try (Connection connection = database.connect();
        Statement create = connection.createStatement()) {
      create.execute("DROP TABLE IF EXISTS ledger");
      create.execute("CREATE TABLE ledger (epoch BIGINT NOT NULL)");
    }
    FrozenWriter writer = new FrozenWriter(database, fenced);
    writer.successor.createTable();
    return writer;
  }

  private void readOutput() {
    try (BufferedReader output = process.process().inputReader()) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        switch (line) {
          case "wrote" -> writeCount.incrementAndGet();
          case "fenced" -> rejectionCount.incrementAndGet();
          default -> {}
        }
      }
    } catch (IOException killed) {
      // The writer was killed at the end of the trial.
    }
  }

  /** Freezes the writer once, and counts its late writes. */
  public Result freeze() throws InterruptedException, SQLException {
    long old = epoch++;
    int before = writeCount.get();
    int rejectionsBefore = rejectionCount.get();
    write(old);
    Await.until("the first write", TIMEOUT, () -> writeCount.get() > before);
    TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextInt(MAX_RUN_MILLIS));
    ProcessSuspension suspension = process.freeze();
    long startNanos = System.nanoTime();
    successor.claim(epoch++);
    double claimMillis = (System.nanoTime() - startNanos) / 1e6;
    int rowsBefore = countRows(old);
    int writesBefore = writeCount.get();
    suspension.release();
    if (fenced) {
      Await.until(
          "the fence to reject the writer", TIMEOUT, () -> rejectionCount.get() > rejectionsBefore);
    } else {
      Await.until("more writes", TIMEOUT, () -> writeCount.get() > writesBefore + 1);
    }
    return new Result(claimMillis, countRows(old) - rowsBefore);
  }

  private void write(long writeEpoch) {
    try {
      Writer input = process.process().outputWriter();
      input.write(writeEpoch + "\n");
      input.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private int countRows(long writeEpoch) throws SQLException {
    try (Connection connection = database.connect();
        Statement select = connection.createStatement();
        ResultSet row =
            select.executeQuery("SELECT COUNT(*) FROM ledger WHERE epoch = " + writeEpoch)) {
      row.next();
      return row.getInt(1);
    }
  }

  @Override
  public void close() {
    process.releaseAll();
    process.kill9();
  }
}
