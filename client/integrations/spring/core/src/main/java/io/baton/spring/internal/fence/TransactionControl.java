package io.baton.spring.internal.fence;

import java.util.regex.Pattern;

/**
 * What a statement does to its transaction. A statement counts as a setting only if its whole text
 * consists of known keywords, so that no write can pass for one.
 */
enum TransactionControl {
  /** {@code SET TRANSACTION}, which MariaDB and MySQL keep for the next transaction. */
  SET_TRANSACTION,
  /** Another way to set the isolation level or the access mode, or to begin the transaction. */
  SETTING,
  /** May end the transaction, or undo a part of it. */
  END,
  /** Any other statement. */
  NONE;

  /** Limits the recursion of the patterns. */
  private static final int MAX_CHARS = 500;

  /** Excludes nested comments, and those that MariaDB executes. */
  private static final String BLANK = "(?:\\s|/\\*\\s[^*/]*\\*/|-- [^\\r\\n]*\\r?\\n)*+";

  private static final String MODES =
      "(?:[\\s,]+(?:isolation|level|serializable|repeatable|read|committed|uncommitted|only|write|not|deferrable|with|consistent|snapshot|'[0-9a-f-]+'))*";
  private static final String VARIABLE =
      "(?:@@)?(?:transaction|tx)_(?:isolation|read_only|deferrable)(?:\\s*=\\s*|\\s+to\\s+)(?:\\w+|'[\\w -]+')";
  private static final Pattern SETS_NEXT =
      whole("set\\s+(?:transaction" + MODES + "|(?=@@)" + VARIABLE + ")");
  private static final Pattern SETS =
      whole(
          "(?:begin(?:\\s+work|\\s+transaction)?|start\\s+transaction)"
              + MODES
              + "|set\\s+(?:local\\s+|session\\s+)?(?:(?:characteristics\\s+as\\s+)?transaction"
              + MODES
              + "|"
              + VARIABLE
              + ")");
  private static final Pattern ENDS =
      Pattern.compile("(?i)" + BLANK + "(?:commit|rollback|end|abort|begin|start)\\b");

  private static Pattern whole(String statement) {
    return Pattern.compile("(?i)" + BLANK + "(?:" + statement + ")\\s*;?" + BLANK);
  }

  static TransactionControl of(String sql) {
    if (sql.length() > MAX_CHARS) {
      return NONE;
    }
    if (SETS.matcher(sql).matches()) {
      return SETS_NEXT.matcher(sql).matches() ? SET_TRANSACTION : SETTING;
    }
    return ENDS.matcher(sql).lookingAt() ? END : NONE;
  }

  boolean isSetting() {
    return this == SET_TRANSACTION || this == SETTING;
  }
}
