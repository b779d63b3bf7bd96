package io.baton.run.unit;

import io.baton.agent.internal.base.FailureText;
import io.baton.agent.internal.runtime.GroupTimes;
import io.baton.health.MemberWarning;
import io.baton.run.AgentStatus;
import io.baton.run.CommandMetrics;
import io.baton.run.CrashWatch;
import io.baton.run.MonotonicDeadline;
import io.baton.run.RestartPolicy;
import io.baton.run.RunSettings;
import io.baton.run.unit.UnitWatch.Condition;
import io.baton.run.unit.UnitWatch.Finding;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Looks after systemd units between two role changes. On a standby it keeps them adopted and
 * stopped. On the active member it restarts them, and gives up if they fail too often or someone
 * else stops them.
 *
 * <p>This runs on a background thread. A role change first calls {@link #pause}, so only one thread
 * at a time acts on the units.
 */
final class UnitKeeper {
  private static final Duration POLL = Duration.ofSeconds(1);
  private static final Duration JOIN_POLL = Duration.ofMillis(50);

  /** Asking systemd takes a process, so it is done only this often if no PID has changed. */
  private static final Duration IDLE_CHECK = Duration.ofSeconds(10);

  private static final Duration TOLERATED_SILENCE = Duration.ofSeconds(30);

  private interface Task {
    void run() throws IOException, InterruptedException;
  }

  private final RunSettings settings;
  private final ManagedUnits units;
  private final WatchedUnits watched;
  private final AgentStatus status;
  private final CommandMetrics metrics;
  private final RestartPolicy restarts;
  private final CrashWatch crashes;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(new DefaultThreadFactory("baton-units", true));
  private @Nullable Future<?> task;
  private MonotonicDeadline retryAt = MonotonicDeadline.after(Duration.ZERO);
  private boolean accepted;
  private boolean adopted;
  private String warning = "";

  UnitKeeper(
      RunSettings settings,
      ManagedUnits units,
      WatchedUnits watched,
      AgentStatus status,
      CommandMetrics metrics) {
    this.settings = settings;
    this.units = units;
    this.watched = watched;
    this.status = status;
    this.metrics = metrics;
    crashes = new CrashWatch(status);
    restarts = new RestartPolicy(settings.restarts(), settings.restartWindow().toNanos());
  }

  /** Returns why the group's settings are unsafe for units, if they are known to be. */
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

  void startUnits() throws IOException, InterruptedException {
    metrics.onStart();
    status.takeover().suspendConfirmation();
    watched.onStart();
    units.start(limits());
    crashes.activated();
  }

  void keepActive() {
    run(this::watchActive);
  }

  void keepPassive() {
    run(this::watchPassive);
  }

  private synchronized void run(Task next) {
    pause();
    if (!thread.isShutdown()) {
      task = thread.submit(() -> runUntilPaused(next));
    }
  }

  private void runUntilPaused(Task next) {
    try {
      next.run();
    } catch (InterruptedException paused) {
      // A role change now controls the units.
    } catch (IOException e) {
      // The member must not keep a lease if its units are no longer watched.
      giveUp(String.valueOf(e.getMessage()));
    } catch (RuntimeException | Error e) {
      giveUpAfter(e);
    }
  }

  /** Interrupts the background thread, and returns when it is idle, even if interrupted. */
  synchronized void pause() {
    if (task != null) {
      task.cancel(true);
      task = null;
      CompletableFuture.runAsync(() -> {}, thread).join();
    }
  }

  synchronized void close() {
    pause();
    thread.shutdown();
  }

  private void watchPassive() throws InterruptedException {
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
      Thread.sleep(retryAt.remaining().toMillis());
      try {
        adoptIfNeeded();
        reportPendingStops();
        status.ready();
        keepStopped();
      } catch (IOException e) {
        giveUp("cannot adopt the units: " + e.getMessage());
      } catch (RuntimeException | Error e) {
        giveUpAfter(e);
      }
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
  private void warn(String explanation) {
    if (!explanation.equals(warning)) {
      warning = explanation;
      status.clearWarning(MemberWarning.UNIT_NOT_STOPPED);
      if (!explanation.isEmpty()) {
        status.warn(MemberWarning.UNIT_NOT_STOPPED, explanation);
      }
    }
  }

  private Duration grace() {
    return Objects.requireNonNullElse(
        settings.stop().grace(),
        status.groupTimes().map(GroupTimes::demoteDeadline).orElse(Duration.ZERO));
  }

  /** The group's times are unknown while the agent rejoins, and nothing counts as stuck then. */
  private UnitTransitions.Limits limits() {
    return status
        .groupTimes()
        .map(times -> new UnitTransitions.Limits(times.promoteDeadline(), times.demoteDeadline()))
        .orElse(new UnitTransitions.Limits(Systemctl.NO_TIMEOUT, Systemctl.NO_TIMEOUT));
  }

  private void adoptIfNeeded() throws IOException, InterruptedException {
    if (!adopted || !units.areAdopted()) {
      adopted = false;
      status.syncing("adopting " + units.names());
      units.adopt(grace(), status::log);
      adopted = true;
      status.log("adopted " + units.names() + ", which can now start only under a lease");
    }
  }

  private void watchActive() throws IOException, InterruptedException {
    retryAt = MonotonicDeadline.after(Duration.ZERO);
    warn("");
    status.ready();
    Set<Long> pids = Set.of();
    MonotonicDeadline checkAt = MonotonicDeadline.after(Duration.ZERO);
    while (true) {
      Thread.sleep(POLL.toMillis());
      requireFit();
      Optional<Duration> restartGrace = watched.requestedRestart();
      if (restartGrace.isPresent() && !units.hasExpired()) {
        restartUnhealthy(restartGrace.get());
        checkAt = MonotonicDeadline.after(Duration.ZERO);
      }
      Set<Long> earlier = pids;
      pids = units.pids();
      boolean due = checkAt.hasPassed() || !pids.equals(earlier);
      Optional<Finding> finding = due ? check(checkAt) : Optional.empty();
      // This comes after the check, because the kill at the deadline looks like a failure.
      if (units.hasExpired()) {
        status.leaseExpired("systemd killed the units because the lease was not renewed in time");
        return;
      }
      if (finding.isPresent()) {
        boolean settled = finding.get().condition() == Condition.RUNNING;
        checkAt = MonotonicDeadline.after(settled ? IDLE_CHECK : Duration.ZERO);
        watched.setSettled(settled);
        respondTo(finding.get());
        // A crashed unit is only "activating" while it waits for its own Restart=.
        if (settled) {
          status.takeover().resumeConfirmation();
        } else {
          status.takeover().suspendConfirmation();
        }
      }
    }
  }

  private void restartUnhealthy(Duration grace) throws IOException, InterruptedException {
    metrics.onFailure();
    crashes.failed("the units were unhealthy", true);
    units.stopForRestart(grace, TOLERATED_SILENCE.plus(grace()));
    metrics.onStart();
    watched.onStart();
    units.restart(limits());
    crashes.restarted();
  }

  /** Returns empty if systemd does not respond for a short time, as during its own upgrade. */
  private Optional<Finding> check(MonotonicDeadline due) throws IOException, InterruptedException {
    try {
      return Optional.of(units.check(limits()));
    } catch (IOException e) {
      if (System.nanoTime() - due.nanos() > TOLERATED_SILENCE.toNanos()) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Restarts a failed unit, and throws if the member has to give up. */
  private void respondTo(Finding finding) throws IOException, InterruptedException {
    switch (finding.condition()) {
      case RUNNING, CHANGING -> {}
      case STOPPED, STUCK -> throw new IOException(finding.description());
      case RESTARTED, FAILED -> {
        metrics.onFailure();
        crashes.failed(finding.description(), false);
        OptionalLong delayNanos = restarts.nextDelayNanos(System.nanoTime());
        if (delayNanos.isEmpty() || status.isOnTrial()) {
          crashes.gaveUp(finding.description());
          throw new IOException(finding.description());
        }
        status.log(finding.description());
        if (finding.condition() == Condition.FAILED) {
          TimeUnit.NANOSECONDS.sleep(delayNanos.getAsLong());
          metrics.onStart();
          units.restart(limits());
        } else {
          metrics.onForeignStart();
        }
        crashes.restarted();
      }
    }
  }

  private void giveUpAfter(Throwable unexpected) {
    status.log("unexpected error: " + unexpected);
    giveUp("cannot supervise the units: " + FailureText.of(unexpected));
  }

  private void giveUp(String reason) {
    status.log(reason);
    Duration absence = Duration.ofNanos(restarts.backoffNanos(System.nanoTime()));
    retryAt = MonotonicDeadline.after(absence);
    metrics.handovers.incrementAndGet();
    status.failed(reason, absence);
  }
}
