package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.fence.FencedException;
import io.baton.fence.jdbc.Fence;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.StatementCallback;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Tests SQL that sets up or ends a fenced transaction, on real servers. */
@Tag(Tier.SOAK)
@Tag(Area.FRAMEWORKS)
@Requires({Need.POSTGRES, Need.MARIADB})
@ExtendWith(Servers.class)
final class TransactionSettingsTest {
  private static final String SERIALIZABLE = "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE";
  private static final String PAY = "INSERT INTO payment VALUES ('x')";
  private static final String COUNT = "SELECT count(*) FROM payment";

  private FencedApplications applications;
  private FencedApplications.Guarded guarded;
  private JdbcTemplate jdbc;

  private void start(boolean postgres) {
    applications =
        new FencedApplications(postgres ? Servers.postgres().url() : Servers.mariadb().url());
    ConfigurableApplicationContext a =
        applications.start(
            "a",
            beans ->
                beans.registerBean(
                    DataSourceTransactionManager.class,
                    () -> new DataSourceTransactionManager(beans.getBean(DataSource.class))));
    applications.instances.cluster.awaitActive(Instances.GROUP, "a");
    guarded = a.getBean(FencedApplications.Guarded.class);
    jdbc = new JdbcTemplate(a.getBean(DataSource.class));
  }

  @AfterEach
  void close() {
    applications.close();
  }

  private void transaction(String... statements) {
    guarded.runInTransaction(() -> List.of(statements).forEach(jdbc::execute));
  }

  private void supersede() {
    applications.unfenced().update("UPDATE baton_fence SET epoch = epoch + 1, holder = 'b'");
  }

  @Test
  void settingsTakeEffectOnPostgres() throws SQLException {
    start(true);
    for (String setting :
        List.of(
            SERIALIZABLE,
            "/* report */ set transaction\nisolation level serializable, read only, deferrable;",
            "SET LOCAL transaction_isolation = 'serializable'",
            "BEGIN ISOLATION LEVEL SERIALIZABLE")) {
      guarded.runInTransaction(() -> {
        jdbc.update(connection -> connection.prepareStatement(setting));
        assertThat(jdbc.queryForObject("SHOW transaction_isolation", String.class))
            .isEqualTo("serializable");
      });
    }
    try (Connection other = applications.database().getConnection()) {
      other.setAutoCommit(false);
      String snapshot =
          new JdbcTemplate(new SingleConnectionDataSource(other, true))
              .queryForObject("SELECT pg_export_snapshot()", String.class);
      String[] steps = {
        "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ",
        "SET TRANSACTION SNAPSHOT '" + snapshot + "'",
        "DELETE FROM payment"
      };
      transaction(steps);

      supersede();
      assertThatThrownBy(() -> transaction(steps)).isInstanceOf(FencedException.class);
    }
  }

  @Test
  void settingsTakeEffectOnMariadbEvenIfTheFenceHasToClaimAgain() {
    start(false);
    for (int lostEpochs = 0; lostEpochs < 2; lostEpochs++) {
      applications.unfenced().update("UPDATE baton_fence SET epoch = epoch - " + lostEpochs);
      guarded.runInTransaction(() -> {
        jdbc.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
        jdbc.execute("SET TRANSACTION READ WRITE");
        assertThat(jdbc.queryForObject(COUNT, Long.class)).isZero();
        applications.unfenced().update(PAY);
        assertThat(jdbc.queryForObject(COUNT, Long.class)).isOne();
        jdbc.update("DELETE FROM payment");
      });
    }
    transaction("SET TRANSACTION READ ONLY", COUNT);
    assertThatThrownBy(() -> transaction("SET TRANSACTION READ ONLY", PAY))
        .hasStackTraceContaining("READ ONLY transaction");
  }

  @ParameterizedTest
  @CsvSource({
    "true, " + SERIALIZABLE,
    "false, " + SERIALIZABLE,
    "false, START TRANSACTION",
    "true, COMMIT"
  })
  void aLaterWriteIsStillFenced(boolean postgres, String first) {
    start(postgres);

    assertThatThrownBy(() ->
            guarded.runInTransaction(() -> {
              jdbc.execute(first);
              supersede();
              jdbc.execute(PAY);
            }))
        .isInstanceOf(FencedException.class);
    assertThatThrownBy(() -> transaction(first + "; " + PAY + "; COMMIT"))
        .isInstanceOf(RuntimeException.class);
    assertThat(applications.payments()).isEmpty();
  }

  @Test
  void mariadbsDiagnosticsDescribeTheApplicationsStatement() {
    start(false);
    applications.unfenced().execute("INSERT INTO payment VALUES ('a'), ('b'), ('c')");
    StatementCallback<List<Object>> diagnose =
        statement -> {
          statement.execute("INSERT IGNORE INTO payment VALUES ('a')");
          boolean warned = statement.getWarnings() != null;
          statement.execute("SELECT SQL_CALC_FOUND_ROWS id FROM payment LIMIT 1");
          try (ResultSet found = statement.executeQuery("SELECT FOUND_ROWS()")) {
            return List.of(warned, found.next() ? found.getInt(1) : 0);
          }
        };

    guarded.run(() -> assertThat(jdbc.execute(diagnose)).containsExactly(true, 3));
    guarded.runInTransaction(() -> {
      jdbc.execute("SET STATEMENT max_statement_time = 60 FOR DELETE FROM payment");
      assertThat(jdbc.queryForObject("SELECT ROW_COUNT()", Integer.class)).isEqualTo(3);
    });
  }

  @Test
  void whatTheFenceWouldBreakIsRefusedBeforeItRuns() {
    start(false);
    ConnectionCallback<Boolean> updatable =
        connection ->
            connection
                .createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE)
                .execute("SELECT id FROM payment");
    List<Runnable> refused =
        List.of(
            () -> jdbc.execute("LOCK TABLES payment WRITE"),
            () -> jdbc.execute("BEGIN"),
            () -> jdbc.execute("SELECT ROW_COUNT()"),
            () -> jdbc.execute(updatable));

    assertThat(refused)
        .allSatisfy(work ->
            assertThatThrownBy(() -> guarded.run(work))
                .hasStackTraceContaining("Baton's fence does not support"));
    transaction(PAY);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSettingThatComesTooLateNamesTheFenceAndTheRemedy(boolean postgres) {
    start(postgres);
    Fence fence = new Fence(applications.database(), "other", "a");

    assertThatThrownBy(() -> transaction("SELECT 1", SERIALIZABLE))
        .hasStackTraceContaining("Baton's fence")
        .hasStackTraceContaining("@Transactional(isolation");
    assertThatThrownBy(() ->
            fence.inTransaction(
                1, connection -> connection.createStatement().execute(SERIALIZABLE)))
        .hasMessageContainingAll("Baton's fence", "Fence.check");
  }
}
