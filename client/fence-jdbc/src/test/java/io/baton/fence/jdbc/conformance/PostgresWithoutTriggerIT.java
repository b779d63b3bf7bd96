package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.fence.jdbc.servers.Account;
import io.baton.fence.jdbc.servers.PostgresServer;
import io.baton.fence.jdbc.servers.Server;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The suite on PostgreSQL, with a table that a migration for an earlier release has created. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires(Need.POSTGRES)
final class PostgresWithoutTriggerIT extends Conformance
    implements MixedVersionCases, SharedLockCases, SlowCases {
  @Override
  Server startServer() throws Exception {
    return PostgresServer.start(machine());
  }

  @Override
  boolean upgradesTable() {
    return false;
  }

  @Test
  void aUserWhoMayNotAddTheTriggerIsWarnedOnce() throws Exception {
    Account user = db().server.newUser(db().owner, "SELECT, INSERT, UPDATE");
    Member member = db().member(db().pool(Fixture.settings(user, 1)), "a");

    member.createTable();
    member.write(17);
    member.write(17);

    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() ->
            assertThat(db().log)
                .filteredOn(line -> line.contains("multixacts"))
                .singleElement()
                .asString()
                .contains("postgresql-trigger.sql"));
  }

  @Test
  void aFrozenWriterOfTheTableDoesNotKeepItsSuccessorFromStarting() throws Exception {
    Member former = db().member("a");
    assertThat(former.fence().recordDueTime(db().openTransaction(former, 17), 17, Instant.EPOCH))
        .isTrue();
    Member successor = db().member("b");

    successor.createTable();
    successor.write(23);

    assertThat(db().rows(23)).isEqualTo(1);
  }
}
