package io.baton.run.postgres;

import io.baton.run.postgres.decision.ClusterState;
import io.baton.run.postgres.decision.ProbeReport;
import io.baton.run.postgres.decision.ServerState;
import io.baton.run.postgres.decision.SlotNames;
import io.baton.run.postgres.decision.StandbyConfirmations;
import io.baton.run.postgres.io.Deadline;
import io.baton.run.postgres.io.Notice;
import io.baton.run.postgres.io.PostmasterPing;
import io.baton.run.postgres.io.Psql;
import io.baton.run.postgres.io.Request;
import io.baton.run.postgres.io.StateFiles;
import io.baton.run.postgres.io.Views;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The probe action. One instance serves all probes of a process, one at a time. */
final class ProbeAction {
  /** The commits that wait are sampled before the offset, and the standbys after it. */
  private static final String WAITERS =
      "SELECT string_agg(backend_xid::text, ' ') FROM pg_stat_get_activity(NULL) WHERE wait_event = 'SyncRep'";

  private static final String STANDBYS =
      """
      SELECT slot_name, flush_lsn - '0/0', replay_lsn - '0/0'
      FROM %s JOIN %s ON pid = active_pid
      WHERE state = 'streaming' AND application_name = slot_name AND flush_lsn IS NOT NULL\
      """
          .formatted(Views.SLOTS, Views.SENDERS);

  private static final String STANDBYS_ARE_OVERRIDDEN =
      "SELECT sourcefile LIKE '%postgresql.auto.conf' FROM pg_settings WHERE name = 'synchronous_standby_names'";

  private final Node node;
  private final ServerHealth health;
  private final PendingWrite pendingWrite;
  private StandbyConfirmations confirmations = new StandbyConfirmations();
  private String startedAt = "";
  private Optional<Deadline> pingedAt = Optional.empty();

  /** The latest reload that is known to have loaded Baton's synchronous standbys. */
  private String verifiedReload = "";

  ProbeAction(Node node) {
    this.node = node;
    health = new ServerHealth(node);
    pendingWrite = new PendingWrite(node);
  }

  ProbeReport run(Request request) throws IOException, InterruptedException {
    if (request.isRunning() && node.server.acceptsConnections()) {
      try {
        return probeRunning(request);
      } catch (IOException e) {
        if (node.server.acceptsConnections() && e instanceof LocalServer.RefusedException) {
          String reason = String.valueOf(e.getMessage());
          Optional<ProbeReport> closed =
              e instanceof LocalServer.LockedException ? probeFiles(reason) : Optional.empty();
          return closed.orElse(ProbeReport.notReady("busy", reason));
        } else if (node.server.acceptsConnections()) {
          throw e;
        }
      }
    }
    Optional<ServerProcesses.Postmaster> postmaster = node.processes.postmaster();
    Optional<ProbeReport> closed =
        request.isRunning() && postmaster.filter(ServerProcesses.Postmaster::isStarting).isPresent()
            ? probeFiles(Notice.OPEN_TRANSACTION.read(node.data.state()))
            : Optional.empty();
    if (closed.isPresent()) {
      return closed.get();
    } else if (postmaster.isPresent()) {
      return request.isRunning()
          ? ProbeReport.notReady("stopped", "PostgreSQL is " + postmaster.get().lockFile().status())
          : ProbeReport.notReady("busy", "another program has started PostgreSQL");
    } else if (!node.files.hasDatabase()) {
      return ProbeReport.notReady(
          request.isRunning() ? "stopped" : "empty",
          node.data + " has no database yet; waiting for a primary to clone");
    }
    DataDirectory.ControlHeader control = node.data.controlHeader();
    return control.state() == ClusterState.SHUT_DOWN && node.identity.isOwn()
        ? ProbeReport.shutDown(node.identity.read(), control.checkpoint())
        : ProbeReport.notReady("stopped", "PostgreSQL is not running");
  }

  /** The first result is not reported, because most servers accept connections a probe later. */
  private Optional<ProbeReport> probeFiles(String warning)
      throws IOException, InterruptedException {
    boolean lasts = node.localWal.lastEnd().isPresent();
    OptionalLong end = node.localWal.search();
    if (!lasts || end.isEmpty()) {
      return Optional.empty();
    }
    boolean streaming = !node.processes.ofType("walreceiver +streaming").isEmpty();
    return Optional.of(
        ProbeReport.closed(node.identity.read(), end.getAsLong(), streaming)
            .withWarnings(List.of(warning)));
  }

  private ProbeReport probeRunning(Request request) throws IOException, InterruptedException {
    ping();
    node.gate.guardOtherStarts();
    boolean overridden = node.configuration.removeOverrides();
    if (overridden) {
      request.log("Removed a setting that Baton manages from postgresql.auto.conf");
      node.reloader.reload();
    }
    Set<String> waiters = Set.copyOf(node.server.row(WAITERS).words(0));
    ServerState state = node.server.state();
    if (!state.startedAt().equals(startedAt)) {
      startedAt = state.startedAt();
      confirmations = new StandbyConfirmations();
    }
    health.examine(state, request);
    if (!overridden && !health.isLocked() && hasLoadedOverride(state)) {
      request.log("ALTER SYSTEM has overridden synchronous_standby_names; reloading Baton's value");
      node.reloader.reload();
      overridden = true;
    }
    // An override may have let commits skip the standbys, so they must rejoin the in-sync set.
    ProbeReport report =
        state.inRecovery()
            ? probeReplica(state, request)
            : ProbeReport.primary(
                state,
                node.identity.read(),
                node.data.controlHeader().checkpoint(),
                overridden ? Map.of() : standbyOffsets(state, waiters, request));
    return report
        .withWarnings(health.warnings())
        .withPendingSettings(health.pendingSettings(state))
        .withPendingWrite(state.inRecovery() ? "" : pendingWrite.find(state.flushed()));
  }

  /**
   * With {@code log_connections}, each ping is a line in the log. A postmaster that is stopped or
   * waits for a disk is not asleep, so the others are then pinged only once a minute.
   */
  private void ping() throws IOException, InterruptedException {
    boolean isQuiet =
        health.logsConnections()
            && node.processes
                .postmaster()
                .filter(postmaster -> ServerProcesses.isSleeping(postmaster.pid()))
                .isPresent();
    if (pingedAt.filter(time -> time.millisSince() < (isQuiet ? 60_000 : 900)).isEmpty()) {
      ServerProcesses.LockFile file = node.processes.lockFile();
      PostmasterPing.requireResponse(file.host(), file.port());
      pingedAt = Optional.of(Deadline.now());
    }
  }

  /** An override stays in effect after {@code ALTER SYSTEM RESET}, until a reload succeeds. */
  private boolean hasLoadedOverride(ServerState state) throws InterruptedException {
    if (state.inRecovery() || state.configuredAt().equals(verifiedReload)) {
      return false;
    }
    try {
      if (node.server.rowsInNewSession(STANDBYS_ARE_OVERRIDDEN).get(0).flag(0)) {
        return true;
      }
      verifiedReload = state.configuredAt();
    } catch (IOException noFreeConnection) {
      // That must not fail the probe of a working primary. The next probe tries again.
    }
    return false;
  }

  private Map<String, Long> standbyOffsets(ServerState state, Set<String> waiters, Request request)
      throws IOException, InterruptedException {
    Map<String, StandbyConfirmations.Confirmed> standbys = new HashMap<>();
    for (Psql.Row row : node.server.rows(STANDBYS)) {
      for (String member : request.words("BATON_STANDBYS")) {
        if (SlotNames.of(member).equals(row.text(0))) {
          standbys.put(member, new StandbyConfirmations.Confirmed(row.number(1), row.number(2)));
        }
      }
    }
    return confirmations.onSample(
        standbys,
        request.words("BATON_SYNC_STANDBYS"),
        waiters,
        state.flushed(),
        health.waitsForApply());
  }

  private ProbeReport probeReplica(ServerState state, Request request)
      throws IOException, InterruptedException {
    String obstacle = "";
    if (state.startup() == ServerState.Startup.PAUSED) {
      obstacle = new Replay(node).restartIfLimitsAreTooLow();
    }
    if (!obstacle.isEmpty()) {
      request.log(obstacle);
    } else if (health.isDiskFull()) {
      obstacle = "the disk is full";
    } else if (!health.canReload()) {
      obstacle = "PostgreSQL cannot reload its configuration";
    }
    return ProbeReport.replica(
        state, node.identity.read(), hasReplayedLocalWal(node.data, state), obstacle);
  }

  /** Remembers the end of the local WAL, because the evidence disappears during each retry. */
  static boolean hasReplayedLocalWal(DataDirectory data, ServerState state) throws IOException {
    Path file = data.state("replayed");
    if (!state.showsEndOfLocalWal()) {
      return StateFiles.readLine(file).equals(state.startedAt());
    } else if (state.received() == 0) {
      try {
        StateFiles.write(file, state.startedAt() + "\n");
      } catch (IOException diskIsFull) {
        // The next sample most likely has the evidence again.
      }
    }
    return true;
  }
}
