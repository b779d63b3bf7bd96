package io.baton.cli.command;

import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;

/**
 * Converts an argument that names a file, or {@code -} for standard input or output. All other path
 * arguments refuse {@code -}, so that it never becomes a file name by accident.
 */
public final class FileArgument implements CommandLine.ITypeConverter<Path> {
  @Override
  public Path convert(String text) {
    return Path.of(text);
  }

  /** The default converter for paths. */
  static Path parsePath(String text) {
    if (text.equals("-")) {
      throw new CommandLine.TypeConversionException(
          "standard input or output (-) cannot be used here; specify a path");
    }
    return Path.of(text);
  }

  public static boolean isStandardInput(Path path) {
    return List.of("-", "/dev/stdin").contains(path.toString());
  }

  public static boolean isStandardOutput(Path path) {
    return List.of("-", "/dev/stdout").contains(path.toString());
  }
}
