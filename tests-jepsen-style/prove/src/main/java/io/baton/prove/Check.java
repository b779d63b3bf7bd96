package io.baton.prove;

import io.baton.testing.Need;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The selected tests of one class and one area, which run together in one JVM.
 *
 * @param isolated whether the class has JUnit's {@code @Isolated}, and must have the CPUs to itself
 */
record Check(Path module, String className, String area, Set<Need> needs, boolean isolated) {
  /** Returns the check that {@link #toLine} described. */
  static Check parse(Path module, String line) {
    String[] fields = line.split("\t", -1);
    Set<Need> needs =
        Arrays.stream(fields[2].split(",", -1))
            .filter(need -> !need.isEmpty())
            .map(Need::valueOf)
            .collect(Collectors.toSet());
    return new Check(module, fields[0], fields[1], needs, Boolean.parseBoolean(fields[3]));
  }

  String toLine() {
    return String.join("\t", className, area, needNames(), Boolean.toString(isolated));
  }

  String needNames() {
    return needs.stream().sorted().map(Need::name).collect(Collectors.joining(","));
  }

  /** Returns the module's directory and the class, because some modules share their tests. */
  String name() {
    return module.getFileName() + "." + className.substring(className.lastIndexOf('.') + 1);
  }
}
