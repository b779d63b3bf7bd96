package io.baton.fence.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No statement that can write passes for a setting, and none that can commit for a plain one. */
final class StatementKindTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /* load Order */ select * from orders;        | PLAIN
          (SELECT 1) UNION (SELECT 2)                   | PLAIN
          INSERT INTO t VALUES (1); COMMIT              | OTHER
          /*! COMMIT */ SELECT 1                        | OTHER
          selection()                                   | OTHER
          {call pay(?)}                                 | OTHER
          TRUNCATE t                                    | OTHER
          SET autocommit = 1                            | OTHER
          SET TRANSACTION READ ONLY                     | SET_TRANSACTION
          SET TRANSACTION READ WRITE; DELETE FROM t     | OTHER
          SET SESSION tx_isolation = 'READ-COMMITTED'   | SETTING
          START TRANSACTION WITH CONSISTENT SNAPSHOT    | BEGIN
          BEGIN NOT ATOMIC DELETE FROM t; END           | OTHER
          rollback to savepoint one;                    | ROLLBACK
          ROLLBACK; DELETE FROM t                       | OTHER
          SELECT FOUND_ROWS() AS total                  | DIAGNOSTIC
          SELECT FOUND_ROWS(), pay(1)                   | PLAIN
          LOCK TABLES a READ, b WRITE                   | LOCK_TABLES
          LOCK TABLE a IN EXCLUSIVE MODE                | OTHER
          """)
  void aStatementHasTheKindOfItsWholeText(String sql, StatementKind kind) {
    assertThat(StatementKind.of(sql)).isEqualTo(kind);
  }

  @Test
  void aLongStatementIsReadToItsEnd() {
    String insert = "INSERT INTO t VALUES (1)" + ", (1)".repeat(100_000);

    assertThat(StatementKind.of(insert)).isEqualTo(StatementKind.PLAIN);
    assertThat(StatementKind.of(insert + "; COMMIT")).isEqualTo(StatementKind.OTHER);
    assertThat(StatementKind.of(" ".repeat(100_000) + "COMMIT")).isEqualTo(StatementKind.OTHER);
  }
}
