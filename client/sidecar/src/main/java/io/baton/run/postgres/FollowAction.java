package io.baton.run.postgres;

import io.baton.run.postgres.decision.ControlData;
import io.baton.run.postgres.decision.PrimaryState;
import io.baton.run.postgres.decision.Repair;
import io.baton.run.postgres.decision.ServerState;
import io.baton.run.postgres.io.Deadline;
import io.baton.run.postgres.io.Notice;
import io.baton.run.postgres.io.Request;
import io.baton.run.postgres.io.StateFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The follow action on a running server. Only evidence leads to a rewind or a clone; a timeout
 * merely fails the action, which is retried.
 */
final class FollowAction {
  private static final long PATIENCE_SECONDS = 10;

  private final Node node;
  private final ArchiveHandover handover;
  private final PrimaryServer primary;
  private final Request request;
  private final Replay replay;
  private final WalComparison comparison;

  FollowAction(Node node, ArchiveHandover handover, PrimaryServer primary, Request request) {
    this.node = node;
    this.handover = handover;
    this.primary = primary;
    this.request = request;
    replay = new Replay(node);
    comparison = new WalComparison(node, primary, request);
  }

  /** Returns the reason if the server must be stopped for a repair. */
  Optional<String> run() throws IOException, InterruptedException {
    try {
      follow();
      return Optional.empty();
    } catch (RepairNeededException e) {
      replay.beginDetach();
      if (e.repair.replacesData() && node.identity.isNewcomer()) {
        throw primary.refuseNewcomer(String.valueOf(e.getMessage()));
      }
      StateFiles.write(
          node.data.state("repair"), e.repair.request(request.get("BATON_PRIMARY_EPOCH")) + "\n");
      String reason =
          "A " + e.repair + " is needed to follow " + primary.name + ": " + e.getMessage();
      request.log(reason);
      return Optional.of(reason);
    }
  }

  private void follow() throws IOException, InterruptedException, RepairNeededException {
    String upstream = primary.conninfo + " application_name=" + primary.slot;
    PrimaryState state = primary.inspect();
    primary.requireSameSystem(state);
    awaitPostmaster();
    if (node.identity.isNewcomer()) {
      comparison.requireSameWal(endOfOwnWal(), state);
    }
    node.unlogged.discard();
    if (node.data.timelines().firstCollision(state).isPresent()) {
      throw new RepairNeededException(
          Repair.CLONE, "this copy and the primary have different timelines with the same number");
    }
    if (node.configuration.upstream().equals(upstream)
        && state.slot() == PrimaryState.Slot.STREAMING
        && sample()
            .filter(own -> own.streamingTimeline() == state.history().newest())
            .isPresent()) {
      node.data.savePromotions(state.promotions());
    } else {
      // The comparison comes first, because a diverged standby would confirm offsets of WAL that it
      // does not have.
      replay.beginDetach();
      Deadline start = Deadline.now();
      while (replay.endAnyReceiver() || !comparison.canStream(sample(), state)) {
        start.pause();
      }
      node.data.savePromotions(state.promotions());
      primary.prepareSlot(state);
      comparison.markAttached();
      node.configuration.writeUpstream(upstream, primary.slot);
      node.reloader.reload();
      awaitStreaming();
    }
    dropSlotsOfFormerPrimary();
    if (handover.isNeeded()) {
      handover.record(primary.inspectArchive(), upstream);
    }
    if (node.identity.read().isEmpty()) {
      node.identity.assign();
    }
    node.identity.admit();
    try {
      // A planned move may choose this member as soon as it follows.
      PrimaryComparison.compare(node, primary);
    } catch (IOException repeatedByTheUpkeep) {
      request.log(PostgresRecipe.describe(repeatedByTheUpkeep));
    }
  }

  /** Only a former primary, which has an ID, can have written beyond what its files say. */
  private long endOfOwnWal() throws IOException, InterruptedException {
    for (Deadline start = Deadline.now(); ; start.pause()) {
      Optional<ServerState> own = sample().filter(ServerState::isOutOfWal);
      ControlData control = node.configuration.control();
      if (own.isPresent()) {
        return own.get().replayed();
      } else if (!node.identity.isOwn() || control.isRestoringBackup()) {
        return control.lastKnownRecordBoundary();
      }
      OptionalLong end = node.localWal.search();
      if (end.isPresent()) {
        return end.getAsLong();
      }
    }
  }

  private void awaitPostmaster() throws IOException, InterruptedException {
    Deadline start = Deadline.now();
    // It handles signals once it has started a child.
    while (!node.server.acceptsConnections()
        && (node.processes.postmaster().isEmpty() || node.processes.all().size() < 2)) {
      if (start.millisSince() > PATIENCE_SECONDS * 1_000) {
        throw failure("the local server is not running");
      }
      start.pause();
    }
  }

  /**
   * Samples the standby, or returns empty if it does not accept connections yet, or has replayed a
   * lock on a catalog. A standby changes its primary only after it has replayed the WAL that it
   * has, so nothing may hold up the replay.
   */
  private Optional<ServerState> sample() throws IOException, InterruptedException {
    if (!node.processes
        .postmaster()
        .orElseThrow(() -> failure("the local server has stopped"))
        .isReady()) {
      return Optional.empty();
    }
    ServerState own;
    try {
      own = node.server.state();
    } catch (LocalServer.LockedException releasedOnlyByMoreWal) {
      awaitEndOfWal();
      return Optional.empty();
    }
    if (!own.inRecovery()) {
      throw failure("the local server is a primary");
    } else if (!own.isStreaming()) {
      replay.unblock(own);
    }
    return Optional.of(own);
  }

  /** Without a connection, only the files show whether the copy has diverged. */
  private void awaitEndOfWal() throws IOException, InterruptedException {
    Deadline start = Deadline.now();
    while (node.localWal.search().isEmpty()
        && node.localWal.isStandby()
        && node.identity.isOwn()
        && !node.configuration.control().isRestoringBackup()) {
      start.pause();
    }
  }

  private void awaitStreaming() throws IOException, InterruptedException, RepairNeededException {
    Deadline start = Deadline.now();
    Deadline patience = Deadline.inSeconds(PATIENCE_SECONDS);
    while (true) {
      start.pause();
      PrimaryState state = primary.inspect();
      Optional<ServerState> own = sample();
      if (state.slot() == PrimaryState.Slot.STREAMING
          && own.filter(ServerState::isStreaming).isPresent()
          && !node.data.timelines().hasDiverged(own.get().replayed(), state)) {
        return;
      }
      if (state.slot() == PrimaryState.Slot.STREAMING && own.isEmpty()) {
        explainClosedServer();
      }
      long fetched = comparison.lastFetchedSegment();
      var _ = comparison.canStream(own, state);
      if (comparison.lastFetchedSegment() != fetched) {
        patience = Deadline.inSeconds(PATIENCE_SECONDS);
      } else if (patience.hasPassed()) {
        explainDelay(state);
        Thread.sleep(1_000);
      }
    }
  }

  /** A consistent standby that streams opens as soon as it knows the primary's transactions. */
  private void explainClosedServer() throws IOException, InterruptedException {
    if (node.localWal.lastEnd().isPresent()) {
      Notice.OPEN_TRANSACTION.write(
          node.data.state(),
          "it accepts no connections until a transaction with many savepoints ends on the primary"
              + primary.oldestTransaction().map(one -> ", where the oldest is " + one).orElse(""));
    }
  }

  /** Fails unless the standby is still replaying, which can take long. */
  private void explainDelay(PrimaryState state)
      throws IOException, InterruptedException, RepairNeededException {
    if (state.slot() == PrimaryState.Slot.UNUSABLE) {
      primary.prepareSlot(state);
    }
    primary.requireReplication();
    Optional<ServerState> own = sample().filter(ServerState::isOutOfWal);
    if (own.isPresent() && state.lacksWal(own.get().replayed())) {
      throw new RepairNeededException(
          Repair.CLONE, "the WAL from the archive does not continue this copy");
    } else if (own.isPresent()) {
      throw new IOException(
          "PostgreSQL does not stream from " + primary.name + "; its log has the reason");
    }
  }

  /** These slots would retain WAL forever. A logical one also blocks the copy of the primary's. */
  private void dropSlotsOfFormerPrimary() throws IOException, InterruptedException {
    List<String> selections = new ArrayList<>(List.of(StandbysAction.MEMBER_SLOTS));
    if (node.configuration.version() >= 17) {
      String names =
          primary
              .query("SELECT string_agg(slot_name, ',') FROM pg_replication_slots WHERE failover")
              .get(0)
              .text(0);
      selections.add(
          "pg_replication_slots WHERE failover AND NOT synced AND slot_name = ANY ('{"
              + names
              + "}')");
    }
    for (String slots : selections) {
      node.server.execute(
          "SELECT pg_terminate_backend(active_pid, 2000) FROM %s \\; SELECT pg_drop_replication_slot(slot_name) FROM %1$s"
              .formatted(slots));
    }
  }

  private IOException failure(String reason) {
    return new IOException("cannot follow " + primary.name + ": " + reason);
  }
}
