package io.baton.run.postgres;

import io.baton.run.postgres.io.StateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A part of a database that lies outside its directory: a linked {@code pg_wal}, or a tablespace.
 * It may be on another file system, so a copy that is not in use keeps its files in a private
 * subdirectory of the same location, and links to that. Every method can be repeated after an
 * interruption.
 *
 * @param name the link's path within the database's directory
 * @param target the absolute path to which it points
 */
record LinkedDirectory(String name, Path target) {
  /**
   * Returns the links of a database.
   *
   * @param home the data directory, against which relative links are resolved
   */
  static List<LinkedDirectory> of(Path database, Path home) throws IOException {
    List<String> names = new ArrayList<>(List.of("pg_wal"));
    StateFiles.list(database.resolve("pg_tblspc")).stream()
        .filter(oid -> oid.matches("[0-9]+"))
        .forEach(oid -> names.add("pg_tblspc/" + oid));
    List<LinkedDirectory> links = new ArrayList<>();
    for (String name : names) {
      if (Files.isSymbolicLink(database.resolve(name))) {
        Path target = Files.readSymbolicLink(database.resolve(name));
        links.add(new LinkedDirectory(name, home.resolve(name).resolveSibling(target).normalize()));
      }
    }
    return links;
  }

  boolean isPrivate() {
    return StateFiles.nameOf(target).startsWith(DataDirectory.PRIVATE);
  }

  /** Returns the directory that the user has chosen. */
  Path location() {
    return isPrivate() ? StateFiles.parentOf(target) : target;
  }

  /** Moves the files to a private subdirectory. The link changes first, and so records the name. */
  void takeOut(Path database, String version, String privateName) throws IOException {
    if (!Files.isDirectory(location())) {
      return;
    }
    Path aside = Files.createDirectories(isPrivate() ? target : target.resolve(privateName));
    StateFiles.link(database.resolve(name), aside);
    StateFiles.sync(location(), StateFiles.parentOf(database.resolve(name)));
    for (String entry : StateFiles.list(location())) {
      boolean own =
          name.equals("pg_wal")
              ? !entry.startsWith(DataDirectory.PRIVATE) && !entry.equals("lost+found")
              : entry.startsWith("PG_" + version + "_");
      if (own) {
        StateFiles.rename(location().resolve(entry), aside.resolve(entry));
      }
    }
    StateFiles.sync(aside, location());
  }

  /** Moves the files from the private subdirectory to the location, and links to that. */
  void putInPlace(Path database) throws IOException {
    if (isPrivate()) {
      for (String entry : StateFiles.list(target)) {
        if (entry.startsWith(DataDirectory.PRIVATE)) {
          StateFiles.deleteTree(target.resolve(entry));
        } else {
          StateFiles.rename(target.resolve(entry), location().resolve(entry));
        }
      }
      Files.deleteIfExists(target);
      StateFiles.sync(location());
      StateFiles.link(database.resolve(name), location());
      StateFiles.sync(StateFiles.parentOf(database.resolve(name)));
    }
  }
}
