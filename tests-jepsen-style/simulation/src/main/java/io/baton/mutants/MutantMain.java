package io.baton.mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Applies a mutant and writes the modified source files, which {@code scripts/mutants} then
 * compiles.
 */
public final class MutantMain {
  private MutantMain() {}

  /**
   * Writes the modified files and prints their paths. The arguments are the mutant file, the
   * repository root and the output directory. Exits with code 1 if the mutant does not apply to the
   * sources.
   */
  public static void main(String[] args) throws IOException {
    try {
      for (Map.Entry<String, String> source :
          Mutant.read(Path.of(args[0])).sources(Path.of(args[1])).entrySet()) {
        Path file = Path.of(args[2]).resolve(source.getKey());
        Files.createDirectories(file.getParent());
        Files.writeString(file, source.getValue());
        System.out.println(file);
      }
    } catch (IllegalArgumentException e) {
      System.err.println(args[0] + ": " + e.getMessage());
      System.exit(1);
    }
  }
}
