package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.fence.jdbc.Fence;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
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

  @Test
  default void aRequestedRunNeitherSkipsNorSupersedesADueTime() throws Exception {
    Fence fence = db().member("a").fence();
    Instant due = Instant.now().minusSeconds(60);

    assertThat(request(fence, 5, due)).isTrue();
    assertThat(request(fence, 6, due.plusSeconds(30))).isTrue();
    assertThat(run(fence, 7, due)).isTrue();
    assertThat(run(fence, 8, due.plusSeconds(40))).isTrue();
    assertThat(request(fence, 9, due.plusSeconds(30))).as("a retry").isFalse();
    assertThat(request(fence, 10, due.plusSeconds(35))).isTrue();
  }

  private static boolean request(Fence fence, long epoch, Instant time) throws SQLException {
    return fence.inTransaction(
        epoch, connection -> fence.recordRequestedRun(connection, epoch, time));
  }

  @Test
  default void aDueTimeFromAWrongClockBlocksNoOtherAndNothingCommitsTwice() throws Exception {
    Fence fence = db().member("a").fence();
    Instant due = Instant.now().minusSeconds(60);
    Instant nextYear = due.plus(Duration.ofDays(365));
    assertThat(run(fence, 5, due)).isTrue();
    assertThat(run(fence, 6, nextYear)).isTrue();
    assertThat(run(fence, 7, nextYear.plusSeconds(1))).isTrue();

    assertThat(run(fence, 8, due)).isFalse();
    assertThat(run(fence, 9, due.plusSeconds(1))).isTrue();
    assertThat(run(fence, 10, due.plusSeconds(1))).isFalse();
    assertThatThrownBy(() -> run(fence, 11, due)).hasMessageContaining("the later due time");
    assertThat(run(fence, 12, nextYear.plusSeconds(1))).isFalse();
  }

  @Test
  default void aDueTimeThatCommittedEarlyIsSkippedWhenItsTimeComes() throws Exception {
    Fence fence = db().member("a").fence();
    Instant due = Instant.now().minusSeconds(60);
    long early = due.plus(Duration.ofDays(365)).toEpochMilli();
    assertThat(run(fence, 5, Instant.ofEpochMilli(early))).isTrue();
    assertThat(run(fence, 6, Instant.ofEpochMilli(early + 1))).isTrue();
    // The database's clock cannot be moved, so the first of them is moved to the present.
    Fixture.execute(
        db().owner,
        "UPDATE baton_fence SET resource = REPLACE(resource, '%d', '%d') WHERE epoch = %1$d"
            .formatted(early, due.toEpochMilli()));

    assertThat(run(fence, 7, due)).isFalse();
    assertThat(run(fence, 8, due.plusMillis(1))).isTrue();
  }

  @Test
  default void aFutureDueTimeOfAnEarlierReleaseBlocksOnlyThoseThatMayHaveCommitted()
      throws Exception {
    Fence fence = db().member("a").fence();
    Instant due = Instant.now().minusSeconds(60);
    Instant nextYear = due.plus(Duration.ofDays(365));
    assertThat(run(fence, 5, due)).isTrue();
    Fixture.execute(
        db().owner,
        "UPDATE baton_fence SET epoch = %d WHERE epoch = %d"
            .formatted(nextYear.toEpochMilli(), due.toEpochMilli()));

    assertThatThrownBy(() -> run(fence, 6, due)).hasMessageContaining("the later due time");
    assertThatThrownBy(() -> run(fence, 7, due)).hasMessageContaining("the later due time");
    assertThat(run(fence, 8, Instant.now().plusSeconds(5))).isTrue();
    assertThat(run(fence, 9, nextYear)).isFalse();
  }
}
