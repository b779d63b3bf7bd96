package io.baton.run.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.run.postgres.decision.SlotNames;
import io.baton.run.postgres.decision.Wal;
import io.baton.run.postgres.io.Deadline;
import io.baton.run.postgres.io.Notice;
import io.baton.run.postgres.io.Programs;
import io.baton.run.postgres.io.Psql;
import io.baton.run.postgres.io.StateFiles;
import io.baton.run.recipe.ProgramRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Releases the commits of a primary that needs no standby any more, until PostgreSQL knows that.
 *
 * <p>Commits wait until the checkpointer has published that the list of standbys is empty, and it
 * does not reload while it syncs files. Meanwhile, the list names a local {@code pg_receivewal}.
 * That gets only WAL which the server has flushed, so it adds nothing to what a commit promises.
 *
 * <p>It connects as the other members do, or else through the local socket. Both are tried in
 * advance, so that a missing rule is a warning before a failover. Used by one thread.
 */
final class LocalStandby implements Upkeep.Chore {
  static final String NAME = SlotNames.PREFIX + "_local";

  /** The server may log each check. A reload, which can change the rules, causes one too. */
  private static final long CHECK_SECONDS = 3_600;

  private static final long RECHECK_SECONDS = 10;

  private static final String ACTIVITY =
      """
      SELECT bool_or(backend_type = 'checkpointer' AND %s), bool_or(wait_event = 'SyncRep')
        FROM pg_stat_get_activity(NULL)\
      """
          .formatted(StandbysAction.IS_IDLE);

  private final Node node;
  private final Path directory;
  private volatile @Nullable Process receiver;
  private boolean usesLocalSocket;
  private Deadline nextCheck = Deadline.now();

  /** When the server had loaded the configuration with which the latest check has passed. */
  private String passedWith = "";

  private Deadline passedUntil = Deadline.now();

  LocalStandby(Node node) {
    this.node = node;
    directory = node.data.state(DataDirectory.PRIVATE + "local-standby");
  }

  @Override
  public boolean step() throws IOException, InterruptedException {
    Process running = receiver;
    boolean needed = false;
    if (StateFiles.readLine(node.data.state(StandbysAction.IN_EFFECT)).equals("()")) {
      Psql.Row activity = node.server.row(ACTIVITY);
      needed = !activity.flag(0) && (running != null || activity.flag(1));
    }
    if (node.configuration.writeWithoutStandbys(needed ? NAME : "")) {
      node.reloader.reload();
    }
    if (running == null && !needed) {
      checkConnection();
    } else if (running == null) {
      receiver = start();
    } else if (needed && running.isAlive()) {
      deleteCompleteSegments();
    } else {
      stop(running, needed);
    }
    return false;
  }

  /** Begins with the way that has worked, because the server logs each failure. */
  private void checkConnection() throws IOException, InterruptedException {
    if (!nextCheck.hasPassed()) {
      return;
    }
    nextCheck = Deadline.inSeconds(RECHECK_SECONDS);
    String loadedAt = node.server.row("SELECT pg_conf_load_time()").text(0);
    if (loadedAt.equals(passedWith) && !passedUntil.hasPassed()) {
      return;
    } else if (!node.server.catalogLock().isEmpty()) {
      return; // Each blocked login would occupy a WAL sender.
    }
    String problem = "";
    ProgramRunner.Result first = node.programs.tryReplication(conninfo(), variables());
    if (!first.isSuccess()) {
      usesLocalSocket = !usesLocalSocket;
      ProgramRunner.Result second = node.programs.tryReplication(conninfo(), variables());
      if (!second.isSuccess()) {
        problem =
            "commits can wait for a checkpoint after a failover, because the server refuses replication connections from its own node: "
                + Programs.summary(usesLocalSocket ? first : second);
      }
    }
    Notice.LOCAL_STANDBY.write(node.data.state(), problem);
    passedWith = problem.isEmpty() ? loadedAt : "";
    passedUntil = Deadline.inSeconds(CHECK_SECONDS);
    nextCheck = Deadline.inSeconds(RECHECK_SECONDS);
  }

  private String conninfo() throws IOException {
    return usesLocalSocket ? node.server.conninfo() : node.role.ownConninfo();
  }

  private Map<String, String> variables() {
    return usesLocalSocket ? node.programs.clientVariables() : node.role.clientVariables();
  }

  private Process start() throws IOException {
    StateFiles.deleteTree(directory);
    Files.createDirectories(directory);
    String conninfo = conninfo() + " application_name=" + NAME;
    List<String> command =
        node.programs.command(
            "pg_receivewal",
            "--synchronous",
            "--no-loop",
            "--no-password",
            "-D",
            directory.toString(),
            "-d",
            conninfo);
    return node.programs.start(command, variables());
  }

  private void deleteCompleteSegments() throws IOException {
    for (String name : StateFiles.list(directory)) {
      if (Wal.isSegment(name)) {
        Files.delete(directory.resolve(name));
      }
    }
  }

  private void stop(Process running, boolean hasFailed) throws IOException, InterruptedException {
    String output = hasFailed ? new String(running.getInputStream().readAllBytes(), UTF_8) : "";
    receiver = null;
    running.destroyForcibly().waitFor();
    StateFiles.deleteTree(directory);
    if (hasFailed) {
      usesLocalSocket = !usesLocalSocket;
      throw new IOException(
          "Commits wait for the end of a checkpoint, because pg_receivewal has failed: "
              + output.strip().replaceAll("\\s+", " "));
    }
  }

  @Override
  public void close() {
    Process running = receiver;
    if (running != null) {
      running.destroyForcibly();
    }
  }
}
