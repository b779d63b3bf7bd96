package io.baton.operator.internal.handover;

import io.baton.health.EventNames;
import io.baton.health.ReleaseDescriptions;
import io.baton.health.ReplicationHealth;
import io.baton.operator.DiscardedLog;
import io.baton.operator.ExitCode;
import io.baton.operator.Switchover;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Deadline;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.EventHistoryClient;
import io.baton.operator.internal.ReportSchedule;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Deadlines;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetMoveRequest;
import io.baton.proto.v1.GetMoveResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Incident;
import io.baton.proto.v1.ListIncidentsRequest;
import io.baton.proto.v1.Move;
import io.baton.proto.v1.MoveOutcome;
import io.baton.proto.v1.MovePhase;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.SwitchoverResponse;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Reads a switchover's move until it has an outcome, and turns that into a result or an error. */
public final class RunningSwitchover implements Switchover {
  private final Supplier<ClusterClient> clients;
  private final SwitchoverRequest request;
  private final SwitchoverResponse response;
  private final SwitchoverText text;
  private final Deadline sentAt;
  private volatile Move latest = Move.getDefaultInstance();

  public RunningSwitchover(
      Supplier<ClusterClient> clients,
      SwitchoverRequest request,
      Deadline sentAt,
      SwitchoverResponse response) {
    this.clients = clients;
    this.request = request;
    this.response = response;
    this.text = new SwitchoverText(request);
    this.sentAt = sentAt;
  }

  public SwitchoverText text() {
    return text;
  }

  @Override
  public SwitchoverResponse response() {
    return response;
  }

  @Override
  public Optional<DiscardedLog> discarded() {
    return GrantEvents.discarded(latest.getDiscardingGrant());
  }

  @Override
  public Optional<Incident> incident() {
    Move move = latest;
    ListIncidentsRequest query =
        ListIncidentsRequest.newBuilder()
            .setGroup(request.getGroup())
            .setIncludePlanned(true)
            .build();
    try {
      return new EventHistoryClient(clients)
          .incidents(query).getIncidentsList().stream()
              .filter(each -> each.getSlotsList().contains(move.getSlot()))
              .filter(each -> each.getEpoch() <= move.getFromEpoch())
              .filter(each -> each.getSuccessorEpoch() == move.getEpoch())
              .findFirst();
    } catch (CommandFailure unavailable) {
      // The handover has succeeded, and that matters more.
      return Optional.empty();
    }
  }

  @Override
  public Result await(Duration timeout, Consumer<Step> steps) {
    return result(follow(sentAt, timeout, false, _ -> false, steps));
  }

  @Override
  public Result awaitWhileHolderFinishes(Duration timeout, Consumer<Step> steps) {
    return result(follow(sentAt, timeout, true, _ -> false, steps));
  }

  /**
   * Waits from now on, as {@link #await} does, or with {@code extend}, as {@link
   * #awaitWhileHolderFinishes} does.
   *
   * @param enough ends the wait before the move has an outcome, which makes the result empty
   */
  public Optional<Result> awaitUnless(
      Predicate<Move> enough, Duration timeout, boolean extend, Consumer<Step> steps) {
    Move move = follow(Deadline.in(Duration.ZERO), timeout, extend, enough, steps);
    return hasEnded(move) ? Optional.of(result(move)) : Optional.empty();
  }

  private static boolean hasEnded(Move move) {
    return move.getOutcome() != MoveOutcome.MOVE_OUTCOME_UNSPECIFIED;
  }

  private Move follow(
      Deadline from,
      Duration timeout,
      boolean extend,
      Predicate<Move> enough,
      Consumer<Step> steps) {
    MoveWait wait = new MoveWait(from, timeout, extend);
    ReportSchedule schedule = new ReportSchedule();
    boolean reported = false;
    int printed = 0;
    while (true) {
      Move move = read(wait);
      latest = move;
      if (printed < move.getEventsCount()) {
        printSteps(move, printed, steps);
        printed = move.getEventsCount();
        schedule = new ReportSchedule();
      }
      if (hasEnded(move) || enough.test(move)) {
        return move;
      }
      if (move.getPhase() == MovePhase.MOVE_PHASE_STOP_OVERDUE) {
        throw MoveText.stopOverdue(move, text.command(response));
      }
      wait.observe(move);
      if (schedule.takeIfDue()) {
        reported |= report(move, !reported, wait, steps);
      }
      if (!wait.pause()) {
        throw timedOut(move, extend ? Duration.ofSeconds(from.elapsed().toSeconds()) : timeout);
      }
    }
  }

  private Move read(MoveWait wait) {
    GetMoveRequest query =
        GetMoveRequest.newBuilder()
            .setGroup(request.getGroup())
            .setId(response.getRevision())
            .build();
    String continues = "the handover was accepted and continues: " + text.watchCommand(response);
    GetMoveResponse found;
    try {
      found = wait.read(clients.get(), stub -> stub.getMove(query), continues);
    } catch (CommandFailure failure) {
      throw failure.code() == ExitCode.NO_LEADER
          ? new CommandFailure(ExitCode.OUTCOME_OPEN, failure.lines())
          : failure;
    }
    if (!found.hasMove()) {
      throw new CommandFailure(
          ExitCode.OUTCOME_OPEN,
          "the history no longer has the handover of %s; see: baton leases %s"
              .formatted(text.slotLabel(), request.getGroup()));
    }
    return found.getMove();
  }

  /** The error explains the event that kept the move from beginning. */
  private void printSteps(Move move, int first, Consumer<Step> steps) {
    boolean superseded = move.getOutcome() == MoveOutcome.MOVE_OUTCOME_SUPERSEDED;
    for (int i = first; i < move.getEventsCount() - (superseded ? 1 : 0); i++) {
      String line = text.step(move, i);
      if (!line.isEmpty()) {
        steps.accept(
            new Step(line, move.getEvents(i).getType().equals(EventNames.SWITCHOVER_PLANNED)));
      }
    }
  }

  /** Says what a phase without events waits for. Returns whether that is the holder. */
  private boolean report(Move move, boolean withOptions, MoveWait wait, Consumer<Step> steps) {
    long now = System.currentTimeMillis();
    if (move.getPhase() == MovePhase.MOVE_PHASE_WAITING) {
      return false;
    }
    if (move.getPhase() != MovePhase.MOVE_PHASE_RELEASING) {
      String subject =
          move.getPhase() == MovePhase.MOVE_PHASE_REVOKED ? move.getFrom() : move.getGroup();
      steps.accept(new Step(text.line(now, subject, awaited(move) + wait.timeoutSuffix()), false));
      return false;
    }
    Group group = MoveText.readGroup(clients.get(), move);
    String work =
        group.getReplication().getReplicasList().stream()
            .filter(
                copy -> copy.getMember().equals(move.getFrom()) && !copy.getProgress().isEmpty())
            .map(copy -> " (" + copy.getProgress() + ")")
            .findFirst()
            .orElse("");
    String limit =
        group.getSpec().getDeadlines() == Deadlines.DEADLINES_PROGRESS ? " without progress" : "";
    steps.accept(
        new Step(text.line(now, move.getFrom(), MoveText.finishing(move, work) + limit), false));
    if (withOptions && ReleaseDescriptions.canAbort(move.getLease().getRelease())) {
      steps.accept(new Step(text.line(now, move.getFrom(), options()), false));
    }
    return true;
  }

  private String awaited(Move move) {
    Optional<String> catchUp =
        move.getPhase() == MovePhase.MOVE_PHASE_VACANT
            ? ReplicationHealth.catchUp(
                MoveText.readGroup(clients.get(), move).getReplication(), request.getTo())
            : Optional.empty();
    return catchUp.orElseGet(() -> MoveText.awaited(clients.get(), move));
  }

  private String options() {
    return ReleaseDescriptions.options(text.command(response));
  }

  private CommandFailure timedOut(Move move, Duration waited) {
    String template =
        switch (move.getPhase()) {
          case MOVE_PHASE_WAITING ->
              "the handover of %1$s has not begun after %2$s; it may still begin: %3$s";
          case MOVE_PHASE_RELEASING ->
              "%4$s is still finishing its work after %2$s; the handover of %1$s continues: %3$s";
          case MOVE_PHASE_CONFIRMING ->
              "the handover of %1$s is not complete after %2$s; it may still complete: %3$s; the successor has started, but its start is not confirmed yet";
          default -> "the handover of %1$s is not complete after %2$s; it may still complete: %3$s";
        };
    String message =
        template.formatted(
                text.slotLabel(),
                TimeFormats.setting(waited.toMillis()),
                text.watchCommand(response),
                move.getFrom())
            + MoveText.detour(move, request.getTo()).map(why -> "; " + why).orElse("");
    return new CommandFailure(
        ExitCode.OUTCOME_OPEN,
        move.getPhase() == MovePhase.MOVE_PHASE_RELEASING
            ? List.of(message, options())
            : List.of(message));
  }

  private Result result(Move move) {
    String failure =
        switch (move.getOutcome()) {
          case MOVE_OUTCOME_SUCCEEDED, MOVE_OUTCOME_FORCED ->
              request.getTo().isEmpty() || request.getTo().equals(move.getTo())
                  ? ""
                  : otherHolder(move);
          case MOVE_OUTCOME_RETURNED -> otherHolder(move);
          case MOVE_OUTCOME_ABORTED ->
              "the handover of " + text.slotLabel() + MoveText.aborted(move);
          case MOVE_OUTCOME_DROPPED, MOVE_OUTCOME_SUPERSEDED ->
              "the switchover of %s did not begin: %s"
                      .formatted(text.slotLabel(), text.notBegun(move.getLastEvent()))
                  + MoveText.explainHint(move);
          case MOVE_OUTCOME_FAILED ->
              "group " + move.getGroup() + " was deleted during the switchover";
          default -> "the switchover has failed" + MoveText.explainHint(move);
        };
    if (!failure.isEmpty()) {
      throw new CommandFailure(ExitCode.FAILED, EnumNames.printable(failure));
    }
    long activeAt = move.getTo().isEmpty() ? move.getFreedAtMillis() : move.getActiveAtMillis();
    LongSummaryStatistics times =
        move.getEventsList().stream().mapToLong(Event::getAtMillis).summaryStatistics();
    return new Result(
        move.getTo(),
        move.getEpoch(),
        Duration.ofMillis(times.getCount() == 0 ? 0 : times.getMax() - times.getMin()),
        Duration.ofMillis(activeAt - move.getFreedAtMillis()),
        MoveText.forcedStop(move));
  }

  private String otherHolder(Move move) {
    boolean returned = move.getOutcome() == MoveOutcome.MOVE_OUTCOME_RETURNED;
    String to = request.getTo();
    return (returned ? move.getFrom() : move.getTo())
        + " is active"
        + (move.getSlot() == 0 ? "" : " in slot " + move.getSlot())
        + (to.isEmpty() ? " again" : ", not " + to)
        + (returned ? ": the role returned to the former holder" : "")
        + MoveText.detour(move, to)
            .map(why -> ", because " + why)
            .or(() ->
                MoveText.forcedStop(move)
                    .filter(_ -> returned)
                    .map(_ -> ", which did not stop cleanly"))
            .orElseGet(() -> ruleAgainst(move, to))
        + discarded().map(log -> "; its promotion discarded " + GrantEvents.amount(log)).orElse("")
        + "; for details, run: baton history "
        + move.getGroup();
  }

  /** Names the rule by which the latest grant passed over a member, if it lists the member. */
  private static String ruleAgainst(Move move, String member) {
    return move.getEventsList().stream()
        .filter(event -> event.getRevision() == move.getEpoch())
        .flatMap(grant -> grant.getCandidatesList().stream())
        .filter(candidate -> candidate.getMember().equals(member) && !candidate.getChosen())
        .map(candidate -> " (rule " + candidate.getRule() + " passed over " + member + ")")
        .findFirst()
        .orElse("");
  }
}
