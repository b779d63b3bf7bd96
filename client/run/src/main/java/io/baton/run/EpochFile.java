package io.baton.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.stream.Collectors;

/** A file that says who is active under which epoch, for whoever can't be told otherwise. */
final class EpochFile {
  private final Path file;

  EpochFile(Path file) {
    this.file = file.toAbsolutePath();
  }

  /** Replaces it as a whole: {@code NAME=value}, a line each, as shells read it. */
  void write(Map<String, String> values) throws IOException {
    String text =
        values.entrySet().stream()
            .map(value -> value.getKey() + "=" + value.getValue() + "\n")
            .collect(Collectors.joining());
    Path next = file.resolveSibling(file.getFileName() + ".new");
    try {
      Files.writeString(next, text);
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new IOException("--epoch-file: cannot write " + file + ": " + e, e);
    }
  }

  void delete() throws IOException {
    Files.deleteIfExists(file);
  }
}
