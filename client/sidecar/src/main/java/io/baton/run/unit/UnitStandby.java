package io.baton.run.unit;

import io.baton.agent.internal.runtime.GroupTimes;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.run.AgentStatus;
import io.baton.run.MonotonicDeadline;
import io.baton.run.RunSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/** Keeps systemd units adopted and stopped on a standby. Used by the workload's thread. */
final class UnitStandby {
  static final Duration POLL = Duration.ofSeconds(1);

  /** Asking systemd takes a process, so it is done only this often if no PID has changed. */
  static final Duration IDLE_CHECK = Duration.ofSeconds(10);

  private static final Duration JOIN_POLL = Duration.ofMillis(50);

  private final RunSettings settings;
  private final ManagedUnits units;
  private final AgentStatus status;
  private boolean accepted;
  private boolean adopted;

  UnitStandby(RunSettings settings, ManagedUnits units, AgentStatus status) {
    this.settings = settings;
    this.units = units;
    this.status = status;
  }

  /**
   * Returns why the group's settings are unsafe for units, if they are known to be. Thread-safe.
   */
  Optional<String> groupObstacle() {
    return status
        .groupTimes()
        .flatMap(times -> UnitDeadline.obstacle(settings.group(), times.ttl()));
  }

  /** Throws if the units must not run under a lease. */
  void requireFit() throws IOException {
    Optional<String> obstacle = groupObstacle();
    if (obstacle.isPresent()) {
      throw new IOException(obstacle.get());
    }
    if (!adopted || !units.areAdopted()) {
      adopted = false;
      throw new IOException("a unit's drop-in was deleted or changed");
    }
  }

  /** Returns only if the group does not suit the units. */
  void run() throws IOException, InterruptedException {
    // A running service is not stopped for a group that does not exist or does not suit it.
    while (!accepted) {
      status.syncing("checking that the group suits --unit");
      if (groupObstacle().isPresent()) {
        status.refuse(groupObstacle().orElse("the group's ttl is too short"));
        return;
      }
      accepted = status.groupTimes().isPresent() && !status.isWithheld();
      Thread.sleep(JOIN_POLL.toMillis());
    }
    while (true) {
      adoptIfNeeded();
      reportPendingStops();
      status.ready();
      keepStopped();
    }
  }

  /** Returns when a drop-in has changed. Another drop-in can override it without that. */
  private void keepStopped() throws InterruptedException {
    MonotonicDeadline checkAt = MonotonicDeadline.after(IDLE_CHECK);
    while (units.areAdopted()) {
      try {
        if (checkAt.hasPassed() || units.hasProcesses()) {
          stopIfRunning();
          checkAt = MonotonicDeadline.after(IDLE_CHECK);
        }
        reportPendingStops();
      } catch (IOException e) {
        warn("cannot confirm that the units are stopped: " + e.getMessage());
      }
      Thread.sleep(POLL.toMillis());
    }
  }

  private void stopIfRunning() throws IOException, InterruptedException {
    if (units.isAnyRunning()) {
      warn("stopping a unit that runs without a lease; check the drop-ins of " + units.names());
      units.stopWithoutLease(MonotonicDeadline.after(grace())::remaining, status::log);
    }
  }

  private void reportPendingStops() {
    warn(
        units.pendingStops().stream()
            .findFirst()
            .map(file ->
                "the stop of %s may be incomplete; clean up, and delete %s"
                    .formatted(file.getFileName(), file))
            .orElse(""));
  }

  /** Replaces the standby's warning. An empty explanation clears it. */
  void warn(String explanation) {
    status.warn("units", Source.STOP, Kind.FAILING, explanation);
  }

  Duration grace() {
    return Objects.requireNonNullElse(
        settings.stop().grace(),
        status.groupTimes().map(GroupTimes::demoteDeadline).orElse(Duration.ZERO));
  }

  private void adoptIfNeeded() throws IOException, InterruptedException {
    if (!adopted || !units.areAdopted()) {
      adopted = false;
      status.syncing("adopting " + units.names());
      try {
        units.adopt(grace(), status::log);
      } catch (IOException e) {
        throw new IOException("cannot adopt the units: " + e.getMessage(), e);
      }
      adopted = true;
      status.log("adopted " + units.names() + ", which can now start only under a lease");
    }
  }
}
