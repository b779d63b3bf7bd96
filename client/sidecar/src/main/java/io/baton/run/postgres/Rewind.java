package io.baton.run.postgres;

import io.baton.run.postgres.decision.ControlData;
import io.baton.run.postgres.decision.DiscardedWal;
import io.baton.run.postgres.decision.LocalTimelines;
import io.baton.run.postgres.decision.PrimaryState;
import io.baton.run.postgres.decision.Wal;
import io.baton.run.postgres.io.Programs;
import io.baton.run.postgres.io.Request;
import io.baton.run.postgres.io.SavedData;
import io.baton.run.postgres.io.StateFiles;
import io.baton.run.recipe.ProgramRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs {@code pg_rewind} on the stopped server's files. */
record Rewind(Node node, PrimaryServer primary, Request request) {
  /** Fails if {@link #saveDiscardedWal} would find no room. Nothing has changed by then. */
  void requireRoom(PrimaryState state) throws IOException, InterruptedException {
    List<Path> segments = segmentsToSave(DiscardedWal.of(node.data.timelines(), state));
    if (!segments.isEmpty()) {
      SavedData.WAL.requireRoom(node.data.state(), SavedData.sizeOf(segments));
    }
  }

  /**
   * Copies the WAL that the rewind will discard. Links would not do, because {@code pg_rewind}
   * overwrites files in place. After {@link #rehearse}, all of that WAL is in {@code pg_wal}.
   */
  void saveDiscardedWal(PrimaryState state) throws IOException, InterruptedException {
    DiscardedWal discarded = DiscardedWal.of(node.data.timelines(), state);
    List<Path> segments = segmentsToSave(discarded);
    if (!segments.isEmpty()) {
      String script = discarded.script(node.programs.command("pg_waldump").getFirst());
      Path save = SavedData.WAL.save(node.data.state(), segments, "show-wal.sh", script);
      request.log("Saved the WAL that the rewind discards in " + save);
    }
  }

  /** Nearly every crash leaves some WAL behind, but without a commit nobody can miss it. */
  private List<Path> segmentsToSave(DiscardedWal discarded)
      throws IOException, InterruptedException {
    try (WalRecords records = new WalRecords(node.data, node.configuration.control())) {
      if (!records.mayCommitFrom(discarded.fork())) {
        return List.of();
      }
    }
    List<Path> segments = new ArrayList<>();
    for (String name : StateFiles.list(node.data.wal())) {
      if (discarded.isIn(name) && WalRecords.hasSegment(node.data, name, discarded.wal())) {
        segments.add(node.data.wal().resolve(name));
      }
    }
    return segments;
  }

  /**
   * {@code pg_rewind} takes each side's timeline from its last checkpoint, and requires a clean
   * shutdown. Its own crash recovery would remove the WAL that it needs afterwards.
   */
  void prepare(PrimaryState state) throws IOException, InterruptedException {
    if (state.checkpointTimeline() != state.history().newest()) {
      primary.checkpoint(node.configuration.version());
    }
    ControlData control = node.configuration.control();
    LocalTimelines local = node.data.timelines();
    // It also overlooks WAL that pg_control does not cover, unless a checkpoint follows that.
    if (!node.data.controlHeader().state().isShutDown()
        || control.checkpointTimeline() != local.walTimeline()
        || !local.hasDiverged(control.offset(), state)) {
      node.identity.forget();
      ProgramRunner.Result result = node.writeShutdownCheckpoint();
      if (!result.isSuccess()) {
        request.log("Crash recovery of " + node.data + " failed: " + Programs.summary(result));
      }
    }
  }

  /** Returns whether a rewind is possible. Fetches the local WAL that it needs and that is gone. */
  boolean rehearse(Wal wal) throws IOException, InterruptedException {
    while (true) {
      ProgramRunner.Result result = runOn(node.data.path(), "--dry-run");
      Matcher name = Pattern.compile("pg_wal/(" + Wal.SEGMENT_NAME + ")").matcher(result.output());
      if (result.isSuccess()
          || !name.find()
          || Files.exists(node.data.wal().resolve(name.group(1)))
          || !node.archive.fetch(name.group(1), wal)) {
        return hasRewound(result);
      }
    }
  }

  /**
   * Rewinds the files that were taken out, and returns whether they can replay the primary's WAL.
   */
  boolean run() throws IOException, InterruptedException {
    if (!hasRewound(runOn(node.files.outgoing))) {
      return false;
    }
    // If the primary's version of a segment is missing, recovery reads that of an earlier timeline,
    // and would replay the discarded writes in it.
    PrimaryState state = primary.inspect();
    DataDirectory rewound = new DataDirectory(node.files.outgoing);
    for (String name : StateFiles.list(rewound.wal())) {
      if (Wal.isSegment(name) && !state.history().needs(name, state.wal())) {
        Files.delete(rewound.wal().resolve(name));
      }
    }
    StateFiles.sync(rewound.wal());
    // The replay begins at the last common checkpoint. The follow action fetches what is missing.
    Optional<DataDirectory.BackupStart> start = rewound.backupStart();
    return start.isPresent()
        && (!state.lacksWal(start.get().offset()) || node.archive.canRestore());
  }

  private ProgramRunner.Result runOn(Path directory, String... options)
      throws IOException, InterruptedException {
    List<String> command =
        node.programs.command(
            "pg_rewind",
            "--no-ensure-shutdown",
            "--source-server",
            primary.conninfo,
            "-D",
            directory.toString());
    command.addAll(List.of(options));
    // The connection would be idle for long, and the primary or a firewall might close it.
    primary.close();
    return node.programs.run(command, node.role.clientVariables());
  }

  /** {@code pg_rewind} also succeeds if it does not see the divergence. */
  private boolean hasRewound(ProgramRunner.Result result) {
    if (result.isSuccess() && !result.output().contains("no rewind required")) {
      return true;
    }
    request.log(Programs.summary(result));
    return false;
  }
}
