package io.baton.coordinator.raft.digest;

import io.baton.coordinator.service.port.StateVerdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The Raft group, as the state comparison uses it. Voters are identified by their Raft peer ids.
 */
public interface DigestPeers {
  /**
   * The voters of one Raft group. Only coordinators that agree on this compare their digests, so
   * another cluster, a replaced directory or an outdated configuration never forms a majority.
   */
  record Electorate(String group, Set<String> voters) {
    public static final Electorate NONE = new Electorate("", Set.of());

    public Electorate {
      voters = Set.copyOf(voters);
    }
  }

  /** What a voter has applied. */
  record Progress(String clusterId, long revision, LogHistory history) {
    public static final Progress NONE = new Progress("", 0, LogHistory.EMPTY);
  }

  /** A voter's progress, and its recent digests, newest first. */
  record Report(Electorate electorate, String voter, List<StateDigest> digests, Progress progress) {
    public Report {
      digests = digests.stream().limit(DigestRecorder.KEPT_DIGESTS).toList();
    }
  }

  /** Returns this coordinator's id. */
  String self();

  /** Returns the electorate, which has no voters while they are changing. */
  Electorate electorate();

  /** Returns the index of the last applied entry. It is exact only on the core thread. */
  long appliedIndex();

  /** Returns the index of the last committed entry. */
  long committedIndex();

  /** Returns the position of an applied entry, or empty if it is not applied, or was purged. */
  Optional<LogHistory.Span> applied(long index);

  /** Sends a report, and returns the voter's own, or empty if it has none. Blocks briefly. */
  Optional<Report> exchange(String voter, Report own);

  /** Publishes the verdicts by voter in this coordinator's status. */
  void publish(Map<String, StateVerdict> verdicts);
}
