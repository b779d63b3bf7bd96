package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.fence.jdbc.servers.Account;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** Creating the table, and missing privileges. */
interface SetupCases extends Cases {
  @Test
  default void membersCreateTheTableAtTheSameTime() throws Exception {
    Member member = db().member("a");
    CyclicBarrier together = new CyclicBarrier(4);

    for (int round = 0; round < 5; round++) {
      Fixture.execute(db().owner, "DROP TABLE baton_fence");
      db().inParallel(
              4,
              () -> {
                together.await();
                member.createTable();
              });
      member.write(round);
    }

    assertThat(db().query("SELECT COUNT(*) FROM ledger")).isEqualTo("5");
  }

  @Test
  default void aMissingTableIsReportedWithTheRemedy() throws Exception {
    Fixture.execute(db().owner, "DROP TABLE baton_fence");
    Member member = db().member("a");

    assertThatThrownBy(() -> member.write(17)).hasMessageContaining("Fence.createTable()");
    assertThatThrownBy(member.fence()::verify).hasMessageContaining("Fence.createTable()");
  }

  @Test
  default void aMissingPrivilegeIsReportedWithTheRemedy() throws Exception {
    Account reader = db().server.newUser(db().owner, "SELECT");
    Member member = db().member(db().pool(Fixture.settings(reader, 2)), "a");

    assertThatThrownBy(() -> member.claim(17)).hasMessageContaining("GRANT SELECT, INSERT, UPDATE");
    assertThatThrownBy(member.fence()::verify).hasMessageContaining("GRANT SELECT, INSERT, UPDATE");
  }

  @Test
  default void thePrivilegesThatSufficedForRelease020StillDo() throws Exception {
    Account user = db().server.newUser(db().owner, "SELECT, INSERT, UPDATE");
    Member member = db().member(db().pool(Fixture.settings(user, 2)), "a");

    member.createTable();
    member.write(17);
    member.fence().verify();
    member.checkAndWrite(18);

    assertThat(db().query("SELECT COUNT(*) FROM ledger")).isEqualTo("2");
    assertThat(db().fenceRows("COUNT(*)")).isEqualTo("1");
  }

  @Test
  default void aFrozenTransactionIsTerminatedWithThePrivilegesOfRelease020() throws Exception {
    Account user = db().server.newUser(db().owner, "SELECT, INSERT, UPDATE");
    db().server.allowTermination(user);
    Connection frozen =
        db().openTransaction(db().member(db().pool(Fixture.settings(user, 2)), "a"), 17);

    db().member(db().pool(Fixture.settings(user, 2)), "b").claim(23);

    assertThatThrownBy(frozen::commit).isInstanceOf(SQLException.class);
  }

  @Test
  default void aTenantWithItsOwnTableIsRefusedUntilEpochsAreClaimedThere() throws Exception {
    DataSource tenant = db().pool(Fixture.settings(db().newSchema(), 2));
    AtomicReference<DataSource> target = new AtomicReference<>(db().pool(2));
    InvocationHandler routing =
        (proxy, method, arguments) -> method.invoke(target.get(), arguments);
    Member member =
        db().member(
                (DataSource)
                    Proxy.newProxyInstance(
                        getClass().getClassLoader(), new Class<?>[] {DataSource.class}, routing),
                "a");
    member.claim(17);
    target.set(tenant);

    assertThatThrownBy(() -> member.write(17)).hasMessageContaining("epochs are claimed only in");
    assertThatThrownBy(() -> member.checkAndWrite(17))
        .hasMessageContaining("epochs are claimed only in");

    member.claim(17);
    member.write(17);
  }
}
