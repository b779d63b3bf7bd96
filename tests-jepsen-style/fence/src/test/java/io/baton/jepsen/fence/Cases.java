package io.baton.jepsen.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.baton.fence.FencedException;
import io.baton.jepsen.fence.Member.Work;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A group of cases, and the steps that the groups share. */
interface Cases {
  /** Returns the members of the current cell. */
  Deployment members();

  /** A way to run work in a fenced transaction. */
  interface Transaction {
    void run(Work work) throws Exception;
  }

  /** Like {@link #assertFencedAfter(Transaction, Work)}, in the holder's usual transaction. */
  default void assertFencedAfter(Work beginning) throws Exception {
    assertFencedAfter(members().holder::inTransaction, beginning);
  }

  /**
   * Activates the holder, whose work runs the beginning and writes. The holder is then paused while
   * the successor claims, and writes again. Neither of these two writes may commit.
   */
  default void assertFencedAfter(Transaction transaction, Work beginning) throws Exception {
    Deployment members = members();
    members.activate(members.holder);
    AtomicBoolean claimed = new AtomicBoolean();

    Throwable failure =
        catchThrowable(() ->
            transaction.run(connection -> {
              beginning.run(connection);
              Sql.write(connection, "stale, before the claim");
              // From here on, the transaction has a snapshot that lacks the claim.
              Sql.balance(connection, 1);
              members.activate(members.successor);
              claimed.set(true);
              Sql.write(connection, "stale, after the claim");
            }));

    if (!claimed.get()) {
      throw new AssertionError("the successor has not claimed", failure);
    }
    assertThat(members.ledger()).as("the ledger").noneMatch(entry -> entry.startsWith("stale"));
    assertIsFenced(failure);
  }

  /** Expects a {@link FencedException}, which the manager of a caller's transaction may wrap. */
  static void assertIsFenced(@Nullable Throwable failure) {
    if (causes(failure).noneMatch(FencedException.class::isInstance)) {
      throw new AssertionError("expected FencedException", failure);
    }
  }

  /** Repeats a transaction after SQLSTATE 40001, as the manual asks of callers. */
  static void retrying(Deployment.Task transaction) throws Exception {
    try {
      transaction.run();
    } catch (Exception failure) {
      if (causes(failure).anyMatch(FencedException.class::isInstance)
          || causes(failure)
              .noneMatch(e -> e instanceof SQLException sql && "40001".equals(sql.getSQLState()))) {
        throw failure;
      }
      transaction.run();
    }
  }

  static Stream<Throwable> causes(@Nullable Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
  }
}
