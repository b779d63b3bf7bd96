package io.baton.cli.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** A private temporary directory for keys. It is deleted on close, and also after Ctrl-C. */
public final class ScratchDirectory implements AutoCloseable {
  private final Path path;
  private final Thread hook;

  private ScratchDirectory(Path path) {
    this.path = path;
    hook = new Thread(() -> deleteOrWarn(path), "baton-cleanup");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** Creates the directory within another one. */
  public static ScratchDirectory in(Path parent) throws IOException {
    return new ScratchDirectory(Files.createTempDirectory(parent, ".baton-"));
  }

  public Path path() {
    return path;
  }

  @Override
  public void close() throws IOException {
    delete(path);
    Runtime.getRuntime().removeShutdownHook(hook);
  }

  private static void deleteOrWarn(Path path) {
    try {
      delete(path);
    } catch (IOException e) {
      System.err.println("baton: cannot delete " + path + ", which may contain keys");
    }
  }

  private static void delete(Path path) throws IOException {
    try (Stream<Path> files = Files.walk(path)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }
}
