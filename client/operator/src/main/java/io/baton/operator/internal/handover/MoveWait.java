package io.baton.operator.internal.handover;

import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Deadline;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.GetMoveRequest;
import io.baton.proto.v1.Move;
import io.baton.proto.v1.MovePhase;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;

/** Paces the reads of one wait for moves, and keeps its deadline. Not thread-safe. */
public final class MoveWait {
  private static final long MIN_PAUSE_MILLIS = 20;
  private static final long MAX_PAUSE_MILLIS = 500;

  private final Deadline began = Deadline.in(Duration.ZERO);
  private final Duration timeout;
  private final boolean extend;
  private final Set<String> phasesSeen = new HashSet<>();
  private Deadline deadline;

  /**
   * Creates a wait whose timeout counts from the request, or with {@code extend}, from progress.
   */
  MoveWait(Deadline sentAt, Duration timeout, boolean extend) {
    this.timeout = Deadline.clamp(timeout);
    this.extend = extend;
    this.deadline = (extend ? began : sentAt).plus(timeout);
  }

  /** Fails if the leader could not report the outcome of a move. Call it before starting one. */
  public static void requireSupport(ClusterClient cluster) {
    try {
      var _ =
          cluster.readFromLeader(null, stub -> stub.getMove(GetMoveRequest.getDefaultInstance()));
    } catch (CommandFailure failure) {
      // The command itself names the permission that it needs.
      if (failure.code() != ExitCode.PERMISSION) {
        throw failure.code() == ExitCode.PRECONDITION
            ? failure.withSuffix("nothing was changed")
            : failure;
      }
    }
  }

  /**
   * Reads from the leader, and retries until the deadline, because moves outlast an election.
   *
   * @param continues says what goes on if the read fails
   */
  <T> T read(ClusterClient cluster, Function<AdminServiceBlockingStub, T> call, String continues) {
    while (true) {
      try {
        return cluster.readFromLeader(deadline, call);
      } catch (CommandFailure failure) {
        if (failure.code() == ExitCode.PRECONDITION) {
          throw new CommandFailure(ExitCode.OUTCOME_OPEN, failure.lines()).withSuffix(continues);
        }
        if (!failure.isTransient() || !pause()) {
          throw failure.withSuffix(continues);
        }
      }
    }
  }

  /**
   * Extends the deadline once for each phase of a slot, so that failing starts cannot extend it for
   * ever. A release extends it while it lasts, because the cluster limits that.
   */
  void observe(Move move) {
    String phase = move.getGroup() + " " + move.getSlot() + " " + move.getPhase();
    if (extend && (phasesSeen.add(phase) || move.getPhase() == MovePhase.MOVE_PHASE_RELEASING)) {
      long millis =
          move.getPhaseLimitMillis() + (move.getLease().hasRelease() ? MAX_PAUSE_MILLIS * 2 : 0);
      deadline = deadline.orLater(Deadline.in(timeout.plusMillis(millis)));
    }
  }

  /** Says when the wait gives up, unless the move makes progress before that. */
  String timeoutSuffix() {
    return deadline.timeoutSuffix();
  }

  /** Sleeps for a tenth of the time so far, within limits. Returns false if the time is up. */
  boolean pause() {
    if (deadline.hasPassed()) {
      return false;
    }
    long millis = Math.clamp(began.elapsed().toMillis() / 10, MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
    deadline.sleep(Duration.ofMillis(millis));
    return true;
  }
}
