package io.baton.run.postgres;

import io.baton.run.postgres.decision.LocalTimelines;
import io.baton.run.postgres.decision.PrimaryState;
import io.baton.run.postgres.decision.Repair;
import io.baton.run.postgres.decision.Wal;
import io.baton.run.postgres.io.Request;
import io.baton.run.postgres.io.SavedData;
import io.baton.run.postgres.io.StateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The follow action while the server is stopped: rewinds or clones the database. */
final class RepairAction {
  private final Node node;
  private final PrimaryServer primary;
  private final Request request;
  private final DataDirectory data;
  private final DatabaseFiles files;

  RepairAction(Node node, PrimaryServer primary, Request request) {
    this.node = node;
    this.primary = primary;
    this.request = request;
    data = node.data;
    files = node.files;
  }

  void run() throws IOException, InterruptedException {
    boolean reclone = request.get("BATON_RECLONE").equals("yes");
    Files.createDirectories(data.state());
    new Shutdown(node, request).stopForeignServer();
    if (files.isInstalling()) {
      files.finishInstallation(request);
      if (!reclone) {
        return;
      }
    }
    PrimaryState state = primary.inspect();
    if (!files.hasDatabase()) {
      if (!reclone
          && Files.exists(files.outgoing)
          && !StateFiles.readLine(data.state("system")).equals(Long.toString(state.system()))) {
        throw new IOException(
            "refusing to follow %s: its system identifier differs from that of the files in %s"
                .formatted(primary.name, files.outgoing));
      }
      cloneDatabase();
      return;
    }
    TimelineNumbers.removeUnusedPlaceholders(data);
    switch (reclone ? Repair.CLONE : choose(state)) {
      case NONE ->
          request.log(
              "The data in "
                  + data
                  + " needs no rewind. If PostgreSQL does not start, its log has the reason");
      case TRIM -> trim(state);
      case REWIND -> rewind(state);
      case CLONE -> cloneDatabase();
    }
  }

  private Repair choose(PrimaryState state) throws IOException, InterruptedException {
    primary.requireSameSystem(state);
    Repair repair =
        Repair.choose(
            StateFiles.readLine(data.state("repair")),
            request.get("BATON_PRIMARY_EPOCH"),
            data.timelines(),
            node.configuration.control().offset(),
            state);
    if (repair.replacesData() && node.identity.isNewcomer()) {
      throw primary.refuseNewcomer("it would need a " + repair);
    }
    return repair;
  }

  private void trim(PrimaryState state) throws IOException {
    long offset = Long.parseLong(StateFiles.readLine(data.state("trim-at")));
    Optional<IncompleteRecord> rest = IncompleteRecord.at(offset, data, state);
    if (rest.isPresent()) {
      rest.get().erase();
      request.log("Erased the incomplete record in " + rest.get().file());
    }
  }

  private void begin(PrimaryState state) throws IOException, InterruptedException {
    StateFiles.writeDurably(data.state("system"), state.system() + "\n");
    primary.prepareSlot(state);
  }

  private void rewind(PrimaryState state) throws IOException, InterruptedException {
    request.log("Rewinding " + data + " to the history of " + primary.name);
    Rewind rewind = new Rewind(node, primary, request);
    rewind.requireRoom(state);
    begin(state);
    rewind.prepare(state);
    keepUnarchivedWal(state);
    // A failed rewind leaves the files unusable, so a dry run comes first.
    if (rewind.rehearse(state.wal())) {
      rewind.saveDiscardedWal(state);
      takeOut();
      if (rewind.run()) {
        install(files.outgoing, primary.inspect());
        request.log("Rewound " + data);
        return;
      }
    }
    request.log("Cannot rewind " + data + "; falling back to a base backup");
    cloneDatabase();
  }

  /**
   * The present files stay in place until the copy is complete, because the primary can fail
   * meanwhile.
   */
  private void cloneDatabase() throws IOException, InterruptedException {
    PrimaryState state = primary.inspect();
    request.log("Cloning " + primary.name + " into " + data);
    boolean unused = files.hasDatabase() && node.identity.isUnusedClone();
    List<Path> old = SavedData.DATABASE.in(data.state());
    // The first old copy only has to fit. It then tells the size of the next one.
    if (!old.isEmpty() && !unused && (files.hasDatabase() || Files.exists(files.outgoing))) {
      SavedData.DATABASE.requireRoom(data.state(), SavedData.sizeOf(List.of(old.getLast())));
    }
    begin(state);
    // The previous clone could not follow, perhaps because the backup is too old.
    new Download(node, primary, request).run(state, !unused);
    if (files.hasDatabase()) {
      keepUnarchivedWal(state);
    }
    takeOut();
    if (unused) {
      // It has no data of its own, and retries must not accumulate such copies.
      files.delete(files.outgoing);
    }
    install(files.download, state);
    node.identity.markUnusedClone();
    request.log("Cloned " + primary.name);
  }

  /** Moves the WAL that the archive still needs out of the way of a rewind or a clone. */
  private void keepUnarchivedWal(PrimaryState state) throws IOException, InterruptedException {
    if (!data.readyFiles().isEmpty()
        && !node.configuration.userSetting("archive_mode").equals("off")) {
      node.spool.takeReadyFiles();
    }
    List<String> names = node.spool.names();
    if (names.isEmpty()) {
      return;
    }
    LocalTimelines local = data.timelines();
    boolean sameSystem = data.controlHeader().system() == state.system();
    for (String name : names) {
      if (!sameSystem || !local.mayArchive(name, state)) {
        request.log("Not archiving " + name + ", which is not in the history of " + primary.name);
        node.spool.release(name);
      }
    }
    if (sameSystem) {
      long redo = state.wal().segmentAt(node.configuration.control().redo());
      node.spool.unlink(name -> !Wal.isSegment(name) || state.wal().segmentOf(name) >= redo);
    }
  }

  private void takeOut() throws IOException, InterruptedException {
    node.identity.forget();
    node.unlogged.discard();
    new Shutdown(node, request).stopForeignServer();
    files.disable();
    // Another program may have started a server just before that.
    new Shutdown(node, request).stopForeignServer();
    files.takeOut();
  }

  private void install(Path database, PrimaryState state) throws IOException, InterruptedException {
    StateFiles.write(data.state("repair"), "\n");
    for (String name :
        List.of("promoted-by-hand", ArchiveHandover.PENDING, ArchiveHandover.RESPONSIBLE)) {
      Files.deleteIfExists(data.state(name));
    }
    data.savePromotions(state.promotions());
    node.identity.admit();
    // These are the primary's files, which it archives itself.
    DataDirectory copy = new DataDirectory(database);
    for (String name : copy.readyFiles()) {
      copy.markArchived(name);
    }
    files.beginInstallation(database);
    files.finishInstallation(request);
  }
}
