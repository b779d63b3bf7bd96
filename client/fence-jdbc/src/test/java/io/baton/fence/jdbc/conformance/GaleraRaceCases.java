package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.baton.fence.FencedException;
import io.baton.fence.jdbc.servers.GaleraCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members with Galera's default settings, under which a node can be behind the others. */
interface GaleraRaceCases extends Cases {
  int WRITERS = 8;

  GaleraCluster cluster();

  private DataSource pool(String settings, int... nodes) {
    HikariConfig pool = Fixture.settings(db().owner, WRITERS);
    pool.setJdbcUrl(cluster().url(db().owner, nodes) + settings);
    return db().closeLater(new HikariDataSource(pool));
  }

  @Test
  default void nothingCommitsAfterAClaimOnAnotherNode() throws Exception {
    List<Member> members = List.of(db().member(pool("", 0), "a"), db().member(pool("", 1), "b"));
    for (int epoch = 1; epoch <= 30; epoch++) {
      assertSuperseded(members.get(epoch % 2), epoch, members.get(1 - epoch % 2), () -> {});
    }
  }

  @ParameterizedTest(name = "the node of the former holder: {0}")
  @ValueSource(booleans = {true, false})
  default void aClaimWorksWhileANodeIsKilled(boolean ofFormer) throws Exception {
    Member former = db().member(ofFormer ? pool("", 1, 2) : pool("", 1), "a");
    try {
      assertSuperseded(former, 1, db().member(pool("", 0), "b"), cluster().node(2)::close);
    } finally {
      cluster().node(2).start();
    }
  }

  /**
   * The successor must see all of the former epoch's rows, and those include the acknowledged ones.
   */
  private void assertSuperseded(Member former, long epoch, Member successor, Runnable fault)
      throws Exception {
    former.claim(epoch);
    AtomicInteger acknowledged = new AtomicInteger();
    CountDownLatch busy = new CountDownLatch(3 * WRITERS);
    List<Future<?>> writers = new ArrayList<>();
    for (int i = 0; i < WRITERS; i++) {
      writers.add(db().start(() -> writeUntilFenced(former, epoch, acknowledged, busy)));
    }
    busy.await();
    fault.run();

    successor.claim(epoch + 1);

    int seen;
    try (Connection connection = successor.database().getConnection()) {
      seen =
          Integer.parseInt(
              Fixture.query(connection, "SELECT COUNT(*) FROM ledger WHERE epoch = " + epoch));
    }
    for (Future<?> writer : writers) {
      Fixture.finish(writer);
    }
    assertThat(db().rows(epoch)).isEqualTo(seen).isGreaterThanOrEqualTo(acknowledged.get());
  }

  private static void writeUntilFenced(
      Member member, long epoch, AtomicInteger acknowledged, CountDownLatch busy) {
    while (!Thread.currentThread().isInterrupted()) {
      try {
        member.write(epoch);
        acknowledged.incrementAndGet();
        busy.countDown();
      } catch (FencedException superseded) {
        return;
      } catch (SQLException aborted) {
        // The next transaction finds out why.
      }
    }
  }

  @ParameterizedTest(name = "innodb_snapshot_isolation={0}")
  @ValueSource(strings = {"OFF", "ON"})
  default void oneEpochWritesOnAllNodesWithoutConflicts(String snapshotIsolation) throws Exception {
    Member active =
        db().member(pool(",innodb_snapshot_isolation=" + snapshotIsolation, 0, 1, 2), "a");
    active.claim(1);
    cluster().awaitReplication();

    db().inParallel(
            WRITERS,
            () -> {
              for (int i = 0; i < 50; i++) {
                active.write(1);
              }
            });

    assertThat(db().rows(1)).isEqualTo(50 * WRITERS);
  }

  @Test
  default void aClaimThatEndedAfterItsFirstStepRefusesTheFormerEpochAndIsCompleted()
      throws Exception {
    Member former = db().member("a");
    former.claim(17);
    Fixture.execute(
        db().owner, "UPDATE baton_fence SET epoch = 23, holder = 'b' WHERE resource = 'jobs'");

    assertThatThrownBy(() -> former.write(17)).isInstanceOf(FencedException.class);
    db().member("b").write(23);

    assertThat(db().query("SELECT MIN(epoch) FROM baton_fence")).isEqualTo("23");
  }
}
