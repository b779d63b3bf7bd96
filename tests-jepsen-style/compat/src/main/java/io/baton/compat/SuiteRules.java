package io.baton.compat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The options and exclusions for one module of a release. The module's README describes the format.
 *
 * @param options system properties for the tests, as {@code -DNAME=VALUE}
 * @param additions further sources of the suite, relative to the root of the release
 */
record SuiteRules(List<String> options, List<String> additions, List<Exclusion> exclusions) {
  static final SuiteRules NONE = new SuiteRules(List.of(), List.of(), List.of());

  private static final Pattern EXCLUSION = Pattern.compile("(\\S+) +(internals|wrong): \\S.*");

  /**
   * Excludes {@code PACKAGE.*}, {@code CLASS} or {@code CLASS#METHOD}. A class has its simple name.
   */
  record Exclusion(String pattern) {
    boolean isPackage() {
      return pattern.endsWith(".*");
    }

    boolean matches(String test) {
      int start = test.lastIndexOf('.') + 1;
      return isPackage()
          ? pattern.equals(test.substring(0, start) + "*")
          : (test.substring(start) + "#").startsWith(pattern + "#");
    }
  }

  /** Parses a release's file, and returns the rules by module. */
  static Map<String, SuiteRules> parse(List<String> lines) {
    Map<String, SuiteRules> byModule = new TreeMap<>();
    List<SuiteRules> section = new ArrayList<>();
    for (String line : lines) {
      Matcher exclusion = EXCLUSION.matcher(line);
      if (line.startsWith("[") && line.endsWith("]")) {
        section.clear();
        for (String module : line.substring(1, line.length() - 1).split(" ", -1)) {
          section.add(
              byModule.computeIfAbsent(
                  module,
                  any -> new SuiteRules(new ArrayList<>(), new ArrayList<>(), new ArrayList<>())));
        }
      } else if (line.startsWith("-D") && !section.isEmpty()) {
        section.forEach(rules -> rules.options.add(line));
      } else if (line.startsWith("+") && !section.isEmpty()) {
        section.forEach(rules -> rules.additions.add(line.substring(1)));
      } else if (exclusion.matches() && !section.isEmpty()) {
        section.forEach(rules -> rules.exclusions.add(new Exclusion(exclusion.group(1))));
      } else if (!line.isBlank() && !line.startsWith("#")) {
        throw new IllegalArgumentException(
            "expected [MODULE], and below it -DNAME=VALUE, +PATH, \"TEST internals: REASON\" or"
                + " \"TEST wrong: REASON\", but found: "
                + line);
      }
    }
    return byModule;
  }

  /**
   * Returns whether to run a class. Excluded classes and methods run, to show that they still fail.
   */
  boolean runs(String testClass) {
    return exclusions.stream().noneMatch(each -> each.isPackage() && each.matches(testClass));
  }

  boolean excludes(String test) {
    return exclusions.stream().anyMatch(each -> each.matches(test));
  }

  /** Returns the failures that are not excluded, and the exclusions that are stale. */
  List<String> problems(List<String> testClasses, List<TestResult> results) {
    List<String> problems = new ArrayList<>();
    // A parameterized test has several results, and passes only if none of them is a failure.
    Set<String> passed = new TreeSet<>();
    results.stream()
        .filter(each -> each.status() == TestResult.Status.PASSED)
        .forEach(each -> passed.add(each.name()));
    for (TestResult result : results) {
      if (result.status() == TestResult.Status.FAILED) {
        passed.remove(result.name());
        if (!excludes(result.name())) {
          problems.add(result.name() + " failed: " + result.detail());
        }
      }
    }
    for (Exclusion exclusion : exclusions) {
      String stale = "the exclusion " + exclusion.pattern() + " is stale: ";
      Stream<String> known =
          exclusion.isPackage() ? testClasses.stream() : results.stream().map(TestResult::name);
      if (known.noneMatch(exclusion::matches)) {
        problems.add(stale + "it matches no test");
      }
      passed.stream()
          .filter(exclusion::matches)
          .forEach(test -> problems.add(stale + test + " passes"));
    }
    return problems;
  }
}
