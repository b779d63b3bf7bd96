package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.baton.fence.FencedException;
import io.baton.fence.jdbc.servers.Account;
import io.baton.fence.jdbc.servers.PostgresServer;
import io.baton.fence.jdbc.servers.Server;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The suite on a promoted PostgreSQL standby, and a promotion that loses the last claim. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires(Need.POSTGRES)
final class PromotedStandbyIT extends Conformance
    implements MixedVersionCases, SharedLockCases, PostgresCases {
  @Override
  Server startServer() throws Exception {
    PostgresServer standby;
    try (PostgresServer primary = PostgresServer.start(machine())) {
      standby = primary.startStandby();
    }
    standby.administer("SELECT pg_promote()");
    return standby;
  }

  @Test
  void theActiveRestoresAClaimThatTheStandbyNeverReceived() throws Exception {
    PostgresServer primary = db().closeLater(PostgresServer.start(machine()));
    Fixture before = db().closeLater(new Fixture(primary));
    before.member("a").write(5);
    PostgresServer standby = db().closeLater(primary.startStandby());
    stopReplication(standby);
    String hosts = primary.address() + "," + standby.address();
    Account either =
        new Account(
            "jdbc:postgresql://"
                + hosts
                + "/postgres?targetServerType=primary&hostRecheckSeconds=0",
            before.owner.user(),
            before.owner.schema());
    HikariDataSource formerPool =
        db().closeLater(new HikariDataSource(Fixture.settings(either, 1)));
    HikariDataSource activePool =
        db().closeLater(new HikariDataSource(Fixture.settings(either, 1)));
    Member former = db().member(formerPool, "a");
    Member active = db().member(activePool, "b");
    former.claim(5);
    active.write(7);

    primary.close();
    standby.administer("SELECT pg_promote()");
    formerPool.getHikariPoolMXBean().softEvictConnections();
    activePool.getHikariPoolMXBean().softEvictConnections();

    try (Connection promoted = either.connect()) {
      assertThat(Fixture.query(promoted, "SELECT epoch FROM baton_fence")).isEqualTo("5");
      active.checkAndWrite(7);
      assertThatThrownBy(() -> former.write(5)).isInstanceOf(FencedException.class);
      assertThat(Fixture.query(promoted, "SELECT array_agg(epoch ORDER BY epoch) FROM ledger"))
          .isEqualTo("{5,7}");
    }
  }

  @Test
  void aClaimWaitsForASynchronousStandby() throws Exception {
    PostgresServer primary = db().closeLater(PostgresServer.start(machine()));
    Member member = db().closeLater(new Fixture(primary)).member("a");
    member.claim(1);
    requireStandby(primary, "absent");
    FutureTask<Boolean> claim =
        new FutureTask<>(() -> {
          member.claim(2);
          return true;
        });
    new Thread(claim).start();

    try (Connection admin = primary.admin()) {
      String waitsLong =
          "SELECT count(*) FROM pg_stat_activity"
              + " WHERE wait_event = 'SyncRep' AND query_start < now() - interval '2 s'";
      await().until(() -> claim.isDone() || Fixture.query(admin, waitsLong).equals("1"));
      assertThat(claim).isNotDone();
    } finally {
      requireStandby(primary, "");
    }
    assertThat(claim.get()).isTrue();
  }

  private static void requireStandby(PostgresServer primary, String name) throws SQLException {
    primary.administer(
        "ALTER SYSTEM SET synchronous_standby_names = '" + name + "'", "SELECT pg_reload_conf()");
    try (Connection admin = primary.admin()) {
      await().until(() -> Fixture.query(admin, "SHOW synchronous_standby_names").equals(name));
      // Commits learn of the setting from the checkpointer, which reads it before a checkpoint.
      primary.administer("CHECKPOINT");
    }
  }

  private static void stopReplication(PostgresServer standby) throws SQLException {
    standby.administer("ALTER SYSTEM SET primary_conninfo = ''", "SELECT pg_reload_conf()");
    try (Connection admin = standby.admin()) {
      String stopped =
          "SELECT current_setting('primary_conninfo') = '' AND count(*) = 0 FROM"
              + " pg_stat_wal_receiver";
      await().until(() -> Fixture.query(admin, stopped).equals("t"));
    }
  }
}
