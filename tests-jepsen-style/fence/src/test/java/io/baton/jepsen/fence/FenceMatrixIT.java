package io.baton.jepsen.fence;

import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The matrix on PostgreSQL, and on MariaDB with the snapshot isolation of its current versions. */
@Tag(Tier.GATE)
@Tag(Area.DATABASES)
@Requires({Need.POSTGRES, Need.MARIADB, Need.HIKARI_5})
@ParameterizedClass(name = "{0}")
@MethodSource("cells")
final class FenceMatrixIT extends Matrix {
  FenceMatrixIT(Cell cell) {
    super(cell);
  }

  static Stream<Cell> cells() {
    return Cell.of(Database.POSTGRESQL, Database.MARIADB_SNAPSHOT_ISOLATION);
  }
}
