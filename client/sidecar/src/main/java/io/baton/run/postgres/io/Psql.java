package io.baton.run.postgres.io;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.run.postgres.decision.Quotation;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A connection through a {@code psql} process, so that the user, the password and the TLS settings
 * are those of libpq, as in the WAL receiver. Not thread-safe, except for {@link #close}.
 */
public final class Psql implements AutoCloseable {
  private static final String FIELD_SEPARATOR = "\037";
  private static final String ROW_SEPARATOR = "\036";
  private static final String END_OF_RESULT = "\035baton ";
  private static final String END_OF_OUTPUT = "\035end";
  private static final String SUCCESS = END_OF_RESULT + "00000";
  private static final String LOCK_NOT_AVAILABLE = END_OF_RESULT + "55P03";

  /** The settings that log statements, with the values that turn them off. */
  public static final Map<String, String> QUIET =
      Map.of(
          "log_statement", "none",
          "log_duration", "off",
          "log_min_duration_statement", "-1",
          "log_min_duration_sample", "-1",
          "log_transaction_sample_rate", "0",
          "auto_explain.log_min_duration", "-1",
          "pgaudit.log", "none");

  /** Unlike options of the connection, these leave the server's own values in {@code reset_val}. */
  private static final String SETUP =
      """
      SET synchronous_commit = local \\; SET default_transaction_read_only = off \\; SET lock_timeout = '2s' \\;
      SELECT count(set_config(name, value, false)) FROM unnest('{%s}'::text[], '{%s}'::text[]) AS quiet (name, value)
        WHERE current_setting(name, true) IS NOT NULL AND\
      """
          .formatted(String.join(",", QUIET.keySet()), String.join(",", QUIET.values()));

  /** The connection was not established, or has been closed by the server. */
  public static final class DisconnectedException extends IOException {
    private static final long serialVersionUID = 1;

    DisconnectedException(String message) {
      super(message);
    }
  }

  /** The statement has waited too long for a lock. The connection remains usable. */
  public static final class LockTimeoutException extends IOException {
    private static final long serialVersionUID = 1;

    LockTimeoutException(String message) {
      super(message);
    }
  }

  /** A row of a result. A null is an empty string, 0 or false. */
  public record Row(List<String> fields) {
    public String text(int column) {
      return fields.get(column);
    }

    public long number(int column) {
      return text(column).isEmpty() ? 0 : Long.parseLong(text(column));
    }

    public boolean flag(int column) {
      return text(column).equals("t");
    }

    public List<String> words(int column) {
      return text(column).isEmpty() ? List.of() : List.of(text(column).split(" ", -1));
    }
  }

  private final Process process;

  /** Holds at most one result, because the next query is sent only after that has been taken. */
  private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

  private volatile boolean closed;

  private Psql(Process process) {
    this.process = process;
    Thread.ofPlatform().daemon().name("baton-psql").start(this::readOutput);
  }

  /** Connects as a superuser. See {@link #connect(Programs, String, Map, boolean)}. */
  public static Psql connect(Programs programs, String conninfo, Map<String, String> variables)
      throws IOException, InterruptedException {
    return connect(programs, conninfo, variables, false);
  }

  /**
   * Connects. The session never waits for a standby, and only briefly for a lock. Its first
   * statement turns the logging of the others off, if the role may do that. As an option of the
   * connection, that would make the login of any other role fail.
   *
   * @param hasGrants whether the server can grant the privilege to change a setting
   */
  public static Psql connect(
      Programs programs, String conninfo, Map<String, String> variables, boolean hasGrants)
      throws IOException, InterruptedException {
    List<String> command =
        programs.command(
            "psql", "-XwqAt", "-F", FIELD_SEPARATOR, "-R", ROW_SEPARATOR, "-d", conninfo);
    Psql session = new Psql(programs.start(command, variables));
    try {
      String permitted =
          hasGrants
              ? "has_parameter_privilege(name, 'SET')"
              : "current_setting('is_superuser')::boolean";
      var _ = session.query(SETUP + " " + permitted, Deadline.inSeconds(10));
      return session;
    } catch (IOException e) {
      session.close();
      throw e;
    }
  }

  /** Quotes a string for SQL. */
  public static String literal(String text) {
    return "'" + text.replace("'", "''") + "'";
  }

  /** Quotes a value for a connection string, if it needs that. */
  public static String conninfoValue(String text) {
    return text.matches("[\\w.:%/-]+")
        ? text
        : "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }

  private void readOutput() {
    try (BufferedReader output = process.inputReader(UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        lines.add(line);
      }
    } catch (IOException processWasKilled) {
      // The output ends here.
    }
    lines.add(END_OF_OUTPUT);
  }

  /**
   * Runs one statement. A timeout or an interrupt closes the connection, because a frozen server
   * cannot enforce a timeout.
   */
  public List<Row> query(String sql, Deadline deadline) throws IOException, InterruptedException {
    send(sql + ";\n\\echo '" + END_OF_RESULT + "':SQLSTATE\n");
    List<String> output = new ArrayList<>();
    String line = null;
    try {
      line = lines.poll(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
      while (line != null && !line.equals(END_OF_OUTPUT) && !line.startsWith(END_OF_RESULT)) {
        output.add(line);
        line = lines.poll(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
      }
    } finally {
      if (line == null || !line.startsWith(END_OF_RESULT)) {
        close();
      }
    }
    if (line == null) {
      throw new IOException("timed out");
    } else if (line.equals(END_OF_OUTPUT)) {
      throw new DisconnectedException(Quotation.of("psql has exited", oneLine(output)));
    } else if (line.equals(LOCK_NOT_AVAILABLE)) {
      throw new LockTimeoutException(Quotation.of("a lock has timed out", oneLine(output)));
    } else if (!line.equals(SUCCESS)) {
      String state = line.substring(END_OF_RESULT.length());
      throw new IOException(Quotation.of("SQLSTATE " + state, oneLine(output)));
    }
    return output.isEmpty()
        ? List.of()
        : Arrays.stream(String.join("\n", output).split(ROW_SEPARATOR, -1))
            .map(row -> new Row(List.of(row.split(FIELD_SEPARATOR, -1))))
            .toList();
  }

  private static String oneLine(List<String> output) {
    return String.join(" ", output).replaceAll("\\s+", " ");
  }

  private void send(String text) {
    try {
      process.getOutputStream().write(text.getBytes(UTF_8));
      process.getOutputStream().flush();
    } catch (IOException processHasExited) {
      // Its output has the reason.
    }
  }

  public boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
    process.destroyForcibly();
  }
}
