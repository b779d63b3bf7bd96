package io.baton.fence.jdbc.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.util.DriverDataSource;
import io.baton.fence.FencedException;
import io.baton.fence.jdbc.Fence;
import io.baton.fence.jdbc.servers.Account;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.testing.Seed;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

/** An active member that keeps writing in a process of its own, so that SIGSTOP can freeze it. */
public final class WriterProcess {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /**
   * The result of one freeze.
   *
   * @param lateWrites the rows of the old epoch that were committed after the successor's claim
   */
  record Result(double claimMillis, int lateWrites) {}

  private WriterProcess() {}

  /**
   * Freezes a writer at random moments. Each time, a successor claims before the writer resumes.
   */
  static List<Result> freeze(Fixture db, boolean fenced, int times) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder builder =
        new ProcessBuilder(
            java,
            "-Xmx64m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            WriterProcess.class.getName(),
            db.owner.url(),
            db.owner.user(),
            Boolean.toString(fenced));
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    ChildProcess writer = ChildProcess.start("writer", builder.redirectErrorStream(true));
    db.closeLater(writer::kill9);
    List<String> output = new CopyOnWriteArrayList<>();
    var _ = db.start(() -> writer.process().inputReader(UTF_8).lines().forEach(output::add));
    Fence successor = new Fence(db.pool(2), Fixture.RESOURCE, "successor");
    Random random = new Random(Seed.get());
    List<Result> results = new ArrayList<>();
    while (results.size() < times) {
      long epoch = 2 * System.currentTimeMillis();
      String wrote = "wrote " + epoch;
      writer.process().outputWriter(UTF_8).append(epoch + "\n").flush();
      Await.until("the first write", TIMEOUT, () -> output.contains(wrote));
      TimeUnit.MILLISECONDS.sleep(random.nextInt(50));

      ProcessSuspension frozen = writer.freeze();
      long start = System.nanoTime();
      successor.claim(epoch + 1);
      double claimMillis = (System.nanoTime() - start) / 1e6;
      int rows = db.rows(epoch);
      frozen.release();

      Await.until(
          "the writer to be rejected, or to write again",
          TIMEOUT,
          () -> output.contains("fenced " + epoch) || Collections.frequency(output, wrote) > rows);
      results.add(new Result(claimMillis, db.rows(epoch) - rows));
    }
    writer.kill9();
    return results;
  }

  /** Writes with each epoch on standard input, until it is rejected or the next one arrives. */
  public static void main(String[] arguments) throws Exception {
    Account account = new Account(arguments[0], arguments[1], "");
    Fence fence = new Fence(withoutPool(account), Fixture.RESOURCE, "writer");
    BufferedReader epochs = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = epochs.readLine(); line != null; line = epochs.readLine()) {
      long epoch = Long.parseLong(line);
      while (!epochs.ready()) {
        try {
          if (Boolean.parseBoolean(arguments[2])) {
            boolean _ = fence.inTransaction(epoch, connection -> write(connection, epoch));
          } else {
            Fixture.execute(account, "INSERT INTO ledger VALUES (" + epoch + ")");
          }
          System.out.println("wrote " + epoch);
        } catch (FencedException e) {
          System.out.println("fenced " + epoch);
          break;
        } catch (SQLException terminated) {
          // The next transaction opens a new connection.
        }
      }
    }
  }

  /** Pauses inside the transaction, where a freeze is most dangerous. */
  private static boolean write(Connection connection, long epoch) throws SQLException {
    Fixture.append(connection, epoch);
    LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(5_000_000));
    return true;
  }

  private static DataSource withoutPool(Account account) {
    return new DriverDataSource(account.url(), null, new Properties(), account.user(), "");
  }
}
