package io.baton.jepsen.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.fence.Member.Work;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/** Once an epoch is claimed, no earlier one commits, and a frozen holder blocks no successor. */
interface TakeoverCases extends Cases {
  @Case
  default void aSupersededEpochIsRefusedAndItsSuccessorCommits() throws Exception {
    members().activate(members().holder);
    members().holder.inTransaction(connection -> Sql.write(connection, "first"));
    members().activate(members().successor);

    Cases.assertIsFenced(
        catchThrowable(
            () -> members().holder.inTransaction(connection -> Sql.write(connection, "stale"))));
    members().successor.inTransaction(connection -> Sql.write(connection, "second"));

    assertThat(members().ledger()).containsExactly("first", "second");
  }

  @Case
  default void aFrozenHolderDoesNotBlockTheClaim() throws Exception {
    assertFencedAfter(connection -> {});
  }

  @Case
  default void aFrozenCallersTransactionDoesNotBlockTheClaim() throws Exception {
    assertFencedAfter(
        work -> members().holder.inCallersTransaction(own -> Sql.balance(own, 1), work),
        connection -> {});
  }

  /** The successor needs a row that the holder has locked, and the holder then only commits. */
  @Case
  default void aFrozenHolderDoesNotBlockTheSuccessorsFirstTransaction() throws Exception {
    Member successor = members().successor;
    members().activate(members().holder);
    Work next =
        connection -> {
          Sql.credit(connection, 1);
          Sql.write(connection, "new");
        };
    Work frozen =
        connection -> {
          Sql.credit(connection, 1);
          Sql.write(connection, "stale");
          members()
              .elsewhere(() -> {
                successor.activateWithoutClaim(members().nextEpoch());
                successor.inTransaction(next);
              });
        };

    Cases.assertIsFenced(catchThrowable(() -> members().holder.inTransaction(frozen)));

    assertThat(members().ledger()).containsExactly("new");
  }

  /** The caller's snapshot still shows the holder's epoch. */
  @Case
  default void aSupersededEpochIsRefusedAfterTheCallersFirstQuery() throws Exception {
    Member holder = members().holder;
    members().activate(holder);
    Work query =
        connection -> {
          Sql.balance(connection, 1);
          members().activate(members().successor);
        };

    Cases.assertIsFenced(
        catchThrowable(() ->
            Cases.retrying(
                () -> holder.inCallersTransaction(query, own -> Sql.write(own, "stale")))));

    assertThat(members().ledger()).isEmpty();
  }

  @Case
  default void aReadOnlyTransactionIsCheckedButBlocksNoClaim() throws Exception {
    Member holder = members().holder;
    members().activate(holder);
    Work read = connection -> Sql.balance(connection, 1);
    holder.inReadOnlyTransaction(read);

    // A read-only transaction has no effect, so it may end in either way.
    Throwable failure =
        catchThrowable(() ->
            holder.inReadOnlyTransaction(connection -> {
              read.run(connection);
              members().activate(members().successor);
            }));
    if (failure != null) {
      Cases.assertIsFenced(failure);
    }

    Cases.assertIsFenced(catchThrowable(() -> holder.inReadOnlyTransaction(read)));
    members().successor.inReadOnlyTransaction(read);
  }

  @Case
  default void aBusyHolderCommitsNothingAfterTheClaimHasReturned() throws Exception {
    Member holder = members().holder;
    members().activate(holder);
    AtomicBoolean claimed = new AtomicBoolean();
    Deployment.Task writer =
        () -> {
          boolean last = false;
          while (!last) {
            last = claimed.get();
            Throwable failure =
                catchThrowable(() ->
                    Cases.retrying(() -> holder.inTransaction(own -> Sql.write(own, "busy"))));
            // Until the claim has committed, a terminated writer sees only a lost connection.
            if (last) {
              Cases.assertIsFenced(failure);
            }
          }
        };
    List<Future<?>> writers = List.of(members().start(writer), members().start(writer));
    int committed;
    try {
      await().atMost(Duration.ofMinutes(1)).until(() -> !members().ledger().isEmpty());
      members().activate(members().successor);
      committed = members().ledger().size();
    } finally {
      claimed.set(true);
    }

    for (Future<?> each : writers) {
      Deployment.finish(each);
    }
    assertThat(members().ledger()).hasSize(committed);
  }
}
