package io.baton.run;

import io.baton.tls.AtomicFile;
import io.baton.tls.SymbolicLinks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@code --epoch-file}, from which a running command can read the active member and its
 * epoch.
 */
final class EpochFileWriter {
  private final Path file;
  private @Nullable Path target;

  EpochFileWriter(Path file) {
    this.file = file.toAbsolutePath();
  }

  /**
   * Atomically replaces the file with one {@code NAME=value} line for each variable, in shell
   * syntax.
   */
  void write(Map<String, String> values) throws IOException {
    String text =
        values.entrySet().stream()
            .map(value -> value.getKey() + "=" + value.getValue() + "\n")
            .collect(Collectors.joining());
    try {
      AtomicFile.replace(target(), temporary(), next -> Files.writeString(next, text));
    } catch (IOException e) {
      throw cannotWrite(e);
    }
  }

  /**
   * Deletes the file of a supervisor that was killed or lost power. Also checks that the file can
   * be written, so that the error does not first appear during a promotion.
   *
   * @return the path of the file itself, if the option names a symbolic link
   */
  Path prepare() throws IOException {
    try {
      // A directory is a mistake in the option, and must not be deleted.
      if (Files.isRegularFile(target())) {
        delete();
      }
      Files.delete(Files.writeString(temporary(), ""));
    } catch (IOException e) {
      throw cannotWrite(e);
    }
    return target();
  }

  private Path temporary() throws IOException {
    return target().resolveSibling(target().getFileName() + ".new");
  }

  private IOException cannotWrite(IOException cause) {
    return new IOException("--epoch-file: cannot write " + file + ": " + cause, cause);
  }

  void delete() throws IOException {
    Files.deleteIfExists(target());
  }

  /** Follows a symbolic link only once, so that the command cannot redirect later writes. */
  private Path target() throws IOException {
    if (target == null) {
      target = SymbolicLinks.follow(file);
    }
    return target;
  }
}
