package trial;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The work of every Spring job: it records its start, and then commits one row. */
final class JobWork {
  private static final String MACHINE = System.getenv("TRIAL_MACHINE");

  /** A separate pool, so that neither a rollback nor the fence can hide a start. */
  private static final JdbcTemplate STARTS = new JdbcTemplate(JobsApplication.newPool());

  private final JdbcTemplate commits;
  private final TransactionTemplate transaction;

  JobWork(DataSource database) {
    commits = new JdbcTemplate(database);
    transaction = new TransactionTemplate(new DataSourceTransactionManager(database));
  }

  /** Joins the transaction of the caller, if there is one. */
  void run(String job, Instant dueTime) {
    if (JobsApplication.warmingUp) {
      throw new IllegalStateException("the application is still starting");
    }
    long dueMillis = dueTime.toEpochMilli();
    STARTS.update(
        "INSERT INTO starts VALUES (?, ?, ?, ?)",
        job,
        dueMillis,
        MACHINE,
        System.currentTimeMillis());
    transaction.executeWithoutResult(
        status -> {
          commits.update("INSERT INTO commits VALUES (?, ?, ?)", job, dueMillis, MACHINE);
          hangIfOrdered(job);
          pause();
          TransactionSynchronizationManager.registerSynchronization(new PauseAfterCommit());
        });
  }

  /** Ignores interrupts, as a blocked socket does, and then goes on to its commit. */
  private static void hangIfOrdered(String job) {
    String take = "DELETE FROM hangs WHERE job = ? RETURNING seconds";
    for (int seconds : STARTS.queryForList(take, Integer.class, job)) {
      new CompletableFuture<>().completeOnTimeout("", seconds, TimeUnit.SECONDS).join();
      Thread.interrupted();
    }
  }

  /** Lets a fault interrupt a run that has committed. Its retry must not commit again. */
  private static final class PauseAfterCommit implements TransactionSynchronization {
    @Override
    public void afterCommit() {
      pause();
    }
  }

  private static void pause() {
    try {
      Thread.sleep(1_000);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
