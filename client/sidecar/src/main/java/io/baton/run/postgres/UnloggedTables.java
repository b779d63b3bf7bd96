package io.baton.run.postgres;

import io.baton.run.postgres.decision.ClusterState;
import io.baton.run.postgres.decision.ControlData;
import io.baton.run.postgres.io.Request;
import io.baton.run.postgres.io.StateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Carries the content of unlogged tables across a start as a standby, which deletes it. Hard links
 * keep the files of a cleanly stopped primary. They are put back at the end of a promotion, unless
 * the server has replayed anything since. In every other case the tables are empty, as after a
 * crash.
 */
final class UnloggedTables {
  /** The name of the state file that {@link PromotionGate} runs. */
  static final String SCRIPT = "restore-unlogged";

  /** A directory beside those of the databases, in each tablespace. */
  private static final String SAVED = DataDirectory.PRIVATE + "unlogged";

  /** The length of a checkpoint record, with a page header in it. Any further record ends later. */
  private static final long MAX_CHECKPOINT_BYTES = 160;

  private final DataDirectory data;

  /** Has the location of the shutdown checkpoint, while the saved files are complete. */
  private final Path marker;

  UnloggedTables(DataDirectory data) {
    this.data = data;
    marker = data.state("unlogged-at");
  }

  /** Saves the files if the server was a primary and has shut down cleanly. */
  void saveBeforeStart(ControlData control, Request request) throws IOException {
    DataDirectory.ControlHeader header = data.controlHeader();
    Files.deleteIfExists(data.state(SCRIPT));
    if (header.state() != ClusterState.SHUT_DOWN) {
      return;
    }
    discard();
    List<Path> files = findFiles();
    if (files.isEmpty()) {
      return;
    } else if (control.hasUsedFakeLsns()) {
      request.log("warning: this start empties the unlogged tables, because one has a GiST index");
      return;
    }
    try {
      for (Path file : files) {
        Path database = StateFiles.parentOf(file);
        Path saved = database.resolveSibling(SAVED).resolve(StateFiles.nameOf(database));
        Files.createLink(Files.createDirectories(saved).resolve(StateFiles.nameOf(file)), file);
      }
      for (Path saved : savedDatabases()) {
        StateFiles.sync(saved, StateFiles.parentOf(saved));
      }
      StateFiles.write(marker, header.checkpoint() + "\n");
    } catch (IOException e) {
      request.log("warning: this start empties the unlogged tables: " + e);
    }
  }

  /** Arranges for the promotion to put the files back, if they still match the database. */
  void prepareRestore(long replayed) throws IOException {
    long checkpoint = data.controlHeader().checkpoint();
    if (!StateFiles.readLine(marker).equals(Long.toString(checkpoint))
        || replayed - checkpoint > MAX_CHECKPOINT_BYTES) {
      return;
    }
    StringBuilder script =
        new StringBuilder("rm $state/unlogged-at $state/" + SCRIPT + " || exit\n");
    for (Path saved : savedDatabases()) {
      // A failure aborts the promotion, and the next one empties all the tables.
      Path from = data.path().relativize(saved);
      Path to = StateFiles.parentOf(from).resolveSibling(StateFiles.nameOf(from));
      script.append(
          "find %s -type f -exec mv -f -t %s {} + && sync %2$s || exit\n".formatted(from, to));
    }
    StateFiles.write(data.state(SCRIPT), script.toString());
  }

  /** Deletes the saved files. */
  void discard() throws IOException {
    Files.deleteIfExists(marker);
    Files.deleteIfExists(data.state(SCRIPT));
    for (Path tablespace : tablespaces()) {
      StateFiles.deleteTree(tablespace.resolve(SAVED));
    }
  }

  /**
   * Finds all forks but the initial one, which marks a relation as unlogged and is never deleted.
   */
  private List<Path> findFiles() throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path tablespace : tablespaces()) {
      for (Path database : children(tablespace, "[0-9]+")) {
        List<String> names = StateFiles.list(database);
        Set<String> unlogged =
            names.stream()
                .filter(name -> name.endsWith("_init"))
                .map(UnloggedTables::relationOf)
                .collect(Collectors.toSet());
        names.stream()
            .filter(name -> !name.endsWith("_init") && unlogged.contains(relationOf(name)))
            .forEach(name -> files.add(database.resolve(name)));
      }
    }
    return files;
  }

  private static String relationOf(String file) {
    int end = 0;
    while (end < file.length() && Character.isDigit(file.charAt(end))) {
      end++;
    }
    return file.substring(0, end);
  }

  private List<Path> savedDatabases() throws IOException {
    List<Path> databases = new ArrayList<>();
    for (Path tablespace : tablespaces()) {
      databases.addAll(children(tablespace.resolve(SAVED), "[0-9]+"));
    }
    return databases;
  }

  private List<Path> tablespaces() throws IOException {
    String version = StateFiles.readLine(data.resolve("PG_VERSION"));
    List<Path> tablespaces = new ArrayList<>(List.of(data.resolve("base")));
    for (Path link : children(data.resolve("pg_tblspc"), "[0-9]+")) {
      tablespaces.addAll(children(link, "PG_" + Pattern.quote(version) + "_[0-9]+"));
    }
    return tablespaces;
  }

  private static List<Path> children(Path directory, String pattern) throws IOException {
    return StateFiles.list(directory).stream()
        .filter(name -> name.matches(pattern))
        .map(directory::resolve)
        .toList();
  }
}
