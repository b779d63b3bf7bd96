package io.baton.jepsen.fence;

import io.baton.jepsen.server.SqlServer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * Two members of one cell, each with a pool of its own. They serve all cases of the cell, one case
 * at a time. A case begins with an empty ledger, and no member has the newest epoch.
 */
final class Deployment {
  private static final long RESULT_SECONDS = 90;

  final Cell cell;
  final Member holder;
  final Member successor;

  /** A session of the test in auto-commit mode. */
  final Connection observer;

  /** A session of the test without auto-commit, which competes with the members. */
  final Connection rival;

  private final Schema schema;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicLong epochs = new AtomicLong();
  private final List<DelegatingDataSource> sources =
      List.of(new DelegatingDataSource(), new DelegatingDataSource());
  private final List<Pool.Open> pools = new ArrayList<>();
  private Settings settings = Settings.USUAL;

  Deployment(Cell cell, SqlServer server) throws Exception {
    this.cell = cell;
    schema = Schema.create(cell.database(), cell.driver(), server);
    observer = schema.connect();
    rival = schema.connect();
    rival.setAutoCommit(false);
    replacePools(Settings.USUAL);
    holder = cell.api().start("a", sources.get(0));
    successor = cell.api().start("b", sources.get(1));
  }

  /** Gives both members new pools. */
  void replacePools(Settings wanted) throws Exception {
    closePools();
    settings = wanted;
    for (DelegatingDataSource source : sources) {
      Pool.Open pool = cell.pool().open(schema, wanted);
      pools.add(pool);
      source.setTargetDataSource(pool.source());
    }
  }

  Settings settings() {
    return settings;
  }

  List<DataSource> pools() {
    return List.copyOf(sources);
  }

  /** Makes the member claim a new epoch. The other member does not notice. */
  void activate(Member member) throws Exception {
    elsewhere(() -> member.activate(nextEpoch()));
  }

  long nextEpoch() {
    return epochs.incrementAndGet();
  }

  /** Returns the committed entries of the ledger. */
  List<String> ledger() throws SQLException {
    List<String> entries = new ArrayList<>();
    try (Statement statement = observer.createStatement();
        ResultSet rows = statement.executeQuery("SELECT entry FROM ledger ORDER BY entry")) {
      while (rows.next()) {
        entries.add(rows.getString(1));
      }
    }
    return entries;
  }

  interface Task {
    void run() throws Exception;
  }

  Future<?> start(Task task) {
    return threads.submit(() -> {
      task.run();
      return true;
    });
  }

  /** Runs a task on another thread, because Spring binds transactions and leases to the thread. */
  void elsewhere(Task task) throws Exception {
    finish(start(task));
  }

  /** Waits for a task, and throws what it threw. */
  static void finish(Future<?> task) throws Exception {
    try {
      task.get(RESULT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }

  private void closePools() throws Exception {
    for (Pool.Open pool : pools) {
      pool.closer().close();
    }
    pools.clear();
  }

  void close() throws Exception {
    threads.shutdownNow();
    holder.close();
    successor.close();
    closePools();
    rival.close();
    observer.close();
  }
}
