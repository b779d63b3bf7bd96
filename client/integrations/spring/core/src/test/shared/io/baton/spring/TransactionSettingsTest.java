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
import org.springframework.jdbc.core.JdbcTemplate;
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
      guarded.runInTransaction(
          () -> {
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
      guarded.runInTransaction(
          () -> {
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

    assertThatThrownBy(
            () ->
                guarded.runInTransaction(
                    () -> {
                      jdbc.execute(first);
                      supersede();
                      jdbc.execute(PAY);
                    }))
        .isInstanceOf(FencedException.class);
    assertThatThrownBy(() -> transaction(first + "; " + PAY + "; COMMIT"))
        .isInstanceOf(RuntimeException.class);
    assertThat(applications.payments()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSettingThatComesTooLateNamesTheFenceAndTheRemedy(boolean postgres) {
    start(postgres);
    Fence fence = new Fence(applications.database(), "other", "a");

    assertThatThrownBy(() -> transaction("SELECT 1", SERIALIZABLE))
        .hasStackTraceContaining("Baton's fence")
        .hasStackTraceContaining("@Transactional(isolation");
    assertThatThrownBy(
            () ->
                fence.inTransaction(
                    1, connection -> connection.createStatement().execute(SERIALIZABLE)))
        .hasMessageContainingAll("Baton's fence", "Fence.check");
  }
}
