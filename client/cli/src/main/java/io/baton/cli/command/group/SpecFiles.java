package io.baton.cli.command.group;

import io.baton.cli.output.ProcessStreams;
import io.baton.cli.spec.GroupFile;
import io.baton.cli.spec.SpecFile;
import io.baton.files.InputLimit;
import io.baton.files.InvalidSettingsException;
import io.baton.files.YamlText;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Reads group files from disk or from standard input. */
public final class SpecFiles {
  static final InputLimit LIMIT = InputLimit.ofMegabytes(16);

  private SpecFiles() {}

  /**
   * Reads the file, or standard input if the path is {@code -}. Throws a {@link CommandFailure}
   * with one line for each error.
   */
  public static List<GroupFile> read(String path, ProcessStreams streams) {
    boolean piped = path.equals("-");
    String name = piped ? "stdin" : path;
    try (InputStream in = piped ? streams.in() : Files.newInputStream(Path.of(path))) {
      return parse(name, YamlText.decode(name, LIMIT.read(in)), streams);
    } catch (InvalidSettingsException invalid) {
      throw new CommandFailure(ExitCode.USAGE, invalid.mistakes());
    } catch (IOException unreadable) {
      throw CommandFailure.usage(name + ": " + describe(unreadable));
    } catch (OutOfMemoryError e) {
      // Everything that the parser allocated is unreachable by now.
      throw CommandFailure.usage(
          name + ": the file does not fit in memory; split it, or " + InputLimit.HEAP_ADVICE);
    }
  }

  private static String describe(IOException unreadable) {
    if (unreadable instanceof NoSuchFileException) {
      return "no such file";
    }
    return unreadable instanceof AccessDeniedException
        ? "permission denied"
        : String.valueOf(unreadable.getMessage());
  }

  static List<GroupFile> parse(String name, String text, ProcessStreams streams) {
    try {
      return SpecFile.read(name, text, streams.environment());
    } catch (InvalidSettingsException invalid) {
      throw new CommandFailure(ExitCode.USAGE, invalid.mistakes());
    }
  }
}
