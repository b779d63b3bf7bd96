package io.baton.fence.jdbc.conformance;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The statements that each released manual gives to programs in other languages. Users have copied
 * them, so they must never be edited. Release 0.1.0 had no fence. The manuals cover only
 * PostgreSQL; the other databases get a direct translation.
 */
enum ManualSql {
  RELEASE_0_2_0(""),
  RELEASE_0_3_0("SELECT pg_advisory_xact_lock(hashtextextended('baton_fence:' || 'jobs', 0));");

  private static final String CLAIM =
      """
      INSERT INTO baton_fence VALUES ('jobs', :epoch, :member) ON CONFLICT (resource)
        DO UPDATE SET epoch = excluded.epoch, holder = excluded.holder WHERE baton_fence.epoch < excluded.epoch;
      """;
  private static final String TRANSLATED_CLAIM =
      "UPDATE baton_fence SET epoch = :epoch, holder = :member WHERE resource = 'jobs' AND epoch < :epoch";
  private static final String CHECK =
      "SELECT 1 FROM baton_fence WHERE resource = 'jobs' AND epoch = :epoch AND holder = :member ";

  private final String beforeClaim;

  ManualSql(String beforeClaim) {
    this.beforeClaim = beforeClaim;
  }

  /** Claims the epoch, and commits. */
  void claim(Connection connection, long epoch) throws SQLException {
    connection.setAutoCommit(false);
    String claim =
        switch (connection.getMetaData().getDatabaseProductName()) {
          case "PostgreSQL" -> beforeClaim + CLAIM;
          case "H2" -> "SET LOCK_TIMEOUT 60000; " + TRANSLATED_CLAIM;
          default -> TRANSLATED_CLAIM;
        };
    Fixture.execute(connection, bind(claim, epoch));
    connection.commit();
  }

  /** Fences the connection's transaction, and returns false if the epoch is superseded. */
  boolean check(Connection connection, long epoch) throws SQLException {
    String locking =
        switch (connection.getMetaData().getDatabaseProductName()) {
          case "PostgreSQL" -> "FOR SHARE;";
          case "H2" -> "FOR UPDATE";
          default -> "LOCK IN SHARE MODE";
        };
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(bind(CHECK + locking, epoch))) {
      return row.next();
    }
  }

  private static String bind(String text, long epoch) {
    return text.replace(":epoch", Long.toString(epoch)).replace(":member", "'script'");
  }
}
