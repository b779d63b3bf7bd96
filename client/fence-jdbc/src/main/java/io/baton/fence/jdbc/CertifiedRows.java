package io.baton.fence.jdbc;

import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The rows through which Galera sees a conflict between a fenced transaction and a claim.
 *
 * <p>Galera compares the rows that transactions have changed, and ignores their locks. So each
 * fenced transaction changes one of these rows, and a claim changes all of them. There are many, so
 * that the transactions of one epoch do not conflict with each other.
 *
 * <p>A transaction changes one of 64 rows, if that has its epoch. A claim advances one more, which
 * shows that the claim is complete.
 *
 * <p>When InnoDB skips a locked row, it locks the gap behind that row. A further row sorts after
 * all others, so that no such gap is the one into which sessions insert their {@link MarkerRows}.
 */
final class CertifiedRows {
  static final int COUNT = 64;

  private static final String LAST_KEY = "end";

  /**
   * Computes the row for an attempt. Galera gives each node another offset, and the number of nodes
   * as the increment. A session first tries its node's share of the rows, because it cannot see
   * which rows are in use on other nodes.
   */
  private static final String CHOICE =
      "((@@auto_increment_offset - 1) * %1$s + IF(? < %1$s, (CONNECTION_ID() + ?) MOD %1$s, ?)) MOD %2$d"
          .formatted("GREATEST(1, " + COUNT + " DIV @@auto_increment_increment)", COUNT);

  private static final String TRY_LOCK =
      "SELECT resource, epoch FROM baton_fence WHERE resource = CONCAT(?, %s) FOR UPDATE SKIP LOCKED"
          .formatted(CHOICE);

  private static final String ADVANCE =
      Sql.INSERT_ROW
          + String.join("", Collections.nCopies(COUNT + 1, ", (?, ?, ?)"))
          + " ON DUPLICATE KEY UPDATE epoch = VALUES(epoch)";

  /** One of the rows, with the epoch that may change it. */
  record Row(String key, long epoch) {}

  private CertifiedRows() {}

  /** Locks a row that no other transaction on this node has locked, if there is one. */
  static Optional<Row> tryLock(Sql sql, String resource) throws SQLException {
    String prefix = prefix(resource);
    for (int attempt = 0; attempt < COUNT; attempt++) {
      List<Row> rows =
          sql.list(
              TRY_LOCK,
              row -> new Row(row.getString(1), row.getLong(2)),
              prefix,
              attempt,
              attempt,
              attempt);
      if (!rows.isEmpty()) {
        return Optional.of(rows.get(0));
      }
    }
    return Optional.empty();
  }

  /** Changes a locked row if it has the epoch. An update that changes no value is not certified. */
  static boolean change(Sql sql, Row row, long epoch) throws SQLException {
    return sql.update(
        "UPDATE baton_fence SET holder = UUID() WHERE resource = ? AND epoch = ?",
        row.key(),
        epoch);
  }

  /** Gives all rows to the token's epoch, and creates those that are missing. */
  static void advance(Sql sql, FenceToken token) throws SQLException {
    String prefix = prefix(token.resource());
    sql.execute(
        ADVANCE,
        Stream.concat(
                IntStream.rangeClosed(0, COUNT).mapToObj(String::valueOf), Stream.of(LAST_KEY))
            .map(key -> List.<Object>of(prefix + key, token.epoch(), ""))
            .flatMap(List::stream)
            .toArray());
  }

  /**
   * Reads one further row, which only claims change. At SERIALIZABLE, reading the others would lock
   * them.
   */
  static boolean areAllAt(Sql sql, String resource, long epoch) throws SQLException {
    return sql.row(prefix(resource) + COUNT, "").epoch() == epoch;
  }

  private static String prefix(String resource) {
    return "baton-galera:" + MarkerRows.sha1(resource) + ":";
  }
}
