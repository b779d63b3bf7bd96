package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.fence.jdbc.servers.Account;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Cases for a single MariaDB or MySQL server, with the privileges that managed databases grant. */
interface InnodbCases extends IgnoredErrorCases {
  String TABLE_PRIVILEGES = "SELECT, INSERT, UPDATE, DELETE";

  @Test
  default void aTableWithoutRowLocksIsRefused() throws Exception {
    Fixture.execute(
        db().owner, "ALTER TABLE baton_fence MODIFY resource VARCHAR(99), ENGINE = MyISAM");

    assertThatThrownBy(() -> db().member("a").write(17)).hasMessageContaining("ENGINE = InnoDB");
  }

  /** MySQL Connector/J does this if a statement succeeds while the driver is canceling it. */
  @Test
  default void aCheckSucceedsAfterATimeoutOfAStatementThatHasTakenEffect() throws Exception {
    Member active = db().member("a");
    active.claim(17);
    Connection connection = db().closeLater(active.begin());
    Fixture.append(connection, 17);
    AtomicBoolean timedOut = new AtomicBoolean();
    StatementHook lateTimeout =
        method -> {
          if (method.equals("executeUpdate") && !timedOut.getAndSet(true)) {
            throw new SQLTimeoutException("canceled too late");
          }
        };

    active.check(lateTimeout.around(Connection.class, connection), 17);
    connection.commit();

    assertThat(timedOut).isTrue();
    assertThat(db().rows(17)).isEqualTo(1);
    assertThat(db().fenceRows("COUNT(*)")).as("rows, including markers").isEqualTo("1");
  }

  @Test
  default void membersThatShareAUserNeedOnlyPrivilegesOnTheTable() throws Exception {
    Account user = db().server.newUser(db().owner, TABLE_PRIVILEGES);
    Member former = db().member(db().pool(Fixture.settings(user, 2)), "a");
    former.createTable();
    former.fence().verify();
    Connection frozen = db().openTransaction(former, 17);

    db().member(db().pool(Fixture.settings(user, 2)), "b").write(23);

    assertThatThrownBy(frozen::commit).isInstanceOf(SQLException.class);
    assertThat(db().rows(17)).isZero();
  }

  /** Amazon RDS grants PROCESS, but not the privilege to terminate another user's session. */
  @Test
  default void aSuccessorThatMayOnlySeeTheFrozenSessionNamesItAndWaits() throws Exception {
    Connection frozen = db().openTransaction(db().member("a"), 17);
    String session = Fixture.query(frozen, "SELECT CONNECTION_ID()");
    Account user = db().server.newUser(db().owner, TABLE_PRIVILEGES);
    db().server.administer("GRANT PROCESS ON *.* TO " + user.user());
    Member successor = db().hastyMember(db().pool(Fixture.settings(user, 2)), "b");

    assertThatThrownBy(() -> successor.claim(23))
        .isInstanceOf(SQLTimeoutException.class)
        .hasMessageContainingAll("session " + session + " (epoch 17", "use the same database user");

    db().server.administer("KILL " + session);
    db().member(successor.database(), "b").write(23);
    assertThat(db().rows(17)).isZero();
  }

  @Test
  default void aSuccessorThatMayTerminateButNotSeeTheFrozenSessionNamesTheRemedy()
      throws Exception {
    db().openTransaction(db().member("a"), 17);
    Account user = db().server.newUser(db().owner, TABLE_PRIVILEGES);
    db().server.allowTermination(user);
    db().server.administer("REVOKE PROCESS ON *.* FROM " + user.user());
    Member successor = db().hastyMember(db().pool(Fixture.settings(user, 2)), "b");

    assertThatThrownBy(() -> successor.claim(23))
        .isInstanceOf(SQLTimeoutException.class)
        .hasMessageContainingAll("cannot identify", db().server.terminationRemedy());
  }
}
