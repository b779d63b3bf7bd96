package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.fence.jdbc.Fence;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** A job's due time commits together with its writes. */
interface DueTimeCases extends Cases {
  Instant DUE = Instant.parse("2030-01-01T06:00:00Z");

  private static boolean run(Fence fence, long epoch, Instant due) throws SQLException {
    return fence.inTransaction(
        epoch,
        connection -> {
          boolean first = fence.recordDueTime(connection, epoch, due);
          if (first) {
            Fixture.append(connection, epoch);
          }
          return first;
        });
  }

  @Test
  default void aDueTimeCommitsOnce() throws Exception {
    Fence a = db().member("a").fence();
    Fence b = db().member("b").fence();

    assertThat(run(a, 5, DUE)).isTrue();
    assertThat(run(b, 6, DUE)).isFalse();
    assertThat(run(b, 7, DUE.plusMillis(1))).isTrue();
    assertThat(run(a, 8, DUE.plusMillis(1))).isFalse();
    assertThatThrownBy(() -> run(a, 9, DUE)).hasMessageContaining("the later due time");
  }

  @Test
  default void theDueTimeOfATerminatedTransactionIsRunAgain() throws Exception {
    Member paused = db().member("a");
    Connection open = db().openTransaction(paused, 5);
    assertThat(paused.fence().recordDueTime(open, 5, DUE)).isTrue();

    assertThat(run(db().member("b").fence(), 6, DUE)).isTrue();

    assertThatThrownBy(open::commit).isInstanceOf(SQLException.class);
    assertThat(db().rows(5)).isZero();
  }

  @Test
  default void anOpenRunDoesNotBlockAnotherJob() throws Exception {
    Member slow = db().member("a");
    Connection open = db().openTransaction(slow, 5);
    assertThat(slow.fence().recordDueTime(open, 5, DUE)).isTrue();

    assertThat(run(new Fence(db().pool(1), "another job", "b"), 6, DUE)).isTrue();

    open.commit();
  }
}
