package io.baton.jepsen.clients;

import static io.baton.jepsen.clients.FenceDriver.ONE_PER_LANGUAGE;
import static io.baton.jepsen.clients.FenceSchema.execute;
import static io.baton.jepsen.clients.FenceSchema.insert;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.fence.FencedException;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.PgBouncer;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the same scenarios with the fence of each client, on PostgreSQL with the real drivers. */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@Requires({Need.POSTGRES, Need.PGBOUNCER, Need.POSTGRES_DRIVERS, Need.NODE, Need.GO})
@WithTestbed
final class ClientFenceIT {
  /** Real epochs exceed 32 bits. The lower half of these is negative as a lock's key. */
  private static final long OLD = 0x1a1_f000_0001L;

  private static final long NEW = OLD + 1;

  private static final String PLAIN_CHECK =
      "SELECT 1 FROM baton_fence WHERE epoch = " + OLD + " FOR SHARE";
  private static final String PLAIN_CLAIM =
      "SET LOCAL lock_timeout = '100ms'; UPDATE baton_fence SET epoch = " + NEW;
  private static final String SESSION_STATE =
      """
      SELECT concat_ws(' ', current_setting('lock_timeout'), \
      current_setting('transaction_isolation'), current_setting('transaction_read_only'), \
      (SELECT count(*) FROM pg_cursors WHERE name = 'baton_fence'), \
      (SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()))\
      """;

  private static final Map<FenceDriver, FenceProgram> FIRST = new EnumMap<>(FenceDriver.class);
  private static final Map<FenceDriver, FenceProgram> SECOND = new EnumMap<>(FenceDriver.class);
  private static Postgres server;
  private static PgBouncer pooler;

  @BeforeAll
  static void start(Testbed testbed) throws Exception {
    Machine machine = testbed.machine("db");
    server = testbed.closeAfterwards(Postgres.start(machine, "max_connections=300", "fsync=off"));
    pooler = testbed.closeAfterwards(new PgBouncer(server, FenceSchema.USERS));
    pooler.start();
    FenceDriver.build(testbed.directory());
    for (FenceDriver driver : FenceDriver.values()) {
      List<String> command = driver.command(testbed.directory());
      for (Map<FenceDriver, FenceProgram> programs : List.of(FIRST, SECOND)) {
        programs.put(
            driver, testbed.closeAfterwards(new FenceProgram(machine, driver.argument(), command)));
      }
    }
  }

  static Stream<Arguments> directAndPooled() {
    return Stream.of(FenceDriver.values())
        .flatMap(driver -> Stream.of(Arguments.of(driver, false), Arguments.of(driver, true)));
  }

  static List<FenceDriver> languages() {
    return ONE_PER_LANGUAGE;
  }

  private static FenceSchema schema(boolean pooled) throws SQLException {
    return FenceSchema.create(server, pooled ? pooler.address() : server.address());
  }

  @ParameterizedTest(name = "{0}, pooled: {1}")
  @MethodSource("directAndPooled")
  void aSupersededEpochCannotCommit(FenceDriver driver, boolean pooled) throws Exception {
    FenceSchema schema = schema(pooled);
    FenceProgram program = FIRST.get(driver);
    assertThat(program.fenced(schema, OLD, insert(OLD))).startsWith("ok");
    assertThat(SECOND.get(driver).fenced(schema, NEW, insert(NEW))).startsWith("ok");

    assertThat(program.fenced(schema, OLD, insert(OLD)))
        .startsWith("fenced")
        .endsWith(FenceSchema.RESOURCE + " was superseded by epoch " + NEW);
    assertThat(program.send("fenced", schema, NEW, "other", insert(NEW)).response())
        .startsWith("fenced");
    assertThat(schema.ledger()).containsExactly(OLD, NEW);
  }

  @ParameterizedTest(name = "{0}, pooled: {1}")
  @MethodSource("directAndPooled")
  void aFrozenHoldersTransactionIsEnded(FenceDriver driver, boolean pooled) throws Exception {
    FenceSchema schema = schema(pooled);
    FenceProgram holder = FIRST.get(driver);
    holder.holdOpen(schema, OLD);
    var frozen = holder.process.freeze();
    long startNanos = System.nanoTime();

    String successor = SECOND.get(driver).fenced(schema, NEW, insert(NEW));

    Duration waited = Duration.ofNanos(System.nanoTime() - startNanos);
    frozen.release();
    assertThat(holder.resume()).startsWith("error");
    assertThat(successor).startsWith("ok");
    assertThat(waited).isBetween(Duration.ofMillis(250), Duration.ofSeconds(8));
    assertThat(schema.ledger()).containsExactly(NEW);
  }

  @ParameterizedTest(name = "{0}, pooled: {1}")
  @MethodSource("directAndPooled")
  void workThatHasLostItsTransactionWritesNothing(FenceDriver driver, boolean pooled)
      throws Exception {
    FenceSchema schema = schema(pooled);
    FenceProgram program = FIRST.get(driver);
    String write = insert(OLD);
    String state = program.plain(schema, SESSION_STATE);

    assertThat(program.fenced(schema, OLD, write, "try SELECT 1/0")).startsWith("rolled-back");
    assertThat(program.fenced(schema, OLD, write, "throw")).endsWith("thrown");
    for (String end :
        List.of("COMMIT", "ROLLBACK", "commit()", "rollback()", "END", "/* a */ abort;")) {
      if (driver == FenceDriver.DJANGO && end.endsWith("()")) {
        continue; // Django itself refuses these calls, and the transaction continues.
      }
      assertThat(program.fenced(schema, OLD, write, "try " + end)).as(end).doesNotStartWith("ok");
      assertThat(program.fenced(schema, OLD, write, "try " + end, "try " + write, "try commit()"))
          .as(end)
          .doesNotStartWith("ok");
      assertThat(schema.ledger()).as(end).isEmpty();
    }

    assertThat(program.plain(schema, SESSION_STATE)).isEqualTo(state).startsWith("ok");
    assertThat(program.plain(schema, insert(1))).startsWith("ok");
    assertThat(schema.ledger()).containsExactly(1L);
  }

  @ParameterizedTest
  @EnumSource
  void theWorkAndLaterTransactionsHaveTheSessionsSettings(FenceDriver driver) throws Exception {
    FenceSchema schema = schema(false);
    schema.administer("ALTER USER :user SET default_transaction_isolation = 'repeatable read'");
    FenceProgram program = FIRST.get(driver);
    assertThat(program.plain(schema, "SET lock_timeout = '7s'")).startsWith("ok");

    assertThat(program.fenced(schema, OLD, SESSION_STATE))
        .isEqualTo("ok 7s repeatable read off 1 4");
    assertThat(program.fenced(schema, OLD, "SAVEPOINT s", insert(1), "ROLLBACK TO s", insert(OLD)))
        .startsWith("ok");

    assertThat(program.plain(schema, SESSION_STATE)).isEqualTo("ok 7s repeatable read off 0 0");
    if (driver == FenceDriver.PSYCOPG2_AUTOCOMMIT) {
      assertThat(program.plain(schema, "VACUUM ledger")).as("auto-commit").startsWith("ok");
    }
    assertThat(schema.ledger()).containsExactly(OLD);
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"POOL", "PGX", "PQ"})
  void aConnectionWithAnOpenTransactionIsRefused(FenceDriver driver) throws Exception {
    FenceSchema schema = schema(false);

    assertThat(FIRST.get(driver).send("nested", schema, OLD, "a", insert(OLD)).response())
        .startsWith("in-transaction");
    assertThat(schema.ledger()).isEmpty();
  }

  @Test
  void statementsThatOutlastTheirWorkAreRefusedInNode() throws Exception {
    FenceSchema schema = schema(false);
    FenceProgram program = FIRST.get(FenceDriver.CLIENT);

    program.send("abandoned", schema, OLD, "a", insert(OLD), insert(OLD));

    assertThat(program.response()).endsWith("thrown");
    assertThat(program.plain(schema, "SELECT count(*) FROM ledger")).isEqualTo("ok 0");
  }

  @Test
  void allDriversOfOneEpochCreateTheTableAtOnceAndWorkSideBySide() throws Exception {
    FenceSchema schema = schema(false);
    for (FenceProgram program : FIRST.values()) {
      program.send("fenced", schema, OLD, "a", insert(OLD), "pause");
    }
    List<String> paused = new ArrayList<>();
    for (FenceProgram program : FIRST.values()) {
      paused.add(program.response());
    }

    assertThat(paused).containsOnly("paused");
    for (FenceProgram program : FIRST.values()) {
      assertThat(program.resume()).startsWith("ok");
    }
    assertThat(schema.ledger()).hasSize(FIRST.size());
  }

  @ParameterizedTest
  @MethodSource("languages")
  void javaAndTheClientSupersedeEachOther(FenceDriver driver) throws Exception {
    FenceSchema schema = schema(false);
    FenceProgram program = FIRST.get(driver);
    program.holdOpen(schema, OLD);

    schema.javaFence(NEW).claim(NEW);

    assertThat(program.resume()).startsWith("error");
    try (Connection java = schema.begin()) {
      schema.javaFence(NEW).check(java, NEW);
      execute(java, insert(NEW));
      assertThat(SECOND.get(driver).fenced(schema, OLD, insert(OLD))).startsWith("fenced");
      assertThat(SECOND.get(driver).fenced(schema, NEW, "SELECT 1")).isEqualTo("ok 1");

      assertThat(SECOND.get(driver).fenced(schema, NEW + 1, insert(NEW + 1))).startsWith("ok");

      assertThatThrownBy(java::commit).isInstanceOf(SQLException.class);
    }
    assertThatThrownBy(() -> schema.javaFence(NEW).claim(NEW)).isInstanceOf(FencedException.class);
    assertThat(schema.ledger()).containsExactly(NEW + 1);
  }

  @ParameterizedTest
  @MethodSource("languages")
  void holdersInPlainSqlAreEndedAndOtherSessionsAreNot(FenceDriver driver) throws Exception {
    FenceSchema schema = schema(false);
    FenceSchema elsewhere = schema(false);
    schema.javaFence(OLD).createTable();
    schema.javaFence(OLD).claim(OLD);
    schema.administer("INSERT INTO :user.baton_fence VALUES ('other', 1, 'a')");
    schema.administer("GRANT pg_signal_backend TO :user");
    SECOND.get(driver).holdOpen(elsewhere, OLD);
    try (Connection one = schema.begin();
        Connection two = schema.begin();
        Connection unrelated = schema.begin();
        Connection plainSuccessor = schema.begin()) {
      execute(one, PLAIN_CHECK + "; " + insert(OLD));
      execute(two, PLAIN_CHECK + "; " + insert(OLD));
      execute(unrelated, "SELECT 1 FROM baton_fence WHERE epoch = 1 FOR SHARE; " + insert(1));
      assertTimesOut(plainSuccessor, PLAIN_CLAIM + " WHERE epoch = " + OLD);

      assertThat(FIRST.get(driver).fenced(schema, NEW, insert(NEW))).startsWith("ok");

      assertThatThrownBy(one::commit).isInstanceOf(SQLException.class);
      assertThatThrownBy(two::commit).isInstanceOf(SQLException.class);
      unrelated.commit();
    }
    assertThat(SECOND.get(driver).resume()).startsWith("ok");
    assertThat(schema.ledger()).containsExactly(1L, NEW);
  }

  @ParameterizedTest
  @MethodSource("languages")
  void aClaimInPlainSqlWaitsWithAndWithoutTheTrigger(FenceDriver driver) throws Exception {
    FenceSchema schema = schema(false);
    FenceProgram program = FIRST.get(driver);
    for (String change : List.of("DROP TRIGGER baton_fence_claim ON :user.baton_fence", "")) {
      program.holdOpen(schema, OLD);
      try (Connection successor = schema.begin()) {
        assertTimesOut(successor, PLAIN_CLAIM);
      }
      assertThat(program.resume()).startsWith("ok");
      schema.administer(change);
    }
  }

  @ParameterizedTest
  @MethodSource("languages")
  void aLostClaimDoesNotLetAnEarlierEpochEndALaterOne(FenceDriver driver) throws Exception {
    FenceSchema schema = schema(false);
    FIRST.get(driver).holdOpen(schema, NEW);
    schema.administer("UPDATE :user.baton_fence SET epoch = 1");

    assertThat(SECOND.get(driver).fenced(schema, OLD, insert(OLD))).startsWith("fenced");

    assertThat(FIRST.get(driver).resume()).startsWith("ok");
    assertThat(schema.ledger()).containsExactly(NEW);
  }

  @ParameterizedTest
  @MethodSource("languages")
  void aUserWithoutTheTableOrWriteAccessIsToldSo(FenceDriver driver) throws Exception {
    FenceSchema schema = schema(false);
    FenceProgram program = FIRST.get(driver);
    assertThat(program.fenced(schema.guest(), OLD, insert(OLD)))
        .endsWith("have an administrator create it");
    schema.javaFence(OLD).createTable();
    FenceSchema reader = schema.guest();
    reader.administer("ALTER USER :user SET default_transaction_read_only = on");

    assertThat(program.fenced(reader, OLD, insert(OLD))).endsWith("needs a writable connection");
    assertThat(program.fenced(schema.guest(), OLD, insert(OLD))).startsWith("ok");
  }

  /** All of these calls wait for the timeout at the same time. */
  @Test
  void aSessionThatMustNotOrCannotBeEndedIsReported() throws Exception {
    FenceSchema edited = schema(false);
    FenceSchema foreign = schema(false);
    for (FenceSchema schema : List.of(edited, foreign)) {
      schema.javaFence(OLD).createTable();
      schema.javaFence(OLD).claim(OLD);
    }
    try (Connection administrator = edited.begin();
        Connection holder = foreign.begin()) {
      execute(administrator, "UPDATE baton_fence SET holder = 'edited'");
      foreign.javaFence(OLD).check(holder, OLD);
      for (FenceDriver driver : ONE_PER_LANGUAGE) {
        FIRST.get(driver).send("fenced", edited, NEW, "b", insert(NEW));
        SECOND.get(driver).send("fenced", foreign.guest(), NEW, "b", insert(NEW));
      }
      List<String> unrelated = new ArrayList<>();
      List<String> denied = new ArrayList<>();
      for (FenceDriver driver : ONE_PER_LANGUAGE) {
        unrelated.add(FIRST.get(driver).response());
        denied.add(SECOND.get(driver).response());
      }

      assertThat(unrelated)
          .allMatch(each -> each.matches("blocked .* session \\d+, which is not .*"));
      assertThat(denied).allMatch(each -> each.matches("blocked .*GRANT pg_signal_backend.*"));
      administrator.commit();
      holder.commit();
    }
  }

  @Test
  void everyKindOfGrantHasTheResourceThatJavaUses(Testbed testbed) throws Exception {
    testbed.startCluster(1);
    GroupSpec.Builder spec = GroupSpec.newBuilder().setTtlMillis(30_000);
    testbed.createGroup("plain", spec.build());
    testbed.createGroup("web", spec.setMode(Mode.MODE_SHARDED).setSlots(2).build());
    FenceSchema schema = schema(false);
    String script =
        ONE_PER_LANGUAGE.stream()
            .map(driver -> String.join(" ", driver.command(testbed.directory())) + " \"$URL\"")
            .collect(Collectors.joining(" && "));
    var supervisor =
        testbed
            .member("web", "a")
            .options("--api", "--restarts=0")
            .variable("URL", schema.url())
            .start(List.of("sh", "-c", script + "; true"));

    testbed
        .shell()
        .with("URL", schema.url())
        .with("SCRIPT", script)
        .run(
            """
            baton run plain --member a --settle-time 0s -- sh -c "$SCRIPT"
            baton lock plain migration --member a -- sh -c "$SCRIPT"
            baton once plain report --every 1h --member a -- sh -c "$SCRIPT"
            """);
    Await.until("the programs' exit", Duration.ofMinutes(1), () -> !supervisor.isAlive());

    assertThat(schema.column("SELECT resource FROM baton_fence WHERE holder LIKE 'a%'"))
        .containsExactlyInAnyOrder(
            "plain",
            "plain/locks/migration",
            "plain/locks/report",
            "web/1",
            "web/locks/ledger",
            "web/locks/psycopg3",
            "web/locks/pool",
            "web/locks/pgx");
    assertThat(schema.ledger()).hasSize(18);
  }

  private static void assertTimesOut(Connection connection, String claim) throws SQLException {
    assertThatThrownBy(() -> execute(connection, claim))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("55P03"));
    connection.rollback();
  }
}
