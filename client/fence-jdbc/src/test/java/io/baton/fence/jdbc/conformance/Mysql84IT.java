package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.fence.jdbc.servers.MysqlServer;
import io.baton.fence.jdbc.servers.Server;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The suite on MySQL 8.4 with MySQL Connector/J, both with their default settings. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires(Need.MYSQL_8_4)
final class Mysql84IT extends Conformance
    implements MixedVersionCases, SharedLockCases, SlowCases, InnodbCases {
  @Override
  Server startServer() throws Exception {
    return MysqlServer.start(machine(), "mysql", "");
  }

  /** The fence goes by the setting, so the server need not have joined a group. */
  @Test
  void multiPrimaryGroupReplicationIsRefused() throws Exception {
    db().server.administer("INSTALL PLUGIN group_replication SONAME 'group_replication.so'");
    try {
      db().member("a").write(17);
      db().server.administer("SET GLOBAL group_replication_single_primary_mode = OFF");

      assertThatThrownBy(() -> db().member("b").write(23))
          .hasMessageContaining("multi-primary Group Replication");
    } finally {
      db().server.administer("UNINSTALL PLUGIN group_replication");
    }
  }
}
