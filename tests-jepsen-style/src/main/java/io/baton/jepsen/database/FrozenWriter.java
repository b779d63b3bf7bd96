package io.baton.jepsen.database;

import io.baton.fence.jdbc.Fence;
import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.cluster.ChildProcess;
import io.baton.jepsen.cluster.ProcessSuspension;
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
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int LONGEST_RUN_MILLIS = 50;

  private final DatabaseServer database;
  private final boolean fenced;
  private final Fence successor;
  private final ChildProcess process;
  private final AtomicInteger wrote = new AtomicInteger();
  private final AtomicInteger refused = new AtomicInteger();
  private long epoch = System.currentTimeMillis();

  /**
   * The result of one freeze.
   *
   * @param claimMillis the time that the successor waited for the fence
   * @param late the number of rows with the old epoch that were committed after the successor had
   *     claimed the fence
   */
  public record Result(double claimMillis, int late) {}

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
    Thread reader = new Thread(this::listen, "writer");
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

  private void listen() {
    try (BufferedReader output = process.process().inputReader()) {
      for (String word = output.readLine(); word != null; word = output.readLine()) {
        switch (word) {
          case "wrote" -> wrote.incrementAndGet();
          case "fenced" -> refused.incrementAndGet();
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
    int before = wrote.get();
    int refusals = refused.get();
    write(old);
    Await.until("the first write", PATIENCE, () -> wrote.get() > before);
    TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextInt(LONGEST_RUN_MILLIS));
    ProcessSuspension hold = process.hold();
    long begun = System.nanoTime();
    successor.claim(epoch++);
    double claimMillis = (System.nanoTime() - begun) / 1e6;
    int kept = rows(old);
    int writesBefore = wrote.get();
    hold.release();
    if (fenced) {
      Await.until("the fence to reject the writer", PATIENCE, () -> refused.get() > refusals);
    } else {
      Await.until("more writes", PATIENCE, () -> wrote.get() > writesBefore + 1);
    }
    return new Result(claimMillis, rows(old) - kept);
  }

  private void write(long under) {
    try {
      Writer orders = process.process().outputWriter();
      orders.write(under + "\n");
      orders.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private int rows(long under) throws SQLException {
    try (Connection connection = database.connect();
        Statement select = connection.createStatement();
        ResultSet row = select.executeQuery("SELECT COUNT(*) FROM ledger WHERE epoch = " + under)) {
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
