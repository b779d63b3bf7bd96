package io.baton.jepsen.operations.conditions;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.testbed.Testbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Injects one real condition after another into a secured cluster. Before each, {@code baton
 * status}, {@code baton doctor}, the status page and the metrics show no problem. Then all four
 * name the cause, and following the printed remedy clears it.
 *
 * <p>{@code -Dcondition=REGEX} selects conditions by name. They share one cluster and one browser,
 * which are replaced if a failed condition leaves a problem behind. The test runs alone, because
 * {@code baton doctor} reports a slow machine too.
 */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@Requires({Need.CHROMIUM, Need.CURL, Need.C_COMPILER, Need.ROOT})
@Isolated
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ConditionsIT {
  private @Nullable Displays shared;

  static Stream<Condition> conditions() {
    Pattern selection = Pattern.compile(System.getProperty("condition", ""));
    return Stream.of(
            MemberConditions.all(),
            OperatorConditions.all(),
            WorkConditions.all(),
            CoordinatorConditions.all(),
            CredentialConditions.all())
        .flatMap(List::stream)
        .filter(condition -> selection.matcher(condition.name).find());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("conditions")
  void everyDisplayNamesTheCauseAndTheRemedyClearsIt(Condition condition) throws Exception {
    Displays displays = healthyCluster();
    log("begins", condition);
    try (Scene scene = new Scene(displays.cluster(), displays.page())) {
      try {
        check(condition, scene, displays);
      } catch (Exception | AssertionError e) {
        log("has FAILED (" + e + ")", condition);
        displays.cluster().testbed().keepFiles();
        displays.page().saveScreenshot(displays.cluster().path(condition.code + ".png"));
        displays.cluster().restore();
        throw e;
      }
    }
    log("has passed", condition);
  }

  private static void check(Condition condition, Scene scene, Displays displays) throws Exception {
    condition.setup.on(scene);
    displays.expectHealthy();

    condition.injection.on(scene);
    OpenPage.Problem printed = displays.expect(condition);
    condition.furtherCheck.on(scene);

    assertThat(condition.remedy).isNotEmpty();
    for (Condition.Step step : condition.remedy) {
      step.follow(scene, printed);
    }
    displays.expectHealthy();
    assertThat(displays.page().takeFaults()).as("the page's faults").isEmpty();
  }

  private Displays healthyCluster() throws Exception {
    if (shared != null) {
      try {
        shared.cluster().restore();
        shared.awaitQuiet();
        var _ = shared.page().takeFaults();
        return shared;
      } catch (Exception | AssertionError leftOver) {
        System.out.println("Replacing the cluster: " + leftOver);
        stop();
      }
    }
    SecuredCluster cluster = new SecuredCluster(new Testbed());
    try {
      shared = start(cluster);
      return shared;
    } catch (Exception | AssertionError e) {
      cluster.testbed().keepFiles();
      cluster.testbed().close();
      throw e;
    }
  }

  private static Displays start(SecuredCluster cluster) throws Exception {
    Testbed testbed = cluster.testbed();
    cluster.start();
    OpenPage page =
        new OpenPage(
            testbed.machine("browser"),
            "https://" + testbed.cluster().httpAddress(0),
            cluster.path(SecuredCluster.VIEWER_TOKEN));
    // This service runs through all conditions.
    testbed.closeAfterwards(new Scene(cluster, page)).service("web", 2, "ttl: 60s");
    return new Displays(cluster, page);
  }

  @AfterAll
  void stop() {
    Displays last = shared;
    shared = null;
    try {
      if (last != null) {
        last.cluster().testbed().close();
      }
    } finally {
      System.clearProperty(Credentials.PROPERTY);
    }
  }

  private static void log(String event, Condition condition) {
    System.out.printf("%s the condition \"%s\" %s%n", Instant.now(), condition, event);
  }
}
