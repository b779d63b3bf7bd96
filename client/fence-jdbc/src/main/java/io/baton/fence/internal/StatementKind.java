package io.baton.fence.internal;

import java.util.regex.Pattern;

/**
 * What a statement can do to its transaction. Only text that is recognized gets a kind other than
 * {@link #OTHER}, so no write can pass for a setting, and no commit for a plain statement.
 */
enum StatementKind {
  /** {@code SET TRANSACTION}, which MariaDB and MySQL keep for the next transaction. */
  SET_TRANSACTION,
  /** Another way to set the isolation level or the access mode. */
  SETTING,
  /** Begins a transaction. MariaDB and MySQL commit an open one first. */
  BEGIN,
  /** Undoes the transaction, or a part of it. */
  ROLLBACK,
  /** Asks about the previous statement, so the fence must run none of its own in between. */
  DIAGNOSTIC,
  /** Like {@link #DIAGNOSTIC}, but a commit in between changes the result too. */
  ROW_COUNT,
  /** {@code LOCK TABLES} of MariaDB and MySQL, after which the session cannot use other tables. */
  LOCK_TABLES,
  /** One query or change of rows, which ends its transaction only by failing. */
  PLAIN,
  /** May commit or end the transaction, as DDL, a procedure or a script can. */
  OTHER;

  /** Limits the recursion of the patterns. */
  private static final int MAX_CHARS = 500;

  /** Excludes nested comments, and those that MariaDB executes. */
  private static final String BLANK = "(?:\\s|/\\*\\s[^*/]*\\*/|-- [^\\r\\n]*\\r?\\n)*+";

  private static final String MODES =
      "(?:[\\s,]+(?:isolation|level|serializable|repeatable|read|committed|uncommitted|only|write|not|deferrable|with|consistent|snapshot|'[0-9a-f-]+'))*";
  private static final String VARIABLE =
      "(?:@@)?(?:transaction|tx)_(?:isolation|read_only|deferrable)(?:\\s*=\\s*|\\s+to\\s+)(?:\\w+|'[\\w -]+')";

  private static final Pattern READS_OR_WRITES_ROWS =
      Pattern.compile(
          "(?i)" + BLANK + "\\(*(?:select|insert|update|delete|replace|merge|with|values)\\b");
  private static final Pattern FURTHER_STATEMENT = Pattern.compile(";\\s*+\\S");
  private static final Pattern SETS_NEXT =
      whole("set\\s+(?:transaction" + MODES + "|(?=@@)" + VARIABLE + ")");
  private static final Pattern SETS =
      whole(
          "set\\s+(?:local\\s+|session\\s+)?(?:(?:characteristics\\s+as\\s+)?transaction"
              + MODES
              + "|"
              + VARIABLE
              + ")");
  private static final Pattern BEGINS =
      whole("(?:begin(?:\\s+work|\\s+transaction)?|start\\s+transaction)" + MODES);
  private static final Pattern ROLLS_BACK = whole("(?:rollback|abort)\\b[^;]*");

  private static final String ALIAS = "\\s*\\(\\s*\\)(?:\\s+(?:as\\s+)?\\w+)?";
  private static final Pattern DIAGNOSES =
      whole("select\\s+found_rows" + ALIAS + "|show\\s+(?:warnings|errors)");
  private static final Pattern COUNTS_ROWS = whole("select\\s+row_count" + ALIAS);
  private static final Pattern LOCKS_TABLES =
      Pattern.compile("(?i)" + BLANK + "lock\\s+tables?\\s[^;]*\\s(?:read|write)\\b");

  private static Pattern whole(String statement) {
    return Pattern.compile("(?i)" + BLANK + "(?:" + statement + ")\\s*;?" + BLANK);
  }

  static StatementKind of(String sql) {
    String start = sql.substring(0, Math.min(sql.length(), MAX_CHARS));
    boolean complete = sql.length() <= MAX_CHARS;
    if (complete && DIAGNOSES.matcher(sql).matches()) {
      return DIAGNOSTIC;
    } else if (complete && COUNTS_ROWS.matcher(sql).matches()) {
      return ROW_COUNT;
    } else if (READS_OR_WRITES_ROWS.matcher(start).lookingAt()) {
      return FURTHER_STATEMENT.matcher(sql).find() ? OTHER : PLAIN;
    } else if (LOCKS_TABLES.matcher(start).lookingAt()) {
      return LOCK_TABLES;
    } else if (!complete) {
      return OTHER;
    } else if (SETS_NEXT.matcher(sql).matches()) {
      return SET_TRANSACTION;
    } else if (SETS.matcher(sql).matches()) {
      return SETTING;
    } else if (BEGINS.matcher(sql).matches()) {
      return BEGIN;
    }
    return ROLLS_BACK.matcher(sql).matches() ? ROLLBACK : OTHER;
  }

  /** Returns whether databases accept the statement only before the transaction's first query. */
  boolean isSetting() {
    return this == SET_TRANSACTION || this == SETTING || this == BEGIN;
  }
}
