package io.baton.jepsen.spring;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Postgres;
import io.baton.testing.SpringExample;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The database of one run: the example's tables, and a journal of writes. Not thread-safe.
 *
 * <p>The evidence comes from PostgreSQL alone, so the example needs no test code, and a control run
 * can work without a lease.
 */
final class BillingDatabase implements AutoCloseable {
  /** The number of accounts that each broker's payments go to. */
  static final int ACCOUNTS_PER_BROKER = 500;

  private final String url;
  private final Connection connection;
  private long stepMarker;

  /** Starts a server whose settings let the test read the times and the order of commits. */
  BillingDatabase(Machine machine) throws SQLException, IOException, InterruptedException {
    url = Postgres.start(machine, "track_commit_timestamp = on", "wal_level = logical").url();
    connection = DriverManager.getConnection(url);
    execute(Files.readString(SpringExample.module().resolve("src/main/resources/schema.sql")));
    try (InputStream journal = BillingDatabase.class.getResourceAsStream("journal.sql")) {
      execute(new String(Objects.requireNonNull(journal).readAllBytes(), StandardCharsets.UTF_8));
    }
    for (Broker broker : Broker.values()) {
      execute(
          "insert into account select '%s-' || n, 0, '9999-01-01', 0 from generate_series(0, %d) n"
              .formatted(broker.profile(), ACCOUNTS_PER_BROKER - 1));
    }
    execute("select pg_create_logical_replication_slot('trial', 'test_decoding')");
  }

  /** Returns a JDBC URL whose writes are recorded under this name. */
  String urlFor(String writer) {
    return url + "&options=-c%20trial.writer=" + writer;
  }

  /** Marks the start of a step in the journal. */
  void begin(FailoverStep step, String predecessor) {
    stepMarker =
        number(
            "insert into journal (writer, work) values ('%s', '%s') returning id"
                .formatted(predecessor, step));
  }

  /** Adds accounts whose fee is due, all at once, so that a single run of the job finds them. */
  void addDueAccounts(int count) {
    execute(
        ("insert into account select 'job-' || %d + n, 900, current_date - 2, 0"
                + " from generate_series(1, %d) n")
            .formatted(number("select count(*) from account"), count));
  }

  long dueAccounts() {
    return number("select count(*) from account where next_charge_on <= current_date");
  }

  /** Counts the writer's commits in the current step, of the work that matches the LIKE pattern. */
  long writes(String writer, String work) {
    return number(
        "select count(*) from journal where id > %d and writer = '%s' and work like '%s'"
            .formatted(stepMarker, writer, work));
  }

  long payments(Broker broker) {
    return number("select count(*) from payment where id like '" + broker.profile() + "-%'");
  }

  long wrongBalances() {
    return number(
        """
        select count(*) from account
        left join (select account_id, sum(cents) as paid from payment group by 1) p on account_id = id
        where balance_cents <> coalesce(paid, 0) - monthly_fee_cents
        """);
  }

  /** Reads the journal in commit order, which logical decoding takes from the WAL. */
  List<FailoverWrites> failovers() throws SQLException {
    List<FailoverWrites> failovers = new ArrayList<>();
    execute(
        """
        create temporary table commits as
        select xid, position
        from pg_logical_slot_peek_changes('trial', null, null) with ordinality c(lsn, xid, data, position)
        where data like 'COMMIT%'
        """);
    if (number("select count(*) from journal left join commits using (xid) where position is null")
        > 0) {
      throw new IllegalStateException("the WAL lacks the commit of a journal entry");
    }
    FailoverStep[] steps = FailoverStep.values();
    for (int i = 0; i < steps.length; i++) {
      long end =
          i + 1 < steps.length
              ? markerOf(steps[i + 1], "position")
              : number("select max(position) + 1 from commits");
      long endId =
          i + 1 < steps.length
              ? markerOf(steps[i + 1], "id")
              : number("select last_value + 1 from journal_id_seq");
      long firstId = markerOf(steps[i], "id");
      long committed =
          number("select count(*) from journal where id >= " + firstId + " and id < " + endId);
      List<BalanceWrite> rows = journal(markerOf(steps[i], "position"), end);
      List<BalanceWrite> writes = rows.subList(1, rows.size());
      failovers.add(
          new FailoverWrites(steps[i], rows.get(0).writer(), writes, endId - firstId - committed));
    }
    return failovers;
  }

  private long markerOf(FailoverStep step, String column) {
    return number(
        "select %s from journal join commits using (xid) where work = '%s'"
            .formatted(column, step));
  }

  private List<BalanceWrite> journal(long fromPosition, long toPosition) throws SQLException {
    String query =
        """
        select writer, work, began, pg_xact_commit_timestamp(xid)
        from journal join commits using (xid)
        where position >= %d and position < %d order by position
        """
            .formatted(fromPosition, toPosition);
    List<BalanceWrite> writes = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        writes.add(
            new BalanceWrite(
                rows.getString(1),
                rows.getString(2),
                rows.getTimestamp(3).toInstant(),
                rows.getTimestamp(4).toInstant()));
      }
    }
    return writes;
  }

  private void execute(String sql) {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      throw new IllegalStateException("statement failed: " + sql, e);
    }
  }

  private long number(String sql) {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      rows.next();
      return rows.getLong(1);
    } catch (SQLException e) {
      throw new IllegalStateException("query failed: " + sql, e);
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
