package io.baton.cli.reference;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads the files of the repository that the reference pages are generated from. */
final class Repository {
  // Tests run in the module's directory.
  static final Path ROOT = Path.of("../..");

  private Repository() {}

  /** Returns the source file of a top-level class in the given module. */
  static Path source(String module, Class<?> type) {
    return ROOT.resolve(module + "/src/main/java/" + type.getName().replace('.', '/') + ".java");
  }

  /** Returns the sorted files below a directory whose names end with the suffix. */
  static List<Path> files(Path directory, String suffix) {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(file -> file.toString().endsWith(suffix) && Files.isRegularFile(file))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the text of a file, with Unix line endings. */
  static String read(Path file) {
    try {
      return Files.readString(file).replace("\r\n", "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
