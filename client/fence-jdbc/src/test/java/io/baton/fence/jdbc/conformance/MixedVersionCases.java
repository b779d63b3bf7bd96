package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.fence.FencedException;
import io.baton.fence.jdbc.Fence;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** This version and the last release share a table, as during a rollout or a rollback. */
interface MixedVersionCases extends EpochCases {
  private Member released(String holder) {
    return Member.released(db().pool(10), Fixture.RESOURCE, holder, Fixture.GRACE_PERIOD);
  }

  @Test
  @Requires(Need.RELEASES)
  default void eachVersionRefusesWhatTheOtherHasSuperseded() throws Exception {
    Member old = released("old");
    Member current = db().member("new");

    old.write(1);
    current.write(2);
    assertThatThrownBy(() -> old.write(1)).isInstanceOf(FencedException.class);
    old.write(3);
    assertThatThrownBy(() -> current.write(2)).isInstanceOf(FencedException.class);

    assertThat(db().query("SELECT COUNT(*) FROM ledger")).isEqualTo("3");
  }

  @Test
  @Requires(Need.RELEASES)
  default void aNewClaimTerminatesFrozenOldWriters() throws Exception {
    Member old = released("old");
    List<Connection> frozen = new ArrayList<>();
    for (int i = db().server.hasSharedLocks() ? 3 : 1; i > 0; i--) {
      frozen.add(db().openTransaction(old, 17));
    }

    db().member(db().pool(1), "new").claim(23);

    for (Connection connection : frozen) {
      assertThatThrownBy(connection::commit).isInstanceOf(SQLException.class);
    }
  }

  @Test
  @Requires(Need.RELEASES)
  default void aNewClaimLeavesAnOldWriterOfAnotherSchemaAlone() throws Exception {
    db().openTransaction(released("old"), 17);
    DataSource production = db().pool(Fixture.settings(db().newSchema(), 2));
    // An old claim would itself wait for the other schema, so a new one prepares the row.
    db().member(production, "a").claim(17);
    Connection open =
        db().openTransaction(
                Member.released(production, Fixture.RESOURCE, "a", Fixture.GRACE_PERIOD), 17);
    db().server.allowTermination(db().owner);

    db().member("new").claim(23);

    open.commit();
    assertThat(Fixture.query(open, "SELECT COUNT(*) FROM ledger")).isEqualTo("1");
  }

  @Test
  @Requires(Need.RELEASES)
  default void anOldClaimTerminatesAFrozenNewWriter() throws Exception {
    Member old = released("old");

    assertThatThrownBy(() ->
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

  @Test
  @Requires(Need.RELEASES)
  default void anOldClaimWaitsForANewTransactionThatWasFencedWithCheck() throws Exception {
    Connection open = db().openTransaction(db().member("new"), 17);
    Member old = Member.released(db().pool(2), Fixture.RESOURCE, "old", Duration.ofMinutes(1));

    Future<?> claim = db().start(() -> old.claim(23));

    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(10))
        .until(() ->
            claim.isDone()
                || db().server.hasWaitingSession()
                || db().log.stream().anyMatch(line -> line.contains("has waited")));
    assertThat(claim).isNotDone();
    open.commit();
    Fixture.finish(claim);
    assertThat(db().rows(17)).isEqualTo(1);
  }

  @Test
  @Requires(Need.RELEASES)
  default void busyOldWritersDoNotStarveANewClaim() throws Exception {
    assertSuccessorGetsPastBusyWriters(released("old"), db().member("new"));
  }

  @Test
  @Requires(Need.RELEASES)
  default void busyNewWritersDoNotStarveAnOldClaim() throws Exception {
    assertSuccessorGetsPastBusyWriters(
        db().member(db().pool(8), "new"),
        Member.released(db().pool(2), Fixture.RESOURCE, "old", Fence.GRACE_PERIOD));
  }
}
