package io.baton.run.postgres;

import io.baton.run.postgres.io.Programs;
import io.baton.run.postgres.io.StateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The data ID, which names this copy of the data. A copy without one reports no position, and is
 * never promoted.
 */
final class DataIdentity {
  private static final String NEWCOMER = "newcomer";

  private final DataDirectory data;
  private final Programs programs;
  private final Path file;

  DataIdentity(DataDirectory data, Programs programs) {
    this.data = data;
    this.programs = programs;
    file = data.state("data-id");
  }

  /** Returns a new UUID. The kernel's is much cheaper than the first one of a JVM. */
  static String random() throws IOException {
    return StateFiles.readLine(Path.of("/proc/sys/kernel/random/uuid"));
  }

  /** Returns the ID, or an empty string if there is none. */
  String read() throws IOException {
    return StateFiles.readLine(file).split(" ", -1)[0];
  }

  /** Returns whether there is an ID, and it was not copied here with the directory. */
  boolean isOwn() throws IOException, InterruptedException {
    return !read().isEmpty()
        && !Files.exists(data.resolve("backup_label"))
        && StateFiles.readLine(file).endsWith(" " + fingerprint());
  }

  /**
   * Returns a value that differs in every copy of the directory. PostgreSQL updates {@code
   * pg_control} in place, so the file keeps its inode and its creation time. The value is stored,
   * so its format must not change. It comes from {@code stat}, because Java silently substitutes
   * the modification time if a file system has no creation times.
   */
  private String fingerprint() throws IOException, InterruptedException {
    return programs.query(List.of("stat", "-c", "%i-%.9W", data.control().toString()));
  }

  void assign() throws IOException, InterruptedException {
    Files.deleteIfExists(data.state("unused-clone"));
    StateFiles.writeDurably(file, random() + " " + fingerprint() + "\n");
  }

  void forget() throws IOException {
    Files.deleteIfExists(file);
    StateFiles.sync(data.state());
  }

  /**
   * Gives a new ID to a primary's directory that is new to Baton, and to a restored backup. A
   * standby that is new to Baton may be arbitrarily stale, so it gets its ID only when it follows a
   * primary.
   */
  void identify(boolean wasStandby) throws IOException, InterruptedException {
    if (!isOwn() && (!read().isEmpty() || !wasStandby)) {
      assign();
    }
  }

  /**
   * Returns whether the data has neither followed nor been a primary under Baton. It may then be
   * the only copy of a database that merely has the same origin as the group's.
   */
  boolean isNewcomer() {
    return Files.exists(data.state(NEWCOMER)) || !Files.exists(data.state("promotions"));
  }

  /** Keeps a newcomer one until {@link #admit}, although an attempt to follow saves promotions. */
  void noteNewcomer() throws IOException {
    if (isNewcomer()) {
      StateFiles.writeDurably(data.state(NEWCOMER), "");
    }
  }

  /** Records that the data is the group's. */
  void admit() throws IOException {
    if (Files.deleteIfExists(data.state(NEWCOMER))) {
      StateFiles.sync(data.state());
    }
  }

  /** Records that the data is a clone, until it follows and so gets its ID. */
  void markUnusedClone() throws IOException, InterruptedException {
    StateFiles.write(data.state("unused-clone"), fingerprint() + "\n");
  }

  boolean isUnusedClone() throws IOException, InterruptedException {
    return Files.exists(data.control())
        && StateFiles.readLine(data.state("unused-clone")).equals(fingerprint());
  }
}
