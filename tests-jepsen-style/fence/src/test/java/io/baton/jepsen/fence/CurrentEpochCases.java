package io.baton.jepsen.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.baton.jepsen.fence.Member.Work;
import java.io.IOException;
import java.sql.Savepoint;
import java.util.concurrent.atomic.AtomicBoolean;

/** The work of the current epoch runs as it would without the fence. */
interface CurrentEpochCases extends Cases {
  @Case
  default void aClaimLeavesThePoolAsItWas() throws Exception {
    members().activate(members().holder);
    members().activate(members().successor);
  }

  @Case
  default void workCommitsUnlessItThrows() throws Exception {
    Member holder = members().holder;
    holder.activateWithoutClaim(members().nextEpoch());
    IOException own = new IOException("the work's own failure");

    holder.inTransaction(connection -> Sql.write(connection, "first"));
    holder.inCallersTransaction(connection -> {}, connection -> Sql.write(connection, "second"));
    Work failing =
        connection -> {
          Sql.write(connection, "failed");
          throw own;
        };
    assertThatThrownBy(() -> holder.inTransaction(failing)).isSameAs(own);

    assertThat(members().ledger()).containsExactly("first", "second");
  }

  @Case
  default void theFirstWorkAfterAClaimDoesNotBillAnUncommittedOrder() throws Exception {
    Sql.write(members().rival, "an order that will be rolled back");
    members().activate(members().holder);

    members()
        .holder
        .inTransaction(connection ->
            assertThat(Sql.number(connection, "SELECT COUNT(*) FROM ledger"))
                .as("uncommitted orders that the work sees")
                .isZero());
  }

  @Case
  default void workThatUsesSavepointsAndDdlCommits() throws Exception {
    members().activate(members().holder);

    members()
        .holder
        .inTransaction(connection -> {
          Savepoint savepoint = connection.setSavepoint();
          Sql.write(connection, "undone");
          connection.rollback(savepoint);
          Sql.write(connection, "first");
          Sql.execute(connection, "CREATE TABLE report (id INT)");
          Sql.write(connection, "second");
        });

    assertThat(members().ledger()).containsExactly("first", "second");
  }

  /** The caller's snapshot is older than the claim. */
  @Case
  default void aNewEpochCommitsAfterTheCallersFirstQuery() throws Exception {
    Member successor = members().successor;
    members().activate(members().holder);
    AtomicBoolean first = new AtomicBoolean(true);
    Work query =
        connection -> {
          Sql.balance(connection, 1);
          if (first.getAndSet(false)) {
            members().activate(successor);
          }
        };

    Cases.retrying(
        () -> successor.inCallersTransaction(query, connection -> Sql.write(connection, "new")));

    assertThat(members().ledger()).containsExactly("new");
  }

  @Case
  default void anUnclaimedEpochCommitsWithTheCallersEarlierWrites() throws Exception {
    Member successor = members().successor;
    members().activate(members().holder);
    successor.activateWithoutClaim(members().nextEpoch());
    Work earlier =
        connection -> {
          Sql.balance(connection, 1);
          Sql.write(connection, "earlier");
        };

    Cases.retrying(
        () -> successor.inCallersTransaction(earlier, connection -> Sql.write(connection, "new")));

    Cases.assertIsFenced(
        catchThrowable(
            () -> members().holder.inTransaction(connection -> Sql.write(connection, "stale"))));
    assertThat(members().ledger()).containsExactly("earlier", "new");
  }
}
