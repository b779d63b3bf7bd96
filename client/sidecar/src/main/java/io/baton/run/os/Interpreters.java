package io.baton.run.os;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** Checks the interpreter that a script names, which may be gone while the script is not. */
public final class Interpreters {

  /** Linux reads no more of a script's first line. */
  private static final int MAX_LINE_BYTES = 256;

  private Interpreters() {}

  /** Throws if the file is a script, and its interpreter cannot be executed. */
  public static void check(String file, InheritedEnvironment inheritance) throws IOException {
    List<String> words = firstLine(file);
    try {
      if (!words.isEmpty() && words.get(0).startsWith("/")) {
        String interpreter = Spawner.locate(words.get(0), inheritance);
        // With options or variables, only env itself can tell what it would run.
        if (interpreter.endsWith("/env")
            && words.size() == 2
            && words.get(1).matches("\\w[\\w.-]*")) {
          var _ = Spawner.locate(words.get(1), inheritance);
        }
      }
    } catch (IOException e) {
      throw new IOException("the interpreter of " + file + " is unusable: " + e.getMessage(), e);
    }
  }

  /** Returns the words after {@code #!}, or none if that line is missing or is not plain ASCII. */
  private static List<String> firstLine(String file) {
    try (InputStream in = new FileInputStream(file)) {
      String line = new String(in.readNBytes(MAX_LINE_BYTES), UTF_8).split("\n", 2)[0];
      return line.matches("#!\\p{ASCII}+")
          ? List.of(line.substring(2).strip().split("[ \t]+", -1))
          : List.of();
    } catch (IOException unreadable) {
      // A program can be executable without being readable.
      return List.of();
    }
  }
}
