package io.baton.run.postgres;

import io.baton.run.os.Signal;
import io.baton.run.postgres.decision.ServerSettings;
import io.baton.run.postgres.decision.ServerState;
import io.baton.run.postgres.io.Deadline;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Controls what a running standby receives and replays. */
record Replay(Node node) {
  /** How long a WAL receiver that has been requested may take to appear. */
  private static final long QUIET_MILLIS = 100;

  /** Tells the standby to leave its primary, and does not wait. */
  void beginDetach() throws IOException, InterruptedException {
    node.configuration.writeUpstream("", "");
    node.reloader.reload();
  }

  /**
   * Returns whether this is a standby that must be promoted without queries. Its initial list of
   * standbys then lets no commit through until the real one can be set.
   */
  boolean isClosed() throws IOException, InterruptedException {
    return node.localWal.isStandby()
        && node.configuration.hasInitialStandbys()
        && (node.server.acceptsConnections()
            ? !node.server.catalogLock().isEmpty()
            : node.localWal.lastEnd().isPresent());
  }

  /** Returns the offset that a promotion keeps, once the standby receives nothing. */
  long detach() throws IOException, InterruptedException {
    if (isClosed()) {
      return detachWithoutConnection();
    }
    if (!node.configuration.upstream().isEmpty() || !hasNoPrimary()) {
      beginDetach();
    }
    Deadline start = Deadline.now();
    // The startup process may request one more WAL receiver before it reloads the configuration.
    for (int samples = 0; ; start.pause()) {
      boolean reloaded = hasNoPrimary();
      ServerState state = node.server.state();
      if (!state.inRecovery()) {
        throw new IOException("cannot detach PostgreSQL: it is a primary");
      } else if (!reloaded && start.millisSince() > 8_000) {
        throw notReloaded();
      }
      samples = reloaded && state.isDetached() ? samples + 1 : 0;
      if (samples == 2) {
        return state.keptOffset();
      }
      endReceiver(state);
      unblock(state);
    }
  }

  /** The startup process requests no WAL receiver once it has handled the reload. */
  private long detachWithoutConnection() throws IOException, InterruptedException {
    if (!node.configuration.upstream().isEmpty() && !node.configuration.areUserFilesValid()) {
      throw notReloaded();
    }
    beginDetach();
    Deadline quiet = Deadline.inMillis(QUIET_MILLIS);
    for (Deadline start = Deadline.now(); node.localWal.isStandby(); start.pause()) {
      if (endAnyReceiver() || !hasHandledReload()) {
        quiet = Deadline.inMillis(QUIET_MILLIS);
      } else if (quiet.hasPassed()) {
        OptionalLong end = node.localWal.search();
        if (end.isPresent()) {
          return end.getAsLong();
        }
      }
    }
    throw new IOException("cannot detach PostgreSQL: it no longer runs as a standby");
  }

  /** The postmaster passes the signal on, so it comes first. */
  private boolean hasHandledReload() throws IOException {
    return node.processes
            .postmaster()
            .filter(one -> ServerProcesses.isAsleep(one.pid()))
            .isPresent()
        && node.processes.ofType("startup").stream().allMatch(ServerProcesses::isAsleep);
  }

  private IOException notReloaded() {
    return new IOException(
        "PostgreSQL did not reload its configuration; look for errors in "
            + node.configuration.userFile());
  }

  private boolean hasNoPrimary() throws IOException, InterruptedException {
    return node.server.row("SHOW primary_conninfo").text(0).isEmpty();
  }

  /** Ends the WAL receiver, even if it is frozen or is connecting to a frozen host. */
  void endReceiver(ServerState state) throws IOException {
    node.processes
        .find(state.receiverPid())
        .ifPresent(pid -> ServerProcesses.signal(pid, Signal.TERM));
  }

  /** Like {@link #endReceiver}, without a connection. Returns whether there was a WAL receiver. */
  boolean endAnyReceiver() throws IOException {
    List<Integer> receivers = node.processes.ofType("walreceiver");
    receivers.forEach(pid -> ServerProcesses.signal(pid, Signal.TERM));
    return !receivers.isEmpty();
  }

  /** Ends a pause, or the transactions for which the replay may be waiting. */
  void unblock(ServerState state) throws IOException, InterruptedException {
    if (state.startup() == ServerState.Startup.CONFLICT) {
      node.server.execute(
          """
          SELECT pg_terminate_backend(pid) FROM pg_stat_get_activity(NULL)
          WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()
            AND (xact_start IS NOT NULL OR backend_xmin IS NOT NULL)\
          """);
    } else if (state.startup() == ServerState.Startup.PAUSED) {
      String problem = restartIfLimitsAreTooLow();
      if (!problem.isEmpty()) {
        throw new IOException(problem);
      }
      node.server.execute("SELECT pg_wal_replay_resume()");
    }
  }

  /**
   * Stops a paused standby whose limits are below its primary's, because it can neither replay nor
   * be promoted. Its next start raises them. Returns the reason, or an empty string.
   */
  String restartIfLimitsAreTooLow() throws IOException, InterruptedException {
    Map<String, Long> required = node.configuration.control().limits();
    Map<String, Long> running = new HashMap<>();
    for (String name : required.keySet()) {
      running.put(name, node.server.row("SHOW " + name).number(0));
    }
    Map<String, Long> missing = ServerSettings.exceeding(required, running);
    if (missing.isEmpty()) {
      return "";
    }
    node.processes
        .postmaster()
        .ifPresent(postmaster -> ServerProcesses.signal(postmaster.pid(), Signal.INT));
    return "replay has stopped, because the primary has higher limits "
        + missing
        + "; restarting with those";
  }
}
