package io.baton.compat;

import io.baton.compat.TestResult.Status;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * The process that runs one suite. It launches each class separately, because JUnit runs nothing if
 * one of the selected classes cannot be linked.
 */
public final class SuiteMain implements TestExecutionListener, PostDiscoveryFilter {
  private final String testClass;
  private final boolean withServers;
  private final PrintWriter results;

  private SuiteMain(String testClass, boolean withServers, PrintWriter results) {
    this.testClass = testClass;
    this.withServers = withServers;
    this.results = results;
  }

  /**
   * Takes the file for the results, whether to run the tests that need servers, and the classes.
   */
  public static void main(String[] arguments) throws IOException {
    Launcher launcher = LauncherFactory.create();
    try (PrintWriter results =
        new PrintWriter(Files.newBufferedWriter(Path.of(arguments[0])), true)) {
      for (String testClass : List.of(arguments).subList(2, arguments.length)) {
        new SuiteMain(testClass, Boolean.parseBoolean(arguments[1]), results).run(launcher);
      }
    }
    System.exit(0); // a failed test may have left threads behind
  }

  private void run(Launcher launcher) {
    long start = System.nanoTime();
    try {
      // JUnit would report a missing class only within a long text.
      var unused =
          Class.forName(testClass, false, getClass().getClassLoader()).getDeclaredMethods();
      launcher.execute(
          LauncherDiscoveryRequestBuilder.request()
              .selectors(DiscoverySelectors.selectClass(testClass))
              .configurationParameter("junit.jupiter.execution.timeout.default", "5m")
              .filters(this)
              .build(),
          this);
    } catch (ClassNotFoundException | RuntimeException | LinkageError e) {
      recordFailure(testClass, e);
    }
    System.out.println(
        "Ran "
            + testClass
            + " in "
            + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start)
            + " ms");
  }

  @Override
  public FilterResult apply(TestDescriptor test) {
    boolean needsServers =
        declaresNeeds(test)
            || test.getTags().contains(TestTag.create("brokers"))
            || testClass.matches("io\\.baton\\.fence\\..*IT");
    if (needsServers != withServers && test.getSource().orElse(null) instanceof MethodSource) {
      record(nameOf(test.getSource()), Status.NOT_SELECTED, "");
      return FilterResult.includedIf(false);
    }
    return FilterResult.includedIf(true);
  }

  /** Since 0.4.0, a test that starts a server is annotated with {@code Requires}. */
  private static boolean declaresNeeds(TestDescriptor test) {
    return test.getSource().orElse(null) instanceof MethodSource method
        && Stream.concat(
                Stream.of(method.getJavaClass().getAnnotations()),
                Stream.of(method.getJavaMethod().getAnnotations()))
            .anyMatch(each -> each.annotationType().getName().equals("io.baton.testing.Requires"));
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    record(nameOf(test.getSource()), Status.SKIPPED, "");
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    String name = nameOf(test.getSource());
    switch (result.getStatus()) {
      case FAILED -> recordFailure(name, result.getThrowable().orElseGet(AssertionError::new));
      case ABORTED -> record(name, Status.SKIPPED, "");
      case SUCCESSFUL -> {
        if (test.isTest()) {
          record(name, Status.PASSED, "");
        }
      }
    }
  }

  private String nameOf(Optional<TestSource> source) {
    return source.orElse(null) instanceof MethodSource method
        ? testClass + "#" + method.getMethodName()
        : testClass;
  }

  private void recordFailure(String name, Throwable failure) {
    System.out.println("Failed: " + name);
    failure.printStackTrace(System.out);
    Throwable telling =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
            .limit(20)
            .filter(LinkageError.class::isInstance)
            .findFirst()
            .orElse(failure);
    record(name, Status.FAILED, "%.500s".formatted(telling));
  }

  private void record(String name, Status status, String detail) {
    results.println(new TestResult(name, status, detail).toLine());
  }
}
