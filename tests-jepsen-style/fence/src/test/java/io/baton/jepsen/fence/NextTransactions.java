package io.baton.jepsen.fence;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;

/**
 * Checks that the next transaction on every pooled connection behaves as the application has
 * configured it. No variable is read, because a setting for only the next transaction shows in
 * none.
 */
final class NextTransactions {
  /** Allows for servers that round their timers. */
  private static final Duration TIMER_SLACK = Duration.ofMillis(100);

  /** Less than the fence's timeout, which could otherwise pass for the application's. */
  private static final Duration MAX_LATENESS = Duration.ofSeconds(6);

  private final Deployment deployment;
  private final Settings settings;
  private final Database database;
  private final List<Connection> connections = new ArrayList<>();

  private NextTransactions(Deployment deployment) {
    this.deployment = deployment;
    this.settings = deployment.settings();
    this.database = deployment.cell.database();
  }

  static void check(Deployment deployment) throws Exception {
    NextTransactions next = new NextTransactions(deployment);
    try {
      for (DataSource pool : deployment.pools()) {
        for (int i = 0; i < Pool.SIZE; i++) {
          next.connections.add(pool.getConnection());
        }
      }
      next.checkIsolation();
      next.checkAutoCommit();
      next.checkTimeouts();
    } finally {
      deployment.rival.rollback();
      for (Connection connection : next.connections) {
        connection.close();
      }
    }
  }

  /** Comes first, because any other statement would use up a setting for one transaction. */
  private void checkIsolation() throws SQLException {
    Sql.credit(deployment.observer, 1);
    long committed = Sql.balance(deployment.observer, 1);
    Sql.credit(deployment.rival, 1);
    for (Connection connection : connections) {
      if (settings.autoCommit()) {
        // Unlike setAutoCommit, this leaves the mode for the next check.
        Sql.execute(connection, "START TRANSACTION");
      }
      assertThat(Sql.balance(connection, 1))
          .as("the next transaction reads the committed balance, not an uncommitted or older one")
          .isEqualTo(committed);
    }
    deployment.rival.commit();
    for (Connection connection : connections) {
      assertThat(Sql.balance(connection, 1) > committed)
          .as("the next transaction sees a later commit")
          .isEqualTo(settings.readsCommitted(database));
      Sql.execute(connection, "ROLLBACK");
    }
  }

  private void checkAutoCommit() throws SQLException {
    for (Connection connection : connections) {
      int before = deployment.ledger().size();
      Sql.write(connection, "next");
      assertThat(deployment.ledger().size() > before)
          .as("the application's insert is visible without a commit")
          .isEqualTo(settings.autoCommit());
      if (!settings.autoCommit()) {
        connection.rollback();
      }
    }
  }

  /** Each connection waits for a row of its own, and only the configured timeout may end that. */
  private void checkTimeouts() throws Exception {
    Sql.execute(deployment.rival, "UPDATE account SET balance = balance + 1");
    List<Future<Wait>> waits = new ArrayList<>();
    CountDownLatch begun = new CountDownLatch(connections.size());
    for (Connection connection : connections) {
      int account = waits.size() + 1;
      FutureTask<Wait> wait = new FutureTask<>(() -> waitForLock(connection, account, begun));
      waits.add(wait);
      Future<?> _ = deployment.start(wait::run);
    }
    begun.await();
    Duration limit = settings.timeout().duration;
    boolean unlimited = settings.timeout() == Settings.Timeout.NONE;
    long deadline = System.nanoTime() + (unlimited ? limit : limit.plus(MAX_LATENESS)).toNanos();
    for (Future<Wait> wait : waits) {
      Optional<Wait> ended = endedBy(wait, deadline);
      if (unlimited) {
        assertThat(ended).as("the end of a wait that has no timeout").isEmpty();
      } else {
        assertThat(ended).as("the end of a wait by the %s timeout", settings.timeout()).isPresent();
        assertThat(ended.get().failure())
            .as("the reason why the wait ended")
            .matches(e -> e.filter(this::isConfiguredTimeout).isPresent(), "the timeout");
        assertThat(ended.get().time()).as("the wait").isGreaterThan(limit.minus(TIMER_SLACK));
      }
    }
    deployment.rival.rollback();
    for (Future<Wait> wait : waits) {
      Deployment.finish(wait);
    }
  }

  private record Wait(Duration time, Optional<SQLException> failure) {}

  private static Optional<Wait> endedBy(Future<Wait> wait, long deadlineNanos) throws Exception {
    try {
      return Optional.of(wait.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS));
    } catch (TimeoutException stillWaiting) {
      return Optional.empty();
    }
  }

  private Wait waitForLock(Connection connection, int account, CountDownLatch begun)
      throws SQLException {
    long start = System.nanoTime();
    begun.countDown();
    Optional<SQLException> failure = Optional.empty();
    try {
      Sql.execute(connection, "SELECT balance FROM account WHERE id = " + account + " FOR UPDATE");
    } catch (SQLException e) {
      failure = Optional.of(e);
    }
    Duration time = Duration.ofNanos(System.nanoTime() - start);
    if (!settings.autoCommit() && !connection.isClosed()) {
      connection.rollback();
    }
    return new Wait(time, failure);
  }

  private boolean isConfiguredTimeout(SQLException e) {
    return switch (settings.timeout()) {
      case LOCK -> database.isLockTimeout(e);
      case STATEMENT -> database.isStatementTimeout(e);
      case NETWORK -> Cases.causes(e).anyMatch(SocketTimeoutException.class::isInstance);
      case NONE -> false;
    };
  }
}
