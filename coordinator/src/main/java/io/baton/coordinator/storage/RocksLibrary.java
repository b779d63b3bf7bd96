package io.baton.coordinator.storage;

import io.baton.coordinator.disk.DurableFiles;
import io.baton.coordinator.disk.FileErrors;
import io.baton.coordinator.disk.UnusableDirectoryException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * RocksDB's native code. Left to itself, RocksDB unpacks it into a temporary file that goes at an
 * orderly exit only, so that each kill would leave 18 MB behind. Here the file goes as soon as it
 * is loaded: the process keeps what it has mapped.
 */
final class RocksLibrary {
  private static final String ELSEWHERE =
      "-Djava.io.tmpdir=DIRECTORY in BATON_JAVA_OPTS names another place";

  private RocksLibrary() {}

  /**
   * Unpacks it into that directory, once and for all: starts whose {@code java.library.path} names
   * the directory load it from there.
   */
  public static void main(String[] arguments) throws IOException {
    String name = Environment.getJniLibraryFileName("rocksdb");
    try (InputStream packed = RocksLibrary.class.getResourceAsStream("/" + name)) {
      Files.copy(Objects.requireNonNull(packed, name), Path.of(arguments[0], name));
    }
  }

  /**
   * Loads it, once a process; blocks. Any thread.
   *
   * @throws UnusableDirectoryException the temporary directory can't take it, or the system refuses
   *     to run it from there
   */
  static synchronized void load() throws UnusableDirectoryException {
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    try {
      loadFrom(temporary);
    } catch (IOException e) {
      throw new UnusableDirectoryException(
          "RocksDB's native library (18 MB) can't be unpacked into the temporary directory "
              + FileErrors.at(temporary, e)
              + "; make room there, or "
              + ELSEWHERE);
    } catch (UnsatisfiedLinkError e) {
      throw new UnusableDirectoryException(
          "RocksDB's native library can't be loaded from "
              + temporary
              + " ("
              + e.getMessage()
              + "); "
              + ELSEWHERE);
    }
  }

  private static void loadFrom(Path temporary) throws IOException {
    Path directory = Files.createTempDirectory(temporary, "baton-rocksdb");
    try {
      NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
      RocksDB.loadLibrary();
    } finally {
      deleteUnlessInUse(directory);
    }
  }

  /** Windows cannot delete a loaded library; it stays in the temporary directory there. */
  private static void deleteUnlessInUse(Path directory) throws IOException {
    try {
      DurableFiles.deleteTree(directory);
    } catch (IOException e) {
      if (!Environment.isWindows()) {
        throw e;
      }
    }
  }
}
