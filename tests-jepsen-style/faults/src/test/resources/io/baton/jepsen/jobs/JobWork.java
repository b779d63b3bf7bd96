package trial;

import java.time.Instant;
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
          pause();
          TransactionSynchronizationManager.registerSynchronization(new PauseAfterCommit());
        });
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
