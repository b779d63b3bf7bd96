package io.baton.run.postgres;

import io.baton.run.os.Signal;
import io.baton.run.postgres.decision.ServerSettings;
import io.baton.run.postgres.decision.ServerState;
import io.baton.run.postgres.io.Deadline;
import io.baton.run.postgres.io.Request;
import io.baton.run.postgres.io.StateFiles;
import java.io.IOException;

/** The promote action. */
record PromoteAction(Node node, ArchiveHandover handover, Request request) {
  void run() throws IOException, InterruptedException {
    boolean closed = new Replay(node).isClosed();
    if (!closed && !node.server.acceptsConnections()) {
      throw new IOException("cannot promote PostgreSQL: it does not accept connections");
    }
    StandbysAction standbys = new StandbysAction(node, request);
    boolean standbysDeferred = !standbys.hasRun();
    if (!closed) {
      standbys.applySynchronous();
    }
    if (closed || node.server.state().inRecovery()) {
      promote();
    }
    node.gate.keepSignal();
    if (standbysDeferred) {
      standbys.run();
    }
    try {
      node.unlogged.discard();
      handover.takeOver();
      var _ = node.role.grant(node.server, node.configuration.version());
      StateFiles.write(node.data.state(ServerSettings.STANDBY_FILE), "\n");
      node.reloader.reload();
    } catch (IOException e) {
      // The server is a primary now. The probe and the upkeep repeat the steps that matter.
      request.log(PostgresRecipe.describe(e));
    }
  }

  private void promote() throws IOException, InterruptedException {
    Replay replay = new Replay(node);
    long offset = replay.detach();
    node.data.recordPromotion(TimelineNumbers.reserve(node, offset, request));
    node.identity.admit();
    node.unlogged.prepareRestore(offset);
    node.gate.permit();
    // This is what pg_promote does, but it needs no connection.
    StateFiles.touch(node.data.resolve("promote"));
    Signal.USR1.sendTo(postmaster().pid());
    Deadline start = Deadline.now();
    for (ServerState state = awaitState(); state.inRecovery(); state = awaitState()) {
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

  /** The end of the recovery opens the server, and releases the former primary's locks. */
  private ServerState awaitState() throws IOException, InterruptedException {
    for (Deadline start = Deadline.now(); ; start.pause()) {
      try {
        if (!postmaster().isStarting()) {
          return node.server.state();
        }
      } catch (LocalServer.LockedException stillInRecovery) {
        // The action's caller limits the time without progress.
      }
    }
  }

  private ServerProcesses.Postmaster postmaster() throws IOException {
    return node.processes
        .postmaster()
        .orElseThrow(() -> new IOException("cannot promote PostgreSQL: it has stopped"));
  }
}
