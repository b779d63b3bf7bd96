package io.baton.jepsen.fence;

import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The matrix on MySQL 8.4 and 9, and on MariaDB's other settings. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.MARIADB, Need.MYSQL_8_4, Need.MYSQL_9, Need.HIKARI_5})
@ParameterizedClass(name = "{0}")
@MethodSource("cells")
final class MoreMysqlMatrixIT extends Matrix {
  MoreMysqlMatrixIT(Cell cell) {
    super(cell);
  }

  static Stream<Cell> cells() {
    return Cell.of(
        Database.MARIADB,
        Database.MARIADB_ROLLBACK_ON_TIMEOUT,
        Database.MYSQL_8_4,
        Database.MYSQL_8_4_ROLLBACK_ON_TIMEOUT,
        Database.MYSQL_9);
  }
}
