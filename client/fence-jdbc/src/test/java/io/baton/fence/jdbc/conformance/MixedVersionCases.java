package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.fence.FencedException;
import io.baton.fence.jdbc.Fence;
import io.baton.fence.jdbc.servers.H2Server;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** This version and a release share a table, as during a rollout or a rollback. */
interface MixedVersionCases extends EpochCases {
  List<String> RELEASES = List.of("0.2.0", "0.3.0", "0.4.0", "0.5.0");

  private Member released(String version, String holder) {
    return Member.released(version, db().pool(10), Fixture.RESOURCE, holder, Fixture.GRACE_PERIOD);
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  default void eachVersionRefusesWhatTheOtherHasSuperseded(String version) throws Exception {
    Member old = released(version, "old");
    Member current = db().member("new");

    old.write(1);
    current.write(2);
    assertThatThrownBy(() -> old.write(1)).isInstanceOf(FencedException.class);
    old.write(3);
    assertThatThrownBy(() -> current.write(2)).isInstanceOf(FencedException.class);

    assertThat(db().query("SELECT COUNT(*) FROM ledger")).isEqualTo("3");
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  default void aNewClaimTerminatesFrozenOldWriters(String version) throws Exception {
    Member old = released(version, "old");
    List<Connection> frozen = new ArrayList<>();
    for (int i = db().server.hasSharedLocks() ? 3 : 1; i > 0; i--) {
      frozen.add(db().openTransaction(old, 17));
    }

    db().member(db().pool(1), "new").claim(23);

    for (Connection connection : frozen) {
      assertThatThrownBy(connection::commit).isInstanceOf(SQLException.class);
    }
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  default void aNewClaimLeavesAnOldWriterOfAnotherSchemaAlone(String version) throws Exception {
    db().openTransaction(released(version, "old"), 17);
    DataSource production = db().pool(Fixture.settings(db().newSchema(), 2));
    // An old claim would itself wait for the other schema, so a new one prepares the row.
    db().member(production, "a").claim(17);
    Connection open =
        db().openTransaction(
                Member.released(version, production, Fixture.RESOURCE, "a", Fixture.GRACE_PERIOD),
                17);
    db().server.allowTermination(db().owner);

    if (db().server instanceof H2Server && version.equals("0.2.0")) {
      // H2 identifies an old writer only while no other session has uncommitted changes.
      assertThatThrownBy(() -> db().hastyMember(db().pool(1), "new").claim(23))
          .isInstanceOf(SQLTimeoutException.class);
    } else {
      db().member("new").claim(23);
    }

    open.commit();
    assertThat(Fixture.query(open, "SELECT COUNT(*) FROM ledger")).isEqualTo("1");
  }

  /** Release 0.2.0 only waits on MariaDB and MySQL, where it looks for a lock of the session. */
  @ParameterizedTest
  @ValueSource(strings = {"0.3.0", "0.4.0", "0.5.0"})
  default void anOldClaimTerminatesAFrozenNewWriter(String version) throws Exception {
    Member old = released(version, "old");

    assertThatThrownBy(
            () ->
                db().member("new")
                    .inTransaction(
                        17,
                        connection -> {
                          Fixture.append(connection, 17);
                          old.claim(23);
                          return true;
                        }))
        .isInstanceOf(FencedException.class);

    assertThat(db().rows(17)).isZero();
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  default void anOldClaimWaitsForANewTransactionThatWasFencedWithCheck(String version)
      throws Exception {
    Connection open = db().openTransaction(db().member("new"), 17);
    Member old =
        Member.released(version, db().pool(2), Fixture.RESOURCE, "old", Duration.ofMinutes(1));

    Future<?> claim = db().start(() -> old.claim(23));

    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(10))
        .until(
            () ->
                claim.isDone()
                    || db().server.hasWaitingSession()
                    || db().log.stream().anyMatch(line -> line.contains("has waited")));
    assertThat(claim).isNotDone();
    open.commit();
    Fixture.finish(claim);
    assertThat(db().rows(17)).isEqualTo(1);
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  default void busyOldWritersDoNotStarveANewClaim(String version) throws Exception {
    assertSuccessorGetsPastBusyWriters(released(version, "old"), db().member("new"));
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  default void busyNewWritersDoNotStarveAnOldClaim(String version) throws Exception {
    assertSuccessorGetsPastBusyWriters(
        db().member(db().pool(8), "new"),
        Member.released(version, db().pool(2), Fixture.RESOURCE, "old", Fence.GRACE_PERIOD));
  }
}
