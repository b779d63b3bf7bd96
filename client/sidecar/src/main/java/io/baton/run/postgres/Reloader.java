package io.baton.run.postgres;

import io.baton.run.postgres.decision.ServerSettings;
import io.baton.run.postgres.io.Psql;
import io.baton.run.postgres.io.StateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reloads the server's configuration, even if the user's files have an error. PostgreSQL would then
 * ignore all files, and every change of the primary or of the standbys needs a reload. So the
 * server gets a copy of the user's last valid settings, until the error is fixed. Thread-safe.
 */
final class Reloader {
  /** The state file that has the error, while the server reads the copy. Each start deletes it. */
  static final String BYPASSED = "bypassed-error";

  /**
   * Selects the lines, with the errors for which a reload ignores all files. An invalid value is
   * not one.
   */
  private static final String LINES =
      """
      SELECT name, setting, sourcefile, CASE WHEN error ~ '^(syntax error|unrecognized|could not)'
          THEN concat(error, ' at ' || sourcefile || ':' || sourceline) END
        FROM pg_file_settings ORDER BY seqno\
      """;

  /**
   * Selects the values in effect of the user's settings, and of the named ones that the user has
   * removed. The reset uncovers the sources of what the recipe's own session has set.
   */
  private static final String IN_EFFECT =
      """
      RESET ALL \\;
      SELECT name, reset_val FROM pg_settings WHERE context NOT IN ('internal', 'postmaster') AND CASE source
        WHEN 'configuration file' THEN sourcefile NOT LIKE '%%/postgresql.auto.conf' AND NOT starts_with(sourcefile, %s)
        ELSE source = 'default' AND lower(name) = ANY (string_to_array(lower(%s), ' ')) END\
      """;

  /** An error in a configuration file, and whether a reload can avoid it. */
  record FileError(String description, boolean avoidable) {}

  private final DataDirectory data;
  private final Configuration configuration;
  private final LocalServer server;

  Reloader(DataDirectory data, Configuration configuration, LocalServer server) {
    this.data = data;
    this.configuration = configuration;
    this.server = server;
  }

  /** Reloads the configuration. This also ends a standby's wait for more WAL. */
  void reload() throws IOException, InterruptedException {
    Optional<FileError> error;
    try {
      error = server.acceptsConnections() ? errorIn(server.rows(LINES)) : Optional.empty();
    } catch (IOException noConnection) {
      error = Optional.empty();
    }
    if (error.isPresent() && error.get().avoidable()) {
      bypass(error.get());
    }
    server.reload();
  }

  private synchronized void bypass(FileError error) throws IOException, InterruptedException {
    String copy = StateFiles.read(configuration.lastValidFile());
    StateFiles.write(configuration.lastValidFile(), copy + linesInEffect(copy));
    StateFiles.write(data.state(BYPASSED), error.description() + "\n");
    configuration.writeMain(configuration.lastValidFile());
  }

  /** The copy can be older than the latest reload, whose changes must not be undone. */
  private String linesInEffect(String copy) throws InterruptedException {
    String names = copy.lines().map(line -> line.split(" ", 2)[0]).collect(Collectors.joining(" "));
    String query = IN_EFFECT.formatted(Psql.literal(data.state() + "/"), Psql.literal(names));
    try {
      return server.rowsInNewSession(query).stream()
          .map(row -> ServerSettings.line(row.text(0), row.text(1)))
          .collect(Collectors.joining());
    } catch (IOException noFreeConnection) {
      return "";
    }
  }

  /** Returns the error in the files, if there is one. If not, it updates the copy. */
  synchronized Optional<FileError> check() throws IOException, InterruptedException {
    String bypassed = StateFiles.readLine(data.state(BYPASSED));
    if (!bypassed.isEmpty() && configuration.areUserFilesValid()) {
      configuration.writeMain(configuration.userFile());
      Files.delete(data.state(BYPASSED));
      server.reload();
      bypassed = "";
    }
    List<Psql.Row> lines = server.rows(LINES);
    Optional<FileError> error = errorIn(lines);
    if (error.isEmpty() && !bypassed.isEmpty()) {
      return Optional.of(new FileError(bypassed, true));
    } else if (error.isEmpty()) {
      save(lines);
    }
    return error;
  }

  private void save(List<Psql.Row> lines) {
    try {
      StateFiles.write(
          configuration.lastValidFile(),
          lines.stream()
              .filter(line -> !isAutoFile(line) && !Path.of(line.text(2)).startsWith(data.state()))
              .map(line -> ServerSettings.line(line.text(0), line.text(1)))
              .collect(Collectors.joining()));
    } catch (IOException diskIsFull) {
      // The probe reports that, and an older copy still serves its purpose.
    }
  }

  private Optional<FileError> errorIn(List<Psql.Row> lines) {
    List<Psql.Row> errors = lines.stream().filter(line -> !line.text(3).isEmpty()).toList();
    boolean avoidable =
        errors.stream().noneMatch(Reloader::isAutoFile)
            && Files.exists(configuration.lastValidFile());
    return errors.stream().findFirst().map(line -> new FileError(line.text(3), avoidable));
  }

  /** PostgreSQL always reads the file of {@code ALTER SYSTEM}. */
  private static boolean isAutoFile(Psql.Row line) {
    return line.text(2).endsWith("/postgresql.auto.conf");
  }
}
