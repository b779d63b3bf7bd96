package io.baton.run.postgres.io;

import io.baton.run.postgres.decision.SaveBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The directories with what rewinds and clones have replaced. Only the operator deletes them. Their
 * names make {@code pg_rewind} and base backups skip them.
 */
public enum SavedData {
  /** The WAL that a rewind has discarded. */
  WAL("pgsql_tmp.discarded-"),
  /** The database that a clone has replaced. */
  DATABASE("pgsql_tmp.old-");

  /** A save gets its name only when it is complete. */
  private static final String INCOMPLETE = "pgsql_tmp.saving";

  private static final int MAX_NAMED = 2;

  private final String prefix;

  SavedData(String prefix) {
    this.prefix = prefix;
  }

  /** Returns the name for a new save. */
  public String newName() {
    return prefix
        + DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS")
            .format(LocalDateTime.now(ZoneId.systemDefault()));
  }

  /** Returns the saves in a directory, oldest first. */
  public List<Path> in(Path parent) throws IOException {
    return StateFiles.list(parent).stream()
        .filter(name -> name.startsWith(prefix))
        .map(parent::resolve)
        .toList();
  }

  /** Returns a warning that names the saves in these directories, or an empty string. */
  public static String describe(Collection<Path> parents) throws IOException {
    List<String> saves = new ArrayList<>();
    for (Path parent : parents) {
      for (SavedData kind : values()) {
        kind.in(parent).forEach(save -> saves.add(save.toString()));
      }
    }
    int unnamed = saves.size() - MAX_NAMED;
    return saves.isEmpty()
        ? ""
        : "data that a rewind or a clone has replaced is saved in %s%s; delete it once you have what you need"
            .formatted(
                String.join(", ", saves.stream().limit(MAX_NAMED).toList()),
                unnamed > 0 ? " and " + unnamed + " more" : "");
  }

  /** Fails, with the remedy, unless a new save of this size is within the {@link SaveBudget}. */
  public void requireRoom(Path parent, long bytes) throws IOException {
    StateFiles.deleteTree(parent.resolve(INCOMPLETE));
    List<Path> earlier = in(parent);
    long shortfall =
        new SaveBudget(sizeOf(earlier), parent.toFile().getUsableSpace()).shortfall(bytes);
    if (shortfall > 0) {
      throw new IOException(
          "the data stays as it is, because saving what the repair would discard needs %d MB more in %s. Free some space%s"
              .formatted(
                  Math.ceilDiv(shortfall, 1 << 20),
                  parent,
                  earlier.isEmpty() ? "" : ", or remove " + StateFiles.nameOf(earlier.getFirst())));
    }
  }

  /** Durably copies files to a new save, adds a script, and returns the save's directory. */
  public Path save(Path parent, List<Path> files, String scriptName, String script)
      throws IOException {
    requireRoom(parent, sizeOf(files));
    Path incomplete = Files.createDirectory(parent.resolve(INCOMPLETE));
    try {
      protect(incomplete);
      for (Path file : files) {
        StateFiles.sync(Files.copy(file, incomplete.resolve(StateFiles.nameOf(file))));
      }
      StateFiles.writeDurably(incomplete.resolve(scriptName), script);
      Path save = parent.resolve(newName());
      StateFiles.rename(incomplete, save);
      StateFiles.sync(parent);
      return save;
    } finally {
      StateFiles.deleteTree(incomplete);
    }
  }

  /** Closes a directory to other users. */
  public static void protect(Path directory) throws IOException {
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
  }

  /** Returns the size of files and directory trees. Follows no link to a directory. */
  public static long sizeOf(List<Path> paths) throws IOException {
    long bytes = 0;
    for (Path path : paths) {
      if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
        bytes += sizeOf(StateFiles.list(path).stream().map(path::resolve).toList());
      } else if (Files.isRegularFile(path)) {
        bytes += Files.size(path);
      }
    }
    return bytes;
  }
}
