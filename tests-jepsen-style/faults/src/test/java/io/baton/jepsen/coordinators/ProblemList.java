package io.baton.jepsen.coordinators;

import static io.baton.jepsen.coordinators.Coordinators.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemFacts;
import io.baton.health.problem.Problems;
import io.baton.jepsen.testbed.Testbed;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;

/** The cluster's problems, as every display derives them from the leader's status. */
record ProblemList(Testbed testbed) {

  List<Problem> now() {
    return Problems.of(ProblemFacts.of(testbed.admin().status(), List.of())).all();
  }

  /** Returns the problems as "CODE GROUP SUBJECT", without the parts that are empty. */
  List<String> labels() {
    return now().stream().map(ProblemList::label).toList();
  }

  private static String label(Problem problem) {
    return String.join(
        " ",
        Stream.of(problem.code().id(), problem.group(), problem.subject())
            .filter(part -> !part.isEmpty())
            .toList());
  }

  /** Waits for the problem with that label, and returns it. */
  Problem awaitProblem(String label) {
    return await()
        .alias(label)
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(500))
        .until(this::now, all -> all.stream().map(ProblemList::label).anyMatch(label::equals))
        .stream()
        .filter(problem -> label(problem).equals(label))
        .findFirst()
        .orElseThrow();
  }

  /** Waits until no label starts with the prefix. */
  void awaitNone(String prefix) {
    awaitEnd(() -> assertThat(labels()).noneMatch(label -> label.startsWith(prefix)));
  }

  /** Waits until all problems but the one with that label have ended. */
  void awaitOnly(String label) {
    awaitEnd(() -> assertThat(labels()).containsExactly(label));
  }

  /** A problem must end sooner than a refusal ages out. */
  private static void awaitEnd(ThrowingRunnable assertion) {
    await()
        .atMost(Duration.ofSeconds(90))
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(assertion);
  }
}
