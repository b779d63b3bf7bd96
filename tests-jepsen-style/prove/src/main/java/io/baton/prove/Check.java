package io.baton.prove;

import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The selected tests of one class and one area, which pass, fail and are repeated together.
 *
 * @param area the area, or {@link #MAVEN} for a class that Maven runs
 * @param isolated whether the class has JUnit's {@code @Isolated}, and must have the CPUs to itself
 */
record Check(Path module, String className, String area, Set<Need> needs, boolean isolated) {
  static final String MAVEN = "maven";

  /** The Maven command that compiles the tree. */
  static final Check BUILD_STEP = runByMaven(Checkout.root(), "build");

  /** The Maven command that runs tests. It has the failures that belong to no test class. */
  static final Check TEST_STEP = runByMaven(Checkout.root(), "test");

  static Check runByMaven(Path module, String className) {
    return new Check(module, className, MAVEN, Set.of(), false);
  }

  /** Returns the class with this {@link #id}, if Maven runs it and it still exists. */
  static Optional<Check> findRunByMaven(String id) {
    String[] fields = id.split(" ", -1);
    Check check = runByMaven(Checkout.root().resolve(fields[1]), fields[2]);
    return check.id().equals(id) && check.isCompiled() ? Optional.of(check) : Optional.empty();
  }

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

  /** Returns whether the tests compute all the time, instead of waiting for other processes. */
  boolean isCpuBound() {
    return area.equals(Area.SIMULATION) || area.equals(Area.FUZZING);
  }

  String toLine() {
    return String.join("\t", className, area, needNames(), Boolean.toString(isolated));
  }

  String needNames() {
    return needs.stream().sorted().map(Need::name).collect(Collectors.joining(","));
  }

  /** Identifies the check within its tier, in any clone. */
  String id() {
    return String.join(" ", area, Checkout.root().relativize(module).toString(), className);
  }

  boolean isMavenStep() {
    return module.equals(Checkout.root());
  }

  boolean isCompiled() {
    return Files.exists(module.resolve("target/test-classes").resolve(classFile()));
  }

  String classFile() {
    return className.replace('.', '/') + ".class";
  }

  /** Returns the module's directory and the class, because some modules share their tests. */
  String name() {
    return isMavenStep()
        ? className
        : module.getFileName() + "." + className.substring(className.lastIndexOf('.') + 1);
  }
}
