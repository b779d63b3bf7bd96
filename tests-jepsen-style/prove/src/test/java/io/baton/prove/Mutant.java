package io.baton.prove;

import io.baton.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A known bug, read from a file in the {@code mutants} directory. The file has a four-line header,
 * followed by the source edits that introduce the bug.
 *
 * @param description a description of the bug
 * @param rule the protocol rule or guarantee that the bug violates
 * @param catcher what detects the bug: "simulation" or "torture" with the options of that script,
 *     "script" with the simulation's options for the faults in {@code schedules}, or "test" with a
 *     tier and CLASS#METHOD
 * @param caughtBy the invariants or checkers that may detect the bug, or words of the test's
 *     failure
 */
public record Mutant(
    String description, String rule, String catcher, List<String> caughtBy, List<Edit> changes) {
  private static final String FILE = "in ";

  /** An edit of one source file: the lines to find, and the lines that replace them. */
  public record Edit(String file, List<String> before, List<String> after) {}

  /** Returns whether the simulation catches the mutant. */
  boolean isSimulated() {
    return catcher.matches("(simulation|script) .*");
  }

  /** Returns all mutants by name. */
  static Map<String, Mutant> all() throws IOException {
    Map<String, Mutant> mutants = new TreeMap<>();
    try (Stream<Path> files = Files.list(Checkout.root().resolve("tests-jepsen-style/mutants"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        mutants.put(file.getFileName().toString().replace(".mutant", ""), read(file));
      }
    }
    return mutants;
  }

  /**
   * Parses a mutant file.
   *
   * @throws IllegalArgumentException if the file is malformed
   */
  public static Mutant read(Path file) throws IOException {
    List<String> lines = Files.readAllLines(file);
    if (lines.size() < 4) {
      throw new IllegalArgumentException(file + " must start with a four-line header");
    }
    return new Mutant(
        after("# ", lines.get(0)),
        after("# rule: ", lines.get(1)),
        after("# catcher: ", lines.get(2)),
        List.of(after("# caught by: ", lines.get(3)).split(", ", -1)),
        changes(lines.subList(4, lines.size())));
  }

  private static String after(String start, String line) {
    if (!line.startsWith(start)) {
      throw new IllegalArgumentException("\"" + line + "\" does not begin with \"" + start + "\"");
    }
    return line.substring(start.length());
  }

  private static List<Edit> changes(List<String> lines) {
    List<Edit> changes = new ArrayList<>();
    String file = "";
    String last = "";
    for (String line : lines) {
      if (line.startsWith(FILE)) {
        file = line.substring(FILE.length());
      } else if (line.startsWith("-")) {
        if (!last.startsWith("-")) {
          changes.add(new Edit(file, new ArrayList<>(), new ArrayList<>()));
        }
        changes.get(changes.size() - 1).before().add(line.substring(1));
      } else if (line.startsWith("+") && !changes.isEmpty()) {
        changes.get(changes.size() - 1).after().add(line.substring(1));
      } else if (!line.isBlank()) {
        throw new IllegalArgumentException(
            "expected a line that starts with \"in \", \"-\" or \"+\", but found \"" + line + "\"");
      }
      last = line;
    }
    return changes;
  }

  /**
   * Returns the contents of the edited files with the bug applied, keyed by path.
   *
   * @param root the root directory of the repository
   * @throws IllegalArgumentException if the text that an edit replaces does not occur exactly once
   */
  public Map<String, String> sources(Path root) throws IOException {
    Map<String, String> sources = new LinkedHashMap<>();
    for (Edit change : changes) {
      String source = sources.get(change.file());
      sources.put(
          change.file(),
          LooseText.replaceOnce(
              source != null ? source : Files.readString(root.resolve(change.file())),
              String.join("\n", change.before()),
              String.join("\n", change.after())));
    }
    return sources;
  }
}
