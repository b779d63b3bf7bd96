package io.baton.jepsen.kubernetes.node;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Probe;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Runs the probes for one run of a container, in background threads. */
final class ContainerHealth {
  private final PodSandbox sandbox;
  private final ContainerActions actions;
  private final long startNanos = System.nanoTime();
  private volatile boolean started;
  private volatile boolean ready;
  private volatile boolean failed;

  ContainerHealth(PodSandbox sandbox, ContainerActions actions) {
    this.sandbox = sandbox;
    this.actions = actions;
  }

  boolean hasStarted() {
    return started;
  }

  boolean isReady() {
    return ready;
  }

  /** Returns whether the container must be stopped. */
  boolean hasFailed() {
    return failed;
  }

  /** Returns when the container has exited or failed, or has nothing left to probe. */
  void watch() throws InterruptedException {
    Container container = actions.container();
    if (container.getStartupProbe() != null
        && !probeUntil("Startup", container.getStartupProbe(), result -> true)) {
      failed = true;
      return;
    }
    started = true;
    if (container.getReadinessProbe() == null) {
      ready = true;
    } else {
      Background.start(
          "readiness",
          () ->
              probeUntil(
                  "Readiness",
                  container.getReadinessProbe(),
                  result -> {
                    ready = result;
                    return false;
                  }));
    }
    if (container.getLivenessProbe() != null) {
      failed = !probeUntil("Liveness", container.getLivenessProbe(), result -> !result);
    }
  }

  /**
   * Passes each result that has reached its threshold to the predicate, and returns the first that
   * the predicate accepts. Returns false if the container exits.
   */
  private boolean probeUntil(String kind, Probe probe, Predicate<Boolean> isFinal)
      throws InterruptedException {
    int successes = 0;
    int failures = 0;
    long ageSeconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
    long delaySeconds = requireNonNullElse(probe.getInitialDelaySeconds(), 0) - ageSeconds;
    while (!actions.process().parent().waitFor(delaySeconds, TimeUnit.SECONDS)) {
      try {
        actions.probe(probe);
        failures = 0;
        if (++successes >= probe.getSuccessThreshold() && isFinal.test(true)) {
          return true;
        }
      } catch (IOException e) {
        successes = 0;
        if (++failures == probe.getFailureThreshold()) {
          sandbox.warn("Unhealthy", kind + " probe failed: " + e.getMessage());
          if (isFinal.test(false)) {
            return false;
          }
        }
      }
      delaySeconds = probe.getPeriodSeconds();
    }
    return false;
  }
}
