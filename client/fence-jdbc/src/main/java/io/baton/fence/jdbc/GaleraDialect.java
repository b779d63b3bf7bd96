package io.baton.fence.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Implements the fence for MariaDB Galera Cluster. The locks of {@link MysqlDialect} act within one
 * node, and the {@link CertifiedRows} between nodes.
 *
 * <p>A claim has two transactions. The first advances the resource's row, which no fenced
 * transaction changes, so it wins certification. A node that applies it aborts the transactions
 * that have locked that row, and admits no more of the earlier epoch. The second advances the
 * certified rows, and competes only with the commits that were already under way.
 */
final class GaleraDialect extends MysqlDialect {
  /** Sessions on different nodes can have the same ID, and their markers must not conflict. */
  private static final String NODE =
      "CONCAT('@', CRC32(CONCAT_WS(' ', @@wsrep_node_name, @@wsrep_node_address, @@port)))";

  GaleraDialect(Product product) {
    super(product, NODE);
  }

  @Override
  boolean supportsGalera() {
    return true;
  }

  /**
   * A transaction's first read waits until this node has applied what the others have committed.
   */
  @Override
  String statementSettings() {
    return ", wsrep_sync_wait=1";
  }

  /** On a Galera node, KILL causes an implicit commit. */
  @Override
  public boolean terminationCommits() {
    return true;
  }

  @Override
  public FenceRow read(Sql sql, String resource) throws SQLException {
    FenceRow row = sql.row(resource, "");
    return row.equals(FenceRow.MISSING) || CertifiedRows.areAllAt(sql, resource, row.epoch())
        ? row
        : row.asIncomplete();
  }

  @Override
  public Optional<Observation> lock(Connection connection, FenceToken token, FenceDeadline deadline)
      throws SQLException {
    Optional<Observation> local = super.lock(connection, token, deadline);
    return local.equals(Optional.of(new Observation(token.row(), false)))
        ? changeCertifiedRow(new Sql(connection), token).map(row -> new Observation(row, false))
        : local;
  }

  private Optional<FenceRow> changeCertifiedRow(Sql sql, FenceToken token) throws SQLException {
    Optional<CertifiedRows.Row> row = CertifiedRows.tryLock(sql, token.resource());
    if (row.isPresent() && CertifiedRows.change(sql, row.get(), token.epoch())) {
      return Optional.of(token.row());
    }
    boolean allInUse =
        row.isEmpty() && CertifiedRows.areAllAt(sql, token.resource(), token.epoch());
    return allInUse ? Optional.empty() : Optional.of(token.row().asIncomplete());
  }

  @Override
  public boolean claim(Sql sql, ClaimAttempt attempt) throws SQLException {
    FenceToken token = attempt.token();
    if (!attempt.from().isOf(token) && (!super.claim(sql, attempt) || attempt.brief())) {
      return false;
    }
    if (!lockRow(sql, token).isOf(token)) {
      return false;
    }
    CertifiedRows.advance(sql, token);
    return true;
  }
}
