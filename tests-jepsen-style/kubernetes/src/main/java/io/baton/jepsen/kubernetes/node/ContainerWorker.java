package io.baton.jepsen.kubernetes.node;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Lifecycle;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Starts, restarts and stops one container, and reports its status. Thread-safe. */
final class ContainerWorker {
  private record Run(ContainerProcess process, ContainerActions actions, ContainerHealth health) {}

  private static final long FIRST_BACKOFF_SECONDS = 10;
  private static final long MAX_BACKOFF_SECONDS = 300;

  private final PodSandbox sandbox;
  private final Container container;
  private final String restartPolicy;
  private ContainerState state = waiting("PodInitializing", null);
  private ContainerState lastState = new ContainerState();
  private @Nullable Run run;
  private int starts;
  private long backoffSeconds;
  private Instant nextStart = Instant.MIN;
  private @Nullable Instant killTime;

  ContainerWorker(PodSandbox sandbox, Container container, String restartPolicy) {
    this.sandbox = sandbox;
    this.container = container;
    this.restartPolicy = restartPolicy;
  }

  /** Takes the next step to keep the container running, as far as its restart policy says. */
  synchronized void keepRunning() {
    if (run != null && run.health().hasFailed()) {
      signal(
          run,
          Instant.now().plusSeconds(sandbox.pod().getSpec().getTerminationGracePeriodSeconds()));
    }
    if (collectExit()
        && (restartPolicy.equals("Always")
            || (restartPolicy.equals("OnFailure") && !hasSucceeded()))) {
      lastState = state;
      state = waiting("CrashLoopBackOff", "back-off " + backoffSeconds + "s");
      nextStart = Instant.now().plusSeconds(backoffSeconds);
      backoffSeconds =
          Math.min(MAX_BACKOFF_SECONDS, Math.max(FIRST_BACKOFF_SECONDS, 2 * backoffSeconds));
    }
    if (state.getWaiting() != null && !Instant.now().isBefore(nextStart)) {
      start();
    }
  }

  /** Takes the next step to stop the container for good, and returns whether it has stopped. */
  synchronized boolean stop(Instant deadline) {
    collectExit();
    if (run != null) {
      signal(run, deadline);
    }
    return run == null;
  }

  private void start() {
    try {
      sandbox.volumes().refresh();
      ContainerProcess process = new ContainerLauncher(sandbox, container).start(logOfRun(starts));
      var actions = new ContainerActions(container, process, sandbox.environment().podIp());
      run = new Run(process, actions, new ContainerHealth(sandbox, actions));
      starts++;
      state = new ContainerStateBuilder().withNewRunning(process.startedAt()).build();
      Background.start("probes", run.health()::watch);
    } catch (StartException | IOException | KubernetesClientException e) {
      ContainerState next =
          waiting(
              e instanceof StartException known ? known.reason() : "CreateContainerError",
              e.getMessage());
      if (!next.equals(state)) {
        sandbox.warn("Failed", String.valueOf(e.getMessage()));
      }
      state = next;
      nextStart = Instant.now().plusSeconds(1);
    }
  }

  /** Runs the preStop hook and sends SIGTERM once. Sends SIGKILL after the earliest deadline. */
  private void signal(Run current, Instant deadline) {
    if (killTime == null) {
      Lifecycle lifecycle = container.getLifecycle();
      Background.start(
          "preStop",
          () -> {
            try {
              if (lifecycle != null
                  && lifecycle.getPreStop() != null
                  && current.process().parent().isAlive()) {
                current.actions().hook(lifecycle.getPreStop());
              }
            } catch (IOException e) {
              sandbox.warn("FailedPreStopHook", e.toString());
            }
            current.process().terminate();
          });
    }
    killTime = killTime == null || deadline.isBefore(killTime) ? deadline : killTime;
    if (Instant.now().isAfter(killTime)) {
      current.process().kill();
    }
  }

  private boolean collectExit() {
    if (run == null || run.process().parent().isAlive()) {
      return false;
    }
    int exitCode = run.process().parent().exitValue();
    state =
        new ContainerStateBuilder()
            .withNewTerminated()
            .withExitCode(exitCode)
            .withReason(exitCode == 0 ? "Completed" : "Error")
            .withStartedAt(run.process().startedAt())
            .withFinishedAt(PodSandbox.now())
            .endTerminated()
            .build();
    run = null;
    killTime = null;
    return true;
  }

  String name() {
    return container.getName();
  }

  /** Returns whether this init container runs beside the pod's main containers. */
  boolean isSidecar() {
    return "Always".equals(container.getRestartPolicy());
  }

  synchronized boolean hasEverRun() {
    return starts > 0;
  }

  synchronized boolean hasEnded() {
    return state.getTerminated() != null;
  }

  synchronized boolean hasSucceeded() {
    return hasEnded() && state.getTerminated().getExitCode() == 0;
  }

  synchronized Optional<ContainerProcess> process() {
    return Optional.ofNullable(run).map(Run::process);
  }

  /** Returns the log of the latest run, or of the latest run that has exited. */
  synchronized Path log(boolean previous) {
    return logOfRun(starts - (previous && run != null ? 2 : 1));
  }

  private Path logOfRun(int number) {
    return sandbox.logs().resolve(name() + "." + number + ".log");
  }

  synchronized ContainerStatus status() {
    return new ContainerStatusBuilder()
        .withName(name())
        .withImage(container.getImage())
        .withState(state)
        .withLastState(lastState)
        .withRestartCount(Math.max(0, starts - 1))
        .withStarted(run != null && run.health().hasStarted())
        .withReady(run != null && run.health().isReady())
        .build();
  }

  private static ContainerState waiting(String reason, @Nullable String message) {
    return new ContainerStateBuilder().withNewWaiting(message, reason).build();
  }
}
