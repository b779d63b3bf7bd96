package io.baton.coordinator.service.round;

import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * Passes operators' commands to the {@link RoundBatcher} in order, so that only one round's worth
 * of them is queued or in flight. They then delay a renewal, a report or an expiry by no more than
 * that, and still make progress themselves. Owned by the core thread.
 */
public final class OperatorQueue {
  private static final int MAX_WAITING_BYTES = 8 << 20;
  private static final int BYTES_PER_OPERATION =
      RoundBatcher.MAX_BYTES / RoundBatcher.MAX_OPERATIONS;

  private final RoundBatcher rounds;
  private final Queue<Waiting> waiting = new ArrayDeque<>();
  private int waitingBytes;

  /** The {@link CommandCost} of the commands that have been passed on, and await their response. */
  private long admittedCost;

  private record Waiting(CommandRequest request, ResponseHandler<Outcome> reply, int bytes) {}

  public OperatorQueue(RoundBatcher rounds) {
    this.rounds = rounds;
  }

  /** Adds a command to one of the next rounds, or refuses it if too many wait. */
  public void offer(CommandRequest request, ResponseHandler<Outcome> reply) {
    if (waitingBytes >= MAX_WAITING_BYTES) {
      reply.onFailure(new RequestFailure.Overloaded());
      return;
    }
    int bytes = RequestSize.of(request);
    waiting.add(new Waiting(request, reply, bytes));
    waitingBytes += bytes;
    admit();
  }

  private void admit() {
    while (!waiting.isEmpty() && admittedCost < RoundBatcher.MAX_OPERATIONS) {
      Waiting next = waiting.remove();
      waitingBytes -= next.bytes();
      long cost =
          Math.max(rounds.costOf(next.request()), Math.ceilDiv(next.bytes(), BYTES_PER_OPERATION));
      admittedCost += cost;
      rounds.submit(next.request(), releasing(cost, next.reply()));
    }
  }

  private ResponseHandler<Outcome> releasing(long cost, ResponseHandler<Outcome> reply) {
    return reply.after(() -> {
      admittedCost -= cost;
      admit();
    });
  }

  /**
   * Fails the waiting commands after the loss of leadership. Call it before {@link
   * RoundBatcher#abandon}, whose failures would make room for them.
   */
  public void abandon(LeaderHint hint) {
    List<Waiting> untried = List.copyOf(waiting);
    waiting.clear();
    waitingBytes = 0;
    untried.forEach(each -> each.reply().onFailure(new RequestFailure.NotLeader(hint)));
  }
}
