package io.baton.operator.internal.handover;

import io.baton.health.ReleaseDescriptions;
import io.baton.operator.DiscardedLog;
import io.baton.operator.ExitCode;
import io.baton.operator.Switchover;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Deadline;
import io.baton.operator.internal.TimeFormats;
import io.baton.operator.internal.watch.EventStream;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.SwitchoverResponse;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Follows a switchover through the history events, and turns its outcome into a result or an error.
 */
public record RunningSwitchover(
    Supplier<ClusterClient> clients,
    SwitchoverRequest request,
    Deadline sentAt,
    SwitchoverResponse response,
    boolean awaitsConfirmation,
    AtomicReference<Optional<DiscardedLog>> observedLoss)
    implements Switchover {
  /** With less time left than this, the group's deadline is looked up without delay. */
  private static final Duration URGENT = Duration.ofSeconds(5);

  public RunningSwitchover(
      Supplier<ClusterClient> clients,
      SwitchoverRequest request,
      Deadline sentAt,
      SwitchoverResponse response) {
    this(clients, request, sentAt, response, true, new AtomicReference<>(Optional.empty()));
  }

  /** Returns the same switchover, whose waits end as soon as the successor has started. */
  public RunningSwitchover untilStarted() {
    return new RunningSwitchover(clients, request, sentAt, response, false, observedLoss);
  }

  /** Returns the same switchover, whose timeouts count from now. */
  public RunningSwitchover fromNow() {
    return new RunningSwitchover(
        clients, request, Deadline.in(Duration.ZERO), response, awaitsConfirmation, observedLoss);
  }

  @Override
  public Optional<DiscardedLog> discarded() {
    return Objects.requireNonNull(observedLoss.get());
  }

  @Override
  public Result await(Duration timeout, Consumer<Step> steps) {
    return follow(Deadline.clamp(timeout), false, steps);
  }

  @Override
  public Result awaitWhileHolderFinishes(Duration timeout, Consumer<Step> steps) {
    return follow(Deadline.clamp(timeout), true, steps);
  }

  private Result follow(Duration timeout, boolean extend, Consumer<Step> steps) {
    HandoverTracker handover =
        new HandoverTracker(request, response.getEpoch(), awaitsConfirmation);
    ReleaseMonitor monitor = new ReleaseMonitor(clients.get(), request, response, handover, steps);
    Deadline deadline = sentAt.plus(timeout);
    EventStream events = clients.get().events();
    events.afterEachBatch(() ->
        monitor
            .poll(extend && deadline.remaining().compareTo(URGENT) < 0)
            .filter(needed -> extend)
            .ifPresent(needed -> events.extendTo(Deadline.in(needed.plus(timeout)))));
    boolean ended =
        events.follow(
            response.getRevision(),
            request.getGroup(),
            deadline,
            event -> handleEvent(handover, event, steps));
    observedLoss.set(handover.discarded());
    if (!ended) {
      Duration waited = extend ? sentAt.elapsed().truncatedTo(ChronoUnit.SECONDS) : timeout;
      CommandFailure failure = timeoutFailure(handover.state(), waited);
      if (handover.isSettling()) {
        failure =
            failure.withSuffix("the successor has started, but its settle time has not passed");
      }
      FailedStarts failed = handover.failedStarts();
      throw failed.isEmpty() ? failure : failure.withSuffix(failed.describeWithRemedy());
    }
    requireSuccess(handover);
    return new Result(
        handover.active(),
        handover.epoch(),
        Duration.ofMillis(handover.tookMillis()),
        Duration.ofMillis(handover.withoutActiveMillis()),
        handover.forcedStop());
  }

  private static boolean handleEvent(HandoverTracker handover, Event event, Consumer<Step> steps) {
    String line = handover.onEvent(event);
    if (line != null) {
      steps.accept(new Step(line, handover.state() == HandoverTracker.State.WAITING));
    }
    return handover.isInProgress();
  }

  private CommandFailure timeoutFailure(HandoverTracker.State state, Duration timeout) {
    if (state == HandoverTracker.State.RELEASING) {
      return new CommandFailure(
          ExitCode.OUTCOME_OPEN,
          List.of(
              response.getFrom()
                  + " is still finishing its work after "
                  + TimeFormats.setting(timeout.toMillis())
                  + "; the handover of "
                  + HandoverTracker.slotLabel(request)
                  + " continues: "
                  + HandoverTracker.watchCommand(request, response),
              ReleaseDescriptions.options(HandoverTracker.command(request, response))));
    }
    boolean waits = state == HandoverTracker.State.WAITING;
    return new CommandFailure(
        ExitCode.OUTCOME_OPEN,
        "the handover of "
            + HandoverTracker.slotLabel(request)
            + (waits ? " has not begun after " : " is not complete after ")
            + TimeFormats.setting(timeout.toMillis())
            + (waits ? "; it may still begin: " : "; it may still complete: ")
            + HandoverTracker.watchCommand(request, response));
  }

  private void requireSuccess(HandoverTracker handover) {
    String group = request.getGroup();
    String to = request.getTo();
    int slot = request.getSlot();
    if (handover.state() == HandoverTracker.State.GROUP_DELETED) {
      throw new CommandFailure(
          ExitCode.FAILED, "group " + group + " was deleted during the switchover");
    }
    if (handover.state() == HandoverTracker.State.STALLED) {
      throw StalledStop.failure(
          clients.get(), group, response.getFrom(), HandoverTracker.command(request, response));
    }
    if (handover.state() == HandoverTracker.State.ABORTED) {
      throw new CommandFailure(
          ExitCode.FAILED,
          "the handover of "
              + HandoverTracker.slotLabel(request)
              + " was aborted "
              + handover.reason()
              + "; "
              + response.getFrom()
              + " keeps the role. If it had already begun to stop, it gets a new epoch");
    }
    if (handover.state() == HandoverTracker.State.NOT_BEGUN) {
      throw new CommandFailure(
          ExitCode.FAILED,
          "the switchover of "
              + HandoverTracker.slotLabel(request)
              + " did not begin: "
              + handover.reason()
              + "; for details, run: baton explain "
              + group
              + (slot == 0 ? "" : " --slot " + slot));
    }
    boolean reachedTarget =
        to.isEmpty() ? !handover.active().equals(response.getFrom()) : handover.active().equals(to);
    if (!reachedTarget) {
      throw new CommandFailure(
          ExitCode.FAILED,
          handover.active()
              + " is active"
              + (slot == 0 ? "" : " in slot " + slot)
              + (to.isEmpty() ? " again" : ", not " + to)
              + detour(handover)
              + discarded()
                  .map(log -> "; its promotion discarded " + GrantEvents.amount(log))
                  .orElse("")
              + "; for details, run: baton history "
              + group);
    }
  }

  /** Explains why the role did not go to the target, as far as the events show. */
  private String detour(HandoverTracker handover) {
    boolean returned = handover.active().equals(response.getFrom());
    String outcome = returned ? ": the role returned to the former holder" : "";
    if (!handover.failedStarts().isEmpty()) {
      return outcome + ", because " + handover.failedStarts().describeWithRemedy();
    }
    if (handover.catchUpTimedOut()) {
      return outcome
          + ", because "
          + (request.getTo().isEmpty()
              ? "no standby caught up"
              : request.getTo() + " did not catch up")
          + " within catch-up-deadline";
    }
    if (returned && handover.forcedStop().isPresent()) {
      return outcome + ", which did not stop cleanly";
    }
    return outcome
        + handover
            .ruleAgainst(request.getTo())
            .map(rule -> " (rule " + rule + " passed over " + request.getTo() + ")")
            .orElse("");
  }
}
