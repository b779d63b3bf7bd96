package io.baton.run.postgres;

import io.baton.run.postgres.io.Request;
import io.baton.run.postgres.io.SavedData;
import io.baton.run.postgres.io.StateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Replaces the database files by renames within the data directory, which may be a mount point.
 * Configuration files, certificates and logs stay in place. After an interruption, the three
 * directories of this class show how to continue.
 */
final class DatabaseFiles {
  private static final String DATABASE_ENTRY =
      "base|PG_VERSION|pg_(?!log$)[^.]*|backup_label.*|backup_manifest|tablespace_map.*|.*\\.signal";

  /** An incomplete base backup. */
  final Path download;

  /** This member's files, while they are moved or rewound. */
  final Path outgoing;

  /** A complete copy, while it is moved into place. */
  private final Path incoming;

  private final DataDirectory data;

  DatabaseFiles(DataDirectory data) {
    this.data = data;
    download = data.state(DataDirectory.PRIVATE + "download");
    outgoing = data.state(DataDirectory.PRIVATE + "outgoing");
    incoming = data.state(DataDirectory.PRIVATE + "incoming");
  }

  boolean hasDatabase() {
    return Files.exists(data.resolve("PG_VERSION"))
        && Files.exists(data.control())
        && !Files.exists(outgoing)
        && !isInstalling();
  }

  boolean isInstalling() {
    return Files.exists(incoming);
  }

  /** Returns where this member keeps its WAL and its tablespaces, by the name of the link. */
  Map<String, Path> locations() throws IOException {
    Map<String, Path> locations = new HashMap<>();
    for (Path database : List.of(outgoing, data.path())) {
      links(database).forEach(link -> locations.put(link.name(), link.location()));
    }
    return locations;
  }

  private List<LinkedDirectory> links(Path database) throws IOException {
    return LinkedDirectory.of(database, data.path());
  }

  /** Moves {@code global} to {@link #outgoing}. PostgreSQL cannot start without it. */
  void disable() throws IOException {
    Files.createDirectories(outgoing);
    // pg_rewind derives the permissions of the files that it creates from this directory's.
    Files.setPosixFilePermissions(outgoing, permissions());
    if (StateFiles.exists(data.resolve("global"))) {
      StateFiles.rename(data.resolve("global"), outgoing.resolve("global"));
    }
  }

  /** Moves the other database files to {@link #outgoing}. */
  void takeOut() throws IOException {
    for (String entry : StateFiles.list(data.path())) {
      if (entry.matches(DATABASE_ENTRY)) {
        StateFiles.rename(data.resolve(entry), outgoing.resolve(entry));
      }
    }
    StateFiles.sync(outgoing, data.path());
    String version = StateFiles.readLine(outgoing.resolve("PG_VERSION"));
    String name = SavedData.DATABASE.newName();
    for (LinkedDirectory link : links(outgoing)) {
      link.takeOut(outgoing, version, name);
    }
  }

  /** Returns a warning that names what rewinds and clones have saved, or an empty string. */
  String describeSaves() throws IOException {
    List<Path> parents = new ArrayList<>(List.of(data.state()));
    links(data.path()).forEach(link -> parents.add(link.location()));
    return SavedData.describe(parents);
  }

  /** Deletes a copy that is not in use, with its WAL and its tablespaces. */
  void delete(Path database) throws IOException {
    for (LinkedDirectory link : links(database)) {
      if (link.isPrivate()) {
        StateFiles.deleteTree(link.target());
      }
    }
    StateFiles.deleteTree(database);
  }

  /**
   * Makes a complete copy this member's database. Its files move with {@link #finishInstallation}.
   */
  void beginInstallation(Path database) throws IOException {
    Files.deleteIfExists(database.resolve("recovery.signal"));
    Files.deleteIfExists(database.resolve("postmaster.pid"));
    Files.write(database.resolve("standby.signal"), new byte[0]);
    StateFiles.rename(database, incoming);
    StateFiles.sync(incoming, data.state());
  }

  /**
   * Moves the new files into place. What remains are the primary's versions of this member's own
   * files.
   */
  void finishInstallation(Request request) throws IOException {
    if (Files.exists(outgoing)) {
      keepOldDatabase(request);
    }
    for (LinkedDirectory link : links(incoming)) {
      link.putInPlace(incoming);
    }
    List<String> entries = new ArrayList<>(StateFiles.list(incoming));
    entries.sort(Comparator.comparing(entry -> entry.equals("global")));
    for (String entry : entries) {
      if (!StateFiles.exists(data.resolve(entry))) {
        StateFiles.rename(incoming.resolve(entry), data.resolve(entry));
      }
    }
    Files.setPosixFilePermissions(data.path(), permissions());
    StateFiles.sync(data.path());
    StateFiles.deleteTree(incoming);
  }

  /**
   * Returns the permissions of the data directory if PostgreSQL accepts them, and otherwise 0700.
   */
  private Set<PosixFilePermission> permissions() throws IOException {
    String current = PosixFilePermissions.toString(Files.getPosixFilePermissions(data.path()));
    return PosixFilePermissions.fromString(current.equals("rwxr-x---") ? current : "rwx------");
  }

  private void keepOldDatabase(Request request) throws IOException {
    List<LinkedDirectory> links = links(outgoing);
    if (List.of("pg_wal").containsAll(StateFiles.list(outgoing))
        && StateFiles.list(outgoing.resolve("pg_wal")).isEmpty()) {
      delete(outgoing);
      return;
    }
    for (LinkedDirectory link : links) {
      if (link.isPrivate() && Files.isDirectory(link.target())) {
        SavedData.protect(link.target());
      }
    }
    SavedData.protect(outgoing);
    Path old = data.state(SavedData.DATABASE.newName());
    StateFiles.rename(outgoing, old);
    request.log(
        "Moved the previous database files to "
            + old
            + links.stream().map(link -> " and " + link.target()).collect(Collectors.joining())
            + "; delete them when you no longer need them");
  }
}
