package io.baton.jepsen.operations.conditions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.machine.CommandResult;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.core.ThrowingRunnable;

/**
 * Checks the four displays: the status page, the metrics, {@code baton status} and {@code baton
 * doctor}. It waits for the first two, which are cheap to read, before it starts the CLI.
 */
record Displays(SecuredCluster cluster, OpenPage page) {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final List<String> COMMANDS =
      List.of("baton status --check --timeout 20s", "baton doctor --timeout 20s");
  private static final Pattern SERIES =
      Pattern.compile(
          "(?m)^baton_problems\\{.*code=\"(.+?)\".*severity=\"(.+?)\".*} (?!0(\\.0)?$)");

  /** Waits until the page and the metrics show no problem. */
  void awaitQuiet() {
    eventually(() -> {
      OpenPage.View view = page.look();
      assertThat(view.problems()).as("the page's problems").isEmpty();
      assertThat(view.headline()).isEqualTo("All groups are healthy");
      assertThat(view.rows()).isNotEmpty().allMatch(row -> row.level().equals("OK"));
      assertThat(problemsInMetrics()).as("baton_problems").isEmpty();
    });
  }

  /** Waits until all four displays show no problem. */
  void expectHealthy() {
    awaitQuiet();
    checkCli((command, result) -> {
      assertThat(result.exitCode()).as(command + ":\n" + result.output()).isZero();
      assertThat(result.output()).as(command).doesNotContain("Try:");
    });
  }

  /** Waits until all four displays name the condition, and returns it as they print it. */
  OpenPage.Problem expect(Condition condition) throws IOException {
    eventually(() -> {
      OpenPage.View view = page.look();
      OpenPage.Problem problem = find(condition, view);
      assertThat(view.level()).as("the headline of " + view).isEqualTo(condition.overall.onPage);
      assertThat(view.rows()).anyMatch(row -> row.level().equals(condition.overall.onPage));
      assertThat(problemsInMetrics())
          .as("baton_problems")
          .contains(condition.code + " " + condition.severity.inMetrics());
      assertThat(problem.footer()).contains("since");
    });
    OpenPage.Problem shown = find(condition, page.look());
    checkCli((command, result) -> {
      List<String> words = new ArrayList<>(condition.words);
      words.addAll(condition.remedyWords);
      words.add(shown.command());
      boolean ownWords = command.contains("doctor") && !condition.doctorWords.isEmpty();
      assertThat(result.output()).as(command).contains(ownWords ? condition.doctorWords : words);
      assertThat(result.exitCode())
          .as(command + ":\n" + result.output())
          .isEqualTo(condition.exitCode);
    });
    return shown;
  }

  private static OpenPage.Problem find(Condition condition, OpenPage.View view) {
    List<OpenPage.Problem> found =
        view.problems().stream()
            .filter(problem -> problem.code().equals(condition.code))
            .filter(problem -> condition.words.stream().allMatch(problem.text()::contains))
            .toList();
    assertThat(found).as(condition.code + " " + condition.words + " in " + view).isNotEmpty();
    OpenPage.Problem problem = found.get(0);
    assertThat(problem.level()).isEqualTo(condition.severity.onPage);
    assertThat(problem.advice() + " " + problem.command()).contains(condition.remedyWords);
    return problem;
  }

  /** Returns the code and the severity of each problem that a running coordinator exports. */
  private Set<String> problemsInMetrics() {
    var coordinators = cluster.testbed().cluster();
    StringBuilder line =
        new StringBuilder("curl -fsS --noproxy '*' -m 20 --cacert baton-ca/ca.crt")
            .append(" --cert viewer/tls.crt --key viewer/tls.key");
    for (int i = 0; i < coordinators.size(); i++) {
      if (coordinators.isRunning(i)) {
        line.append(" https://").append(coordinators.httpAddress(i)).append("/metrics");
      }
    }
    CommandResult result = cluster.tryRun(line + " --fail-early");
    assertThat(result.exitCode())
        .as(() ->
            result.output().lines().filter(each -> each.contains("curl:")).toList().toString())
        .isZero();
    assertThat(result.output().contains("baton_problems")).as("the metric exists").isTrue();
    return SERIES
        .matcher(result.output())
        .results()
        .map(series -> series.group(1) + " " + series.group(2))
        .collect(Collectors.toSet());
  }

  /** Runs both commands at once, and repeats each until its result passes the check. */
  private void checkCli(BiConsumer<String, CommandResult> check) {
    CompletableFuture.allOf(
            COMMANDS.stream()
                .map(command ->
                    CompletableFuture.runAsync(
                        () -> eventually(() -> check.accept(command, run(command))),
                        task -> new Thread(task).start()))
                .toArray(CompletableFuture<?>[]::new))
        .join();
  }

  private CommandResult run(String command) {
    CommandResult result = cluster.tryRun(command);
    System.out.printf("$ %s%n%s%nexit code %d%n", command, result.output(), result.exitCode());
    return result;
  }

  private static void eventually(ThrowingRunnable assertion) {
    await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(1))
        .atMost(TIMEOUT)
        .untilAsserted(assertion);
  }
}
