package io.baton.run.postgres.io;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A setting or an include directive in the server's configuration files. It only locates a line for
 * an error message: a stopped server tells its values, but not where they come from.
 *
 * @param name the setting or the directive, in lower case
 * @param value the value without quotes; for a directive, the absolute path
 */
public record ConfigurationLine(Path file, int number, String name, String value) {
  private static final int MAX_DEPTH = 10;
  private static final Pattern LINE =
      Pattern.compile("\\s*([\\w.]+)\\s*=?\\s*(?:'((?:[^'\\\\]|\\\\.|'')*+)'|([^\\s#']+))");

  /** Returns the lines of the files and of their includes, in the order in which they apply. */
  public static List<ConfigurationLine> read(Path... files) throws IOException {
    List<ConfigurationLine> lines = new ArrayList<>();
    for (Path file : files) {
      read(file, 0, lines);
    }
    return lines;
  }

  private static void read(Path file, int depth, List<ConfigurationLine> lines) throws IOException {
    if (depth > MAX_DEPTH || !Files.isRegularFile(file) || !Files.isReadable(file)) {
      return;
    }
    int number = 0;
    for (String text : StateFiles.read(file).split("\n", -1)) {
      number++;
      Matcher line = LINE.matcher(text);
      if (!line.lookingAt()) {
        continue;
      }
      String name = line.group(1).toLowerCase(Locale.ROOT);
      String value =
          line.group(2) == null ? line.group(3) : line.group(2).replaceAll("['\\\\](.)", "$1");
      if (!name.matches("include(_if_exists|_dir)?")) {
        lines.add(new ConfigurationLine(file, number, name, value));
        continue;
      }
      Path target = file.resolveSibling(value).normalize();
      lines.add(new ConfigurationLine(file, number, name, target.toString()));
      if (!name.equals("include_dir")) {
        read(target, depth + 1, lines);
      } else if (Files.isReadable(target)) {
        for (String entry : StateFiles.list(target)) {
          if (entry.matches("[^.].*\\.conf")) {
            read(target.resolve(entry), depth + 1, lines);
          }
        }
      }
    }
  }

  /** Returns whether the server's error message, in English, is about this line. */
  public boolean isSubjectOf(String message) {
    return name.startsWith("include")
        ? message.contains(" \"" + value + "\": ")
        : message.toLowerCase(Locale.ROOT).contains("parameter \"" + name + "\"");
  }

  /** Omits the value, which can be a secret. */
  @Override
  public String toString() {
    return file + ":" + number + ": " + name;
  }
}
