package io.baton.spring.internal.fence;

import io.baton.agent.Grant;
import io.baton.fence.internal.FencedTransaction;
import io.baton.spring.internal.EnclosingTransaction;
import io.baton.spring.internal.FenceScope;
import io.baton.spring.internal.FencingToken;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Finds the fenced transactions that Spring manages on the calling thread. This class is loaded
 * only if spring-jdbc is present.
 */
final class BoundTransactions {
  private BoundTransactions() {}

  /** Returns the transactions that may write. */
  static List<FencedTransaction> current() throws SQLException {
    List<FencedTransaction> found = new ArrayList<>();
    if (!TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
      for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
        if (resource instanceof ConnectionHolder holder && holder.getConnectionHandle() != null) {
          Connection connection = holder.getConnection();
          if (!connection.getAutoCommit()) {
            FencedTransaction.of(connection).ifPresent(found::add);
          }
        }
      }
    }
    return found;
  }

  /**
   * Keeps a transaction fenced by a lock that is about to be released within it. JPA may have sent
   * no statement yet, and would write after the release. The transaction takes the fence's lock
   * now, so that the next holder waits for its commit.
   */
  static void outlast(Grant lock) {
    FencingToken token = FencingToken.of(lock);
    if (!EnclosingTransaction.exists()
        || TransactionSynchronizationManager.isCurrentTransactionReadOnly()
        || !FenceScope.allTokens().contains(token)) {
      return;
    }
    EnclosingTransaction.fenceCommit(token);
    try {
      current().forEach(FencedTransaction::lockOrFailAtCommit);
    } catch (SQLException broken) {
      // The commit fails on this connection too.
    }
  }
}
