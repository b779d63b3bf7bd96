package io.baton.operator.internal.handover;

import io.baton.operator.DiscardedLog;
import io.baton.operator.Drain;
import io.baton.operator.ForcedStop;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.Deadline;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.DrainResponse;
import io.baton.proto.v1.GetDrainRequest;
import io.baton.proto.v1.GetDrainResponse;
import io.baton.proto.v1.Move;
import io.baton.proto.v1.MoveOutcome;
import io.baton.proto.v1.MovePhase;
import io.baton.proto.v1.Obstacle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads a drain's moves until none remains. One thread waits at a time. */
public final class RunningDrain implements Drain {
  private final Supplier<ClusterClient> clients;
  private final DrainRequest request;
  private final Deadline sentAt;
  private final DrainResponse response;

  /** The latest state of each move that has begun, by the epoch of the lease that it ends. */
  private final Map<Long, Move> moves = new ConcurrentSkipListMap<>();

  private long nextRevision;
  private volatile boolean forced;

  public RunningDrain(
      Supplier<ClusterClient> clients,
      DrainRequest request,
      Deadline sentAt,
      DrainResponse response) {
    this.clients = clients;
    this.request = request;
    this.sentAt = sentAt;
    this.response = response;
    this.nextRevision = response.getRevision();
  }

  @Override
  public DrainResponse response() {
    return response;
  }

  @Override
  public List<ForcedStop> forcedStops() {
    return moves.values().stream().flatMap(move -> MoveText.forcedStop(move).stream()).toList();
  }

  @Override
  public List<DiscardedLog> discarded() {
    return moves.values().stream()
        .flatMap(move -> GrantEvents.discarded(move.getDiscardingGrant()).stream())
        .toList();
  }

  /** Forces the handovers that are pending now, and those that a wait finds later. */
  public void force() {
    forced = true;
    var _ = force(read(new MoveWait(sentAt, Duration.ofSeconds(5), true)));
  }

  @Override
  public void await(Duration timeout, Consumer<String> progress) {
    follow(timeout, false, progress);
  }

  @Override
  public void awaitWhileLeasesLeave(Duration timeout, Consumer<String> progress) {
    follow(timeout, true, progress);
  }

  private void follow(Duration timeout, boolean extend, Consumer<String> progress) {
    MoveWait wait = new MoveWait(sentAt, timeout, extend);
    DrainProgress report = new DrainProgress(clients.get(), request, progress);
    for (List<Move> remaining = read(wait); !remaining.isEmpty(); remaining = read(wait)) {
      for (Move move : remaining) {
        if (hasFailed(move) || (!forced && move.getPhase() == MovePhase.MOVE_PHASE_STOP_OVERDUE)) {
          throw report.failure(move);
        }
      }
      boolean hasForced = forced && force(remaining);
      if (!hasForced
          && areAllBlocked(remaining)
          && remaining.stream().noneMatch(RunningDrain::mayResolve)) {
        throw report.blocked(remaining);
      }
      report.update(remaining, wait);
      if (!wait.pause()) {
        throw report.timedOut(remaining, timeout);
      }
    }
  }

  private List<Move> read(MoveWait wait) {
    GetDrainRequest query =
        GetDrainRequest.newBuilder().setDrain(request).setFromRevision(nextRevision).build();
    GetDrainResponse drain =
        wait.read(
            clients.get(), stub -> stub.getDrain(query), "the drain was accepted and continues");
    nextRevision = drain.getNextRevision();
    for (Move move :
        Stream.concat(drain.getCompletedList().stream(), drain.getRemainingList().stream())
            .toList()) {
      wait.observe(move);
      if (move.getId() != 0) {
        // A repeated move may lack its first events.
        moves.merge(
            move.getFromEpoch(),
            move,
            (known, next) ->
                next.getId() > known.getId() && known.getFreedAtMillis() != 0 ? known : next);
      }
    }
    return drain.getRemainingList();
  }

  /**
   * Forces the pending releases. If only blocked holders remain, it moves one of them, because each
   * of their successors is likely to fail, and then returns true.
   */
  private boolean force(List<Move> remaining) {
    HandoverControl control = new HandoverControl(clients.get());
    if (remaining.stream().anyMatch(RunningDrain::hasFailed)) {
      return false;
    }
    if (remaining.stream().anyMatch(DrainProgress::isReleasing)) {
      var _ = control.force(HandoverControl.selector(request), request.getActor());
    }
    return areAllBlocked(remaining)
        && remaining.stream()
            .filter(move -> !move.getForcedTarget().isEmpty())
            .anyMatch(move ->
                control.tryForcedSwitchover(
                    move.getLease(), move.getForcedTarget(), request.getActor()));
  }

  private static boolean hasFailed(Move move) {
    return move.getOutcome() != MoveOutcome.MOVE_OUTCOME_UNSPECIFIED;
  }

  /** Blocked holders come last, so that the other groups of a host or a zone move first. */
  private static boolean areAllBlocked(List<Move> remaining) {
    return remaining.stream().allMatch(move -> move.getBlockedSuccessorsCount() > 0);
  }

  /** Returns whether waiting can help: a program that is starting has yet to ask for the role. */
  private static boolean mayResolve(Move move) {
    return move.getBlockedSuccessorsList().stream()
        .anyMatch(member -> member.getObstacle() == Obstacle.OBSTACLE_ROLE_NOT_REQUESTED);
  }
}
