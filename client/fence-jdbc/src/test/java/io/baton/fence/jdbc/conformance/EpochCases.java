package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.fence.FencedException;
import io.baton.fence.jdbc.Fence;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** Which epochs may write. */
interface EpochCases extends Cases {
  @Test
  default void aSupersededEpochIsRefusedAndWritesNothing() throws Exception {
    Member former = db().member("a");
    former.write(17);
    db().member("b").claim(23);

    assertThatExceptionOfType(FencedException.class)
        .isThrownBy(() -> former.write(17))
        .withMessage("epoch 17 of jobs was superseded by epoch 23")
        .satisfies(refused -> assertThat(refused.newest()).isEqualTo(23));
    assertThatThrownBy(() -> db().member("a").checkAndWrite(17))
        .isInstanceOf(FencedException.class);
    assertThatThrownBy(() -> db().member("c").claim(20)).isInstanceOf(FencedException.class);
    assertThat(db().rows(17)).isEqualTo(1);
  }

  @Test
  default void anEpochBelongsToOneHolder() throws Exception {
    db().member("a").claim(17);

    assertThatExceptionOfType(FencedException.class)
        .isThrownBy(() -> db().member("b").write(17))
        .withMessage("epoch 17 of jobs belongs to another holder");
    db().member("a").write(17);
    assertThat(db().rows(17)).isEqualTo(1);
  }

  @Test
  default void inTransactionReturnsTheResultOrRollsBack() throws Exception {
    Fence fence = new Fence(db().pool(1), Fixture.RESOURCE, "a");

    String result = fence.inTransaction(17, c -> Fixture.append(c, 17) ? "stored" : "");
    assertThatThrownBy(() ->
            fence.inTransaction(
                17,
                connection -> {
                  Fixture.append(connection, 17);
                  throw new IOException("disk full");
                }))
        .isInstanceOf(IOException.class);

    assertThat(result).isEqualTo("stored");
    assertThat(db().rows(17)).isEqualTo(1);
  }

  @Test
  default void aCheckInAutoCommitModeIsRejected() throws Exception {
    try (Connection connection = db().owner.connect()) {
      assertThatIllegalStateException()
          .isThrownBy(() -> db().member("a").check(connection, 17))
          .withMessageContaining("auto-commit");
    }
  }

  @Test
  default void concurrentClaimsLeaveTheHighestEpoch() throws Exception {
    DataSource pool = db().pool(8);
    AtomicLong epochs = new AtomicLong();
    CyclicBarrier together = new CyclicBarrier(8);

    db().inParallel(
            8,
            () -> {
              long epoch = epochs.incrementAndGet();
              together.await();
              try {
                db().member(pool, "m" + epoch).claim(epoch);
              } catch (FencedException superseded) {
                assertThat(superseded.newest()).isGreaterThan(epoch);
              }
            });

    assertThat(db().fenceRows("holder")).isEqualTo("m8");
  }

  @Test
  default void writersThatNeverPauseDoNotStarveTheSuccessor() throws Exception {
    assertSuccessorGetsPastBusyWriters(db().member(db().pool(8), "a"), db().member("b"));
  }

  /** Each transaction of the former active begins before another one has ended. */
  default void assertSuccessorGetsPastBusyWriters(Member former, Member successor)
      throws Exception {
    CountDownLatch written = new CountDownLatch(40);
    List<Future<?>> writers = new ArrayList<>();
    former.claim(1);
    for (int i = 0; i < 8; i++) {
      writers.add(db().start(() -> writeUntilFenced(former, written)));
    }
    written.await();

    successor.claim(2);

    int committed = db().rows(1);
    for (Future<?> writer : writers) {
      Fixture.finish(writer);
    }
    assertThat(db().rows(1)).isEqualTo(committed).isGreaterThanOrEqualTo(40);
  }

  private static void writeUntilFenced(Member member, CountDownLatch written) {
    while (!Thread.currentThread().isInterrupted()) {
      try {
        member.write(1);
        written.countDown();
      } catch (FencedException superseded) {
        return;
      } catch (SQLException terminated) {
        // The next transaction finds out why.
      }
    }
  }
}
