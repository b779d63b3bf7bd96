package io.baton.run.postgres;

import io.baton.run.os.Signal;
import io.baton.run.postgres.decision.ServerState;
import java.io.IOException;

/** The promote action. */
final class PromoteAction {
  private final Node node;
  private final ArchiveHandover handover;
  private final Request request;

  PromoteAction(Node node, ArchiveHandover handover, Request request) {
    this.node = node;
    this.handover = handover;
    this.request = request;
  }

  void run() throws IOException, InterruptedException {
    if (!node.server.acceptsConnections()) {
      throw new IOException("cannot promote PostgreSQL: it does not accept connections");
    }
    new StandbysAction(node, request).applySynchronous();
    if (node.server.state().inRecovery()) {
      promote();
    }
    node.gate.keepSignal();
    try {
      node.unlogged.discard();
      handover.takeOver();
      var unused = node.role.grant(node.server, node.configuration.version());
    } catch (IOException e) {
      // The server is a primary now. The probe and the upkeep repeat these steps.
      request.log(PostgresRecipe.describe(e));
    }
  }

  private void promote() throws IOException, InterruptedException {
    Replay replay = new Replay(node);
    long offset = replay.detach().keptOffset();
    node.data.recordPromotion(TimelineNumbers.reserve(node, offset, request));
    node.unlogged.prepareRestore(offset);
    node.gate.permit();
    node.server.execute("SELECT pg_promote(wait => false) WHERE pg_is_in_recovery()");
    Deadline start = Deadline.now();
    for (ServerState state = node.server.state(); state.inRecovery(); state = node.server.state()) {
      if (state.startup() == ServerState.Startup.CONFLICT) {
        replay.unblock(state);
      } else if (state.startup() == ServerState.Startup.PAUSED) {
        // The request ends any other pause.
        String problem = replay.restartIfLimitsAreTooLow();
        if (!problem.isEmpty()) {
          throw new IOException(problem);
        }
      }
      if (start.millisSince() > 1_000) {
        // The promotion waits for this process, which may be talking to a frozen host.
        node.processes
            .ofType("slotsync worker")
            .forEach(pid -> ServerProcesses.signal(pid, Signal.TERM));
      }
      start.pause();
    }
  }
}
