package io.baton.prove;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs in a JVM with one module's class path, where it lists the selected checks or executes one.
 * The arguments are the output file, the {@link Selection}'s three fields, and the class to execute
 * or an empty string.
 */
public final class ForkMain implements TestExecutionListener {
  private final Path output;
  private final Selection selection;

  private ForkMain(Path output, Selection selection) {
    this.output = output;
    this.selection = selection;
  }

  public static void main(String[] args) {
    ForkMain fork = new ForkMain(Path.of(args[0]), new Selection(args[1], args[2], args[3]));
    if (args[4].isEmpty()) {
      fork.list();
    } else {
      LauncherFactory.create()
          .execute(fork.request(List.of(DiscoverySelectors.selectClass(args[4]))), fork);
    }
    // Threads that a test has left behind must not keep the JVM alive.
    System.exit(0);
  }

  private LauncherDiscoveryRequest request(List<? extends DiscoverySelector> selectors) {
    PostDiscoveryFilter byName =
        test -> FilterResult.includedIf(test.getSource().map(this::isSelected).orElse(true));
    String tags =
        selection.isTagged()
            ? selection.tier()
            : "!(" + String.join("|", Selection.TAGGED_TIERS) + ")";
    tags += selection.area().isEmpty() ? "" : " & " + selection.area();
    return LauncherDiscoveryRequestBuilder.request()
        .selectors(selectors)
        .filters(TagFilter.includeTags(tags), byName)
        .build();
  }

  private boolean isSelected(TestSource source) {
    return !(source instanceof MethodSource method)
        || (selection.matchesMethod(method.getMethodName())
            && selection.matchesClass(method.getClassName().replaceAll(".*\\.", "")));
  }

  private void list() {
    Set<Path> classes = Set.of(Path.of("target/test-classes").toAbsolutePath());
    TestPlan plan =
        LauncherFactory.create()
            .discover(request(DiscoverySelectors.selectClasspathRoots(classes)));
    Map<String, Check> checks = new TreeMap<>();
    for (TestIdentifier engine : plan.getRoots()) {
      for (TestIdentifier test : plan.getDescendants(engine)) {
        TestSource source = test.getSource().orElse(null);
        if (source instanceof MethodSource method) {
          Check check = add(checks, test, method.getJavaClass());
          check.needs().addAll(Requires.Condition.needsOf(method.getJavaMethod()));
        } else if (source instanceof ClassSource type && plan.getChildren(test).isEmpty()) {
          // JUnit lists the methods of a parameterized class only when it runs them.
          add(checks, test, type.getJavaClass());
        }
      }
    }
    checks.values().forEach(check -> write(check.toLine()));
  }

  /** Adds the class's needs to the check that the test belongs to, and returns that check. */
  private static Check add(Map<String, Check> checks, TestIdentifier test, Class<?> type) {
    String className = type.getName().split("\\$", -1)[0];
    String area = areaOf(test, type);
    Check check =
        checks.computeIfAbsent(
            className + " " + area,
            key ->
                new Check(
                    Path.of(""),
                    className,
                    area,
                    EnumSet.noneOf(Need.class),
                    type.isAnnotationPresent(Isolated.class)));
    check.needs().addAll(Requires.Condition.needsOf(type));
    return check;
  }

  private static String areaOf(TestIdentifier test, Class<?> type) {
    // A method of a slow class may belong to a later tier.
    List<String> tags =
        test.getTags().stream()
            .map(TestTag::getName)
            .filter(tag -> !tag.equals(Tier.SLOW))
            .toList();
    List<String> areas = tags.stream().filter(Area.ALL::contains).toList();
    if (areas.size() != 1 || tags.size() != 2) {
      throw new IllegalStateException(
          "%s#%s must have one tier and one area, but has the tags %s"
              .formatted(type.getName(), test.getDisplayName(), tags));
    }
    return areas.get(0);
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    if (test.isTest()) {
      log("started", test);
    }
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    record(Outcome.SKIPPED, test, ": " + reason);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    result.getThrowable().ifPresent(error -> error.printStackTrace(System.out));
    String reason = result.getThrowable().map(error -> ": " + error).orElse("");
    switch (result.getStatus()) {
      case FAILED -> record(Outcome.FAILED, test, reason);
      case ABORTED -> record(Outcome.SKIPPED, test, reason);
      case SUCCESSFUL -> {
        if (test.isTest()) {
          record(Outcome.PASSED, test, reason);
        }
      }
    }
  }

  private void record(String status, TestIdentifier test, String reason) {
    log(status, test);
    write(Outcome.line(status, test.getDisplayName() + reason));
  }

  private static void log(String status, TestIdentifier test) {
    System.out.printf(
        "== %tT %s %s%n", LocalTime.now(ZoneOffset.UTC), status, test.getDisplayName());
  }

  private synchronized void write(String line) {
    try {
      Files.writeString(output, line + "\n", CREATE, APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
