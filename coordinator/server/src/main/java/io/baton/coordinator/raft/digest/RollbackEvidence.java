package io.baton.coordinator.raft.digest;

import io.baton.coordinator.raft.digest.DigestPeers.Progress;
import io.baton.coordinator.raft.digest.DigestPeers.Report;
import io.baton.coordinator.raft.digest.LogHistory.Span;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Keeps the reports of voters that are ahead of this coordinator, until it is clear whether they
 * reveal a rollback. Only a leader can tell, and the voter may stop before there is one.
 * Thread-safe.
 */
public final class RollbackEvidence {
  /** Blocks grants if the cluster is behind a voter with another log. Must not block. */
  public interface Check {
    /**
     * Returns a future that fails if the check must be repeated.
     *
     * @param hasOtherLog is called after a linearizable read
     */
    CompletableFuture<?> run(String voter, Progress progress, BooleanSupplier hasOtherLog);
  }

  private final DigestPeers peers;
  private final Supplier<Progress> own;
  private final Check check;
  private final Map<String, Report> unchecked = new ConcurrentHashMap<>();

  RollbackEvidence(DigestPeers peers, Supplier<Progress> own, Check check) {
    this.peers = peers;
    this.own = own;
    this.check = check;
  }

  void add(String voter, Report report) {
    if (report.progress().revision() > own.get().revision()) {
      unchecked.put(voter, report);
      check(voter, report);
    }
  }

  void checkAgain() {
    unchecked.forEach(this::check);
  }

  private void check(String voter, Report report) {
    var _ =
        check
            .run(voter, report.progress(), isOtherLog(report))
            .thenRun(() -> unchecked.remove(voter, report));
  }

  /**
   * Compares the report with the own history, and with the log, which may reach further back. A
   * voter with another Raft group has been restored, so this is the old half of its cluster.
   */
  private BooleanSupplier isOtherLog(Report report) {
    LogHistory theirs = report.progress().history();
    String group = report.electorate().group();
    List<Span> logged =
        theirs.spans().stream().flatMap(span -> peers.applied(span.lastIndex()).stream()).toList();
    boolean differs =
        !group.equals(peers.electorate().group()) || !theirs.fits(new LogHistory(logged));
    return () -> differs || !theirs.fits(own.get().history());
  }
}
