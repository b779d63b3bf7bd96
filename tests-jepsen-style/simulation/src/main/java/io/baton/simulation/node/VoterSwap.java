package io.baton.simulation.node;

import io.baton.simulation.platform.SimScheduler;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of a membership change, as in Ratis. The incoming voter catches up as a
 * learner. The leader then commits a joint configuration, followed by the final one. A new leader
 * forgets the learner, but completes a joint configuration that it finds in its log.
 */
final class VoterSwap {
  private static final int CAUGHT_UP_ENTRIES = 10;
  private static final long LEARNER_TIMEOUT_NANOS = 10 * SimScheduler.SECOND;

  private final RaftLog log;
  private final FollowerProgress followers;
  private @Nullable Voter learner;
  private @Nullable Runnable onCommitted;

  VoterSwap(RaftLog log, FollowerProgress followers) {
    this.log = log;
    this.followers = followers;
  }

  boolean isInProgress(long commit) {
    return learner != null || log.voters().isJoint() || log.voters().index() > commit;
  }

  void begin(Voter incoming, long now, Runnable then) {
    onCommitted = then;
    if (!log.voters().current().contains(incoming)) {
      learner = incoming;
      followers.reset(incoming, now);
    }
  }

  void abandon() {
    learner = null;
    onCommitted = null;
  }

  /** Returns the voters and the learner. */
  List<Voter> peers() {
    List<Voter> voters = log.voters().all();
    return learner == null ? voters : Stream.concat(voters.stream(), Stream.of(learner)).toList();
  }

  /** Takes the next step, and returns the configuration to append, if any. */
  @Nullable VoterSet advance(long commit, long now) {
    VoterSet voters = log.voters();
    Voter incoming = learner;
    if (incoming != null) {
      if (followers.match(incoming) >= Math.max(voters.index(), commit - CAUGHT_UP_ENTRIES)) {
        learner = null;
        return voters.beginSwap(log.last() + 1, incoming);
      }
      if (followers.nanosSinceResponse(incoming, now) > LEARNER_TIMEOUT_NANOS) {
        abandon();
      }
    } else if (commit >= voters.index()) {
      if (voters.isJoint()) {
        return voters.endSwap(log.last() + 1);
      }
      Runnable then = onCommitted;
      onCommitted = null;
      if (then != null) {
        then.run();
      }
    }
    return null;
  }
}
