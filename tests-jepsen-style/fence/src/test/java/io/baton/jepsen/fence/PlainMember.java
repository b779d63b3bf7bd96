package io.baton.jepsen.fence;

import io.baton.agent.Grant;
import io.baton.fence.FencedException;
import io.baton.fence.jdbc.GrantFence;
import io.baton.testkit.FakeLease;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;

/** An application that calls {@link GrantFence} as the guide shows. */
final class PlainMember implements Member {
  private final DataSource pool;
  private final GrantFence fence;
  private volatile Grant lease = new FakeLease(Api.GROUP, 0, 1);

  PlainMember(String name, DataSource pool) throws SQLException {
    this.pool = pool;
    this.fence = new GrantFence(pool, name);
    fence.createTable();
    fence.verify();
  }

  @Override
  public void activate(long epoch) throws SQLException {
    activateWithoutClaim(epoch);
    fence.claim(lease);
  }

  @Override
  public void activateWithoutClaim(long epoch) {
    lease = new FakeLease(Api.GROUP, 0, epoch);
  }

  @Override
  public void inTransaction(Work work) throws Exception {
    fence.inTransaction(
        lease,
        connection -> {
          work.run(connection);
          return true;
        });
  }

  @Override
  public void inReadOnlyTransaction(Work work) throws Exception {
    manage(true, connection -> {}, work);
  }

  @Override
  public void inCallersTransaction(Work unfenced, Work fenced) throws Exception {
    manage(false, unfenced, fenced);
  }

  /** Manages a transaction as a framework would, and undoes only its own settings. */
  private void manage(boolean readOnly, Work unfenced, Work fenced) throws Exception {
    try (Connection connection = pool.getConnection()) {
      boolean autoCommit = connection.getAutoCommit();
      if (readOnly) {
        connection.setReadOnly(true);
      }
      connection.setAutoCommit(false);
      AutoCloseable end =
          () -> {
            connection.rollback();
            connection.setAutoCommit(autoCommit);
            if (readOnly) {
              connection.setReadOnly(false);
            }
          };
      try (end) {
        unfenced.run(connection);
        fence.check(connection, lease);
        fenced.run(connection);
        connection.commit();
      }
    } catch (SQLException e) {
      Optional<FencedException> superseded = fence.explain(e, lease);
      throw superseded.isPresent() ? superseded.get() : e;
    }
  }

  @Override
  public void close() {}
}
