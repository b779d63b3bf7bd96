package io.baton.jepsen.kubernetes;

import static io.baton.jepsen.kubernetes.ChartFixture.pods;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;

/** Rolls out releases of a deployed application, and judges them by its work log. */
final class Releases {
  /** A crashed member's lease must expire first. The rest allows for a busy machine. */
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  private static final Duration MOMENT = Duration.ofSeconds(1);

  private final Application application;
  private String working = "first";

  Releases(Application application) throws InterruptedException {
    this.application = application;
    awaitCompletion();
  }

  /** Asserts that a good release replaces all pods, with at most two handovers. */
  void assertCompletes(String release) throws InterruptedException {
    int before = application.work().size();
    List<String> oldPods = podNames();
    application.kubectl("set env deployment/jobs RELEASE=" + release);
    working = release;
    awaitCompletion();

    assertThat(podNames()).doesNotContainAnyElementsOf(oldPods);
    assertAtMostTwoHandovers(release, before);
  }

  /** Asserts that a broken release is tried once, removes no old pod, and can be undone. */
  void assertStallsAndIsUndone(String release) throws InterruptedException {
    int before = application.work().size();
    List<String> oldPods = podNames();
    application.kubectl("set env deployment/jobs RELEASE=" + release);
    ChartFixture.await(
        "the activation of the broken release of " + application.name(),
        () -> application.work().stream().anyMatch(each -> each.release().equals(release)));
    assertThat(podNames()).as("the pods during the trial").containsAll(oldPods);

    // Kubernetes removes an old pod once a new one has been ready for minReadySeconds.
    int stallSeconds = setting("minReadySeconds") + 10;
    int deadlineSeconds = setting("progressDeadlineSeconds");
    setProgressDeadline(stallSeconds);
    application.awaitWork(working, Duration.ofSeconds(stallSeconds));
    assertThatThrownBy(this::awaitCompletion)
        .hasMessageContaining("exceeded its progress deadline");
    assertThat(podNames()).as("the pods of the stalled rollout").containsAll(oldPods);

    setProgressDeadline(deadlineSeconds);
    application.kubectl("rollout undo deployment/jobs");
    // "rollout status" would still report the exceeded deadline until the controller has acted.
    application.kubectl("wait deployment/jobs --for=condition=Progressing --timeout=5m");
    awaitCompletion();
    assertThat(podNames()).containsExactlyInAnyOrderElementsOf(oldPods);
    assertAtMostTwoHandovers(release, before);
  }

  private void awaitCompletion() throws InterruptedException {
    application.kubectl("rollout status deployment/jobs --timeout=10m >/dev/null");
    application.awaitPods();
    application.awaitWork(working, MOMENT);
  }

  private void assertAtMostTwoHandovers(String release, int activationsBefore) {
    List<WorkLog.Activation> work =
        application.work().stream().skip(activationsBefore - 1).toList();
    List<Duration> pauses = WorkLog.pauses(work);
    System.out.printf(
        "Result: %s, %d replicas, release \"%s\": %d handovers, with pauses of %s ms%n",
        application.example(),
        application.replicas(),
        release,
        pauses.size(),
        pauses.stream().map(Duration::toMillis).toList());
    assertThat(pauses)
        .as("the pauses between %s", work)
        .hasSizeBetween(1, 2)
        .allSatisfy(pause -> assertThat(pause).isLessThan(LONGEST_PAUSE));
  }

  private List<String> podNames() {
    return pods(application.name(), application.name()).stream()
        .filter(pod -> !pod.isMarkedForDeletion())
        .map(ChartFixture::name)
        .toList();
  }

  private int setting(String name) {
    return Integer.parseInt(application.kubectl("get deployment/jobs -o json | jq .spec." + name));
  }

  private void setProgressDeadline(int seconds) {
    application.kubectl(
        "patch deployment/jobs -p 'spec: {progressDeadlineSeconds: " + seconds + "}'");
  }
}
