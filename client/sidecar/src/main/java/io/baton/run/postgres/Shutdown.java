package io.baton.run.postgres;

import io.baton.run.os.Descendants;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.Signal;
import io.baton.run.postgres.decision.ClusterState;
import io.baton.run.postgres.decision.SlotNames;
import io.baton.run.postgres.decision.WalConsumer;
import io.baton.run.postgres.io.Deadline;
import io.baton.run.postgres.io.Psql;
import io.baton.run.postgres.io.Request;
import io.baton.run.postgres.io.StateFiles;
import io.baton.run.postgres.io.Views;
import io.baton.run.postgres.slots.SlotHandover;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The demote action, and the end of servers that the recipe has not started.
 *
 * <p>A primary can only become a standby by a restart. A fast shutdown ends all sessions, writes a
 * checkpoint, and sends the remaining WAL to its consumers. It would also wait for the archiver,
 * whose files the {@link WalSpool} takes over instead.
 */
final class Shutdown {
  private static final long CHECKPOINT_SECONDS = 30;
  private static final long ARCHIVE_COMMAND_SECONDS = 10;
  private static final long FOREIGN_SECONDS = 10;

  /** How long the archiver may go on if no successor waits. */
  private static final long DRAIN_MILLIS = 20_000;

  /** How much a WAL sender had read, and since when. */
  private record Progress(String bytesRead, Deadline since) {}

  private final Node node;
  private final Request request;

  /** The clients of the WAL senders, by the server's PID. An unknown one counts as a member. */
  private final Map<Integer, WalConsumer> consumers = new HashMap<>();

  private final Map<Integer, Progress> progress = new HashMap<>();
  private boolean drainsArchive;

  Shutdown(Node node, Request request) {
    this.node = node;
    this.request = request;
  }

  void demote() throws IOException, InterruptedException {
    Optional<ServerProcesses.Postmaster> postmaster = node.processes.postmaster();
    if (postmaster.isEmpty()) {
      node.processes.all().forEach(pid -> ServerProcesses.signal(pid, Signal.KILL));
      return;
    }
    node.processes.all().forEach(Signal.CONT::sendTo);
    try {
      if (postmaster.get().isReady() && !node.server.state().inRecovery()) {
        prepare();
      }
    } catch (IOException e) {
      request.log("Stopping without preparation: " + e.getMessage());
    }
    stop(postmaster.get().pid(), Deadline.never());
  }

  /** Does the slow parts of the shutdown while the server still accepts writes. */
  private void prepare() throws IOException, InterruptedException {
    for (Psql.Row sender :
        node.server.rows(
            """
            SELECT pid, CASE WHEN starts_with(slot_name, '%s') THEN 'MEMBER'
                             WHEN slot_type = 'logical' THEN 'LOGICAL' ELSE 'PHYSICAL' END
            FROM %s LEFT JOIN %s ON pid = active_pid\
            """
                .formatted(SlotNames.PREFIX, Views.SENDERS, Views.SLOTS))) {
      consumers.put((int) sender.number(0), WalConsumer.valueOf(sender.text(1)));
    }
    drainsArchive = !consumers.containsValue(WalConsumer.MEMBER);
    List<Integer> archivers = drainsArchive ? List.of() : stopArchiver();
    Deadline deadline = Deadline.inSeconds(ARCHIVE_COMMAND_SECONDS);
    if (!request.get("BATON_PREPARED").equals("yes")) {
      node.server.execute("CHECKPOINT", CHECKPOINT_SECONDS);
      SlotHandover.await(node.server::rows);
    }
    Deadline start = Deadline.now();
    while (!deadline.hasPassed()
        && (drainsArchive
            ? !node.spool.names().isEmpty()
            : archivers.stream().anyMatch(Shutdown::hasChild))) {
      start.pause();
    }
  }

  /**
   * Makes the archiver finish its current file, and begin no other. A command that is killed would
   * leave an incomplete file in the archive.
   */
  private List<Integer> stopArchiver() throws IOException {
    List<Integer> archivers = node.processes.ofType("archiver");
    archivers.forEach(pid -> ServerProcesses.signal(pid, Signal.TERM));
    return archivers;
  }

  private static boolean hasChild(int pid) {
    return !Descendants.childrenOf(pid).isEmpty();
  }

  /**
   * Stops whatever runs in the data directory, and removes what a killed server has left behind.
   */
  void stopForeignServer() throws IOException, InterruptedException {
    Optional<ServerProcesses.Postmaster> postmaster = node.processes.postmaster();
    if (postmaster.isPresent()) {
      request.log(
          "Stopping PID " + postmaster.get().pid() + ", a server that another program has started");
      stop(postmaster.get().pid(), Deadline.inSeconds(FOREIGN_SECONDS));
    }
    // The children of a killed postmaster can still commit, and keep the shared memory in use.
    ServerProcesses.LockFile stale = node.processes.lockFile();
    Deadline start = Deadline.now();
    for (List<Integer> left = node.processes.all(); !left.isEmpty(); left = node.processes.all()) {
      left.forEach(pid -> ServerProcesses.signal(pid, Signal.KILL));
      start.pause();
      stale = node.processes.lockFile();
    }
    // Lock files prevent a start if another process has reused the PID. One that has just changed
    // belongs to a server that is starting.
    Path file = node.data.resolve("postmaster.pid");
    if (Files.exists(file)
        && node.processes.all().isEmpty()
        && node.processes.lockFile().equals(stale)) {
      Files.deleteIfExists(file);
      Path socketLock = Path.of(stale.host(), ".s.PGSQL." + stale.port() + ".lock");
      if (socketLock.isAbsolute() && StateFiles.read(socketLock).startsWith(stale.pid() + "\n")) {
        Files.deleteIfExists(socketLock);
      }
    }
  }

  private void stop(int postmaster, Deadline deadline) throws IOException, InterruptedException {
    node.server.close();
    ServerProcesses.signal(postmaster, Signal.INT);
    Deadline start = Deadline.now();
    ClusterState phase = ClusterState.STARTING_UP;
    Deadline phaseStart = start;
    Deadline lastLogical = start;
    for (Deadline nextLook = Deadline.inMillis(100);
        node.processes.isServerProcess(postmaster) && !deadline.hasPassed();
        start.pause()) {
      ClusterState current = node.data.controlHeader().state();
      if (current != phase) {
        phase = current;
        phaseStart = Deadline.now();
      }
      if (nextLook.hasPassed()) {
        nextLook = Deadline.inMillis(100);
        List<Integer> senders = node.processes.ofType("walsender");
        if (senders.stream().anyMatch(pid -> consumerOf(pid) == WalConsumer.LOGICAL)) {
          lastLogical = Deadline.now();
        }
        endSlowSenders(senders, phase, phaseStart.millisSince(), lastLogical.millisSince());
        if (phase.isShutDown() && senders.isEmpty()) {
          endSlowArchiver(postmaster, phaseStart.millisSince());
        }
      }
    }
  }

  private WalConsumer consumerOf(int pid) {
    return consumers.getOrDefault(ServerProcesses.serverPidOf(pid), WalConsumer.MEMBER);
  }

  /** The other senders wait for the logical ones, which is not their fault. */
  private void endSlowSenders(
      List<Integer> senders, ClusterState phase, long phaseMillis, long aloneMillis) {
    for (int pid : senders) {
      String bytesRead = ProcessInfo.read(pid, "io").lines().findFirst().orElse("");
      Progress latest =
          progress.compute(
              pid,
              (key, old) ->
                  old != null && old.bytesRead().equals(bytesRead)
                      ? old
                      : new Progress(bytesRead, Deadline.now()));
      WalConsumer consumer = consumerOf(pid);
      long waitedMillis =
          consumer == WalConsumer.LOGICAL ? phaseMillis : Math.min(phaseMillis, aloneMillis);
      if (consumer.hasDelayedTooLong(phase, waitedMillis, latest.since().millisSince())) {
        ServerProcesses.signal(pid, Signal.TERM);
      }
    }
  }

  private void endSlowArchiver(int postmaster, long waitedMillis) throws IOException {
    long overdueMillis = waitedMillis - (drainsArchive ? DRAIN_MILLIS : 0);
    if (overdueMillis >= 5_000) {
      ServerProcesses.signal(postmaster, Signal.QUIT);
    } else if (overdueMillis >= 0) {
      var _ = stopArchiver();
    }
  }
}
