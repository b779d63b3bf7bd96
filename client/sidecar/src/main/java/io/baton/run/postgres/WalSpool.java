package io.baton.run.postgres;

import io.baton.run.postgres.decision.Wal;
import io.baton.run.postgres.io.StateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.Predicate;

/**
 * The WAL files that still have to be archived, and that PostgreSQL would lose: a standby ignores
 * {@code .ready} files and recycles their segments, and a rewind or a clone removes them.
 * Thread-safe.
 *
 * <p>The spool is a directory on the file system of the WAL, so no file is copied. A segment leaves
 * a symbolic link in {@code pg_wal}, through which PostgreSQL reads it, and which it deletes
 * instead of recycling it. The spool has its own {@code archive_status}, which pgBackRest looks
 * for. An entry there without a file is a segment that this node never had.
 */
final class WalSpool {
  static final String NAME = DataDirectory.PRIVATE + "archive";

  private final DataDirectory data;

  WalSpool(DataDirectory data) {
    this.data = data;
  }

  Path directory() {
    return (Files.isSymbolicLink(data.wal()) ? data.wal() : data.state()).resolve(NAME);
  }

  Path file(String name) {
    return directory().resolve(name);
  }

  private Path status(String name) {
    return directory().resolve("archive_status/" + name + ".ready");
  }

  /** Returns the names of the waiting files, oldest first. */
  List<String> names() throws IOException {
    return StateFiles.list(directory().resolve("archive_status")).stream()
        .filter(name -> name.endsWith(".ready"))
        .map(name -> name.substring(0, name.lastIndexOf('.')))
        .toList();
  }

  /** Takes over the files that wait for PostgreSQL's archiver. The server must be stopped. */
  void takeReadyFiles() throws IOException {
    take(
        data.readyFiles().stream().filter(name -> Files.exists(data.wal().resolve(name))).toList());
  }

  /** Takes over files of {@code pg_wal}, and records those that do not exist as missing. */
  synchronized void take(List<String> names) throws IOException {
    if (names.isEmpty()) {
      return;
    }
    Path statuses = Files.createDirectories(directory().resolve("archive_status"));
    for (String name : names) {
      StateFiles.touch(status(name));
      if (!Files.exists(file(name)) && Files.exists(data.wal().resolve(name))) {
        Files.createLink(file(name), data.wal().resolve(name).toRealPath());
      }
    }
    StateFiles.sync(statuses, directory(), StateFiles.parentOf(directory()));
    Path fromWal = data.wal().toRealPath().relativize(directory().toRealPath());
    for (String name : names) {
      if (Files.exists(data.wal().resolve(name))) {
        if (!Wal.isHistory(name)) {
          StateFiles.link(data.wal().resolve(name), fromWal.resolve(name));
        }
        data.markArchived(name);
      }
    }
  }

  /** Ends the wait of a file, which returns to {@code pg_wal} if PostgreSQL still has it. */
  synchronized void release(String name) throws IOException {
    Path original = data.wal().resolve(name);
    if (Files.isSymbolicLink(original) && Files.exists(file(name))) {
      StateFiles.rename(file(name), original);
      data.markArchived(name);
    }
    Files.deleteIfExists(file(name));
    Files.deleteIfExists(status(name));
  }

  /** Gives a file to the archiver of the running primary. */
  synchronized void giveToServer(String name) throws IOException {
    StateFiles.rename(file(name), data.wal().resolve(name));
    StateFiles.touch(data.archiveStatus(name, "ready"));
    Files.deleteIfExists(data.archiveStatus(name, "done"));
    Files.deleteIfExists(file(name));
    Files.deleteIfExists(status(name));
  }

  /**
   * Replaces the links in {@code pg_wal} with copies, unless those would take much of the free
   * space. pgBackRest refuses to back up a primary that has such a link.
   */
  synchronized void replaceLinks() throws IOException {
    long bytes = 0;
    for (String name : names()) {
      if (Files.isSymbolicLink(data.wal().resolve(name)) && Files.exists(file(name))) {
        bytes += Files.size(file(name));
      }
    }
    if (bytes > 0 && !data.hasLessSpaceThan(4 * bytes)) {
      unlink(name -> true);
    }
  }

  /**
   * Makes {@code pg_wal} independent of the spool.
   *
   * @param isNeeded selects the files that are copied back. The links to the others are deleted
   */
  synchronized void unlink(Predicate<String> isNeeded) throws IOException {
    for (String name : names()) {
      Path original = data.wal().resolve(name);
      if (Files.exists(original)
          && Files.exists(file(name))
          && Files.isSameFile(original, file(name))) {
        if (isNeeded.test(name)) {
          Path copy = directory().resolve("copy");
          StateFiles.sync(Files.copy(file(name), copy, StandardCopyOption.REPLACE_EXISTING));
          // The server may have removed the link and its status meanwhile.
          data.markArchived(name);
          StateFiles.rename(copy, original);
        } else {
          Files.delete(original);
        }
      }
    }
  }
}
