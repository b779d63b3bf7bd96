package io.baton.coordinator.raft;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.AwaitForSignal;
import org.jspecify.annotations.Nullable;

/**
 * A log appender that notifies a follower of new commits promptly. Ratis either writes an extra
 * metadata entry for this, which costs an fsync on every coordinator, or waits for the next regular
 * heartbeat. This appender sends the commit index with the next entries if they follow immediately,
 * and otherwise sends an early heartbeat.
 */
final class EagerCommitAppender extends GrpcLogAppender {
  /**
   * The time after the last message for which the appender waits for new entries to carry the
   * commit index.
   */
  private static final long PIGGYBACK_MILLIS = 2;

  private static final long SILENT_LEARNER_MILLIS = 1_000;

  private final Wakeup wakeup = new Wakeup();

  /** The highest commit index that has been sent to the follower. */
  private volatile long sentCommitIndex;

  EagerCommitAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
    super(server, leader, follower);
  }

  @Override
  public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    long committed = getRaftLog().getLastCommittedIndex();
    boolean entriesInFlight = hasPendingDataRequests();
    AppendEntriesRequestProto request = super.newAppendEntriesRequest(callId, heartbeat);
    if (request != null && (request.getEntriesCount() > 0 || !entriesInFlight)) {
      sentCommitIndex = committed;
    }
    return request;
  }

  /**
   * Returns whether an early heartbeat is needed to send the commit index. A heartbeat does not
   * carry the commit index while entries are in flight.
   */
  private boolean needsCommitHeartbeat() {
    return sentCommitIndex < getRaftLog().getLastCommittedIndex()
        && !hasPendingDataRequests()
        && !hasAppendEntries();
  }

  @Override
  public long getHeartbeatWaitTimeMs() {
    long regular = super.getHeartbeatWaitTimeMs();
    if (!needsCommitHeartbeat()) {
      return regular;
    }
    long idleMillis = getFollower().getLastRpcSendTime().elapsedTimeMs();
    return Math.min(regular, Math.max(0, PIGGYBACK_MILLIS - idleMillis));
  }

  /**
   * Wakes the appender only if it has something to send. Ratis calls this for every entry, commit
   * and reply, and most replies leave nothing to do.
   */
  @Override
  public void notifyLogAppender() {
    checkSilentLearner();
    if (shouldSendAppendEntries() || needsCommitHeartbeat()) {
      wakeup.signal();
    }
  }

  /**
   * Makes Ratis check the staging timeout. By itself, Ratis does so only if the leader is idle or
   * the learner responds, so a learner that is gone would block all later membership changes.
   */
  private void checkSilentLearner() {
    if (getLeaderState().isFollowerBootstrapping(getFollower())
        && getFollower().getLastRpcResponseTime().elapsedTimeMs() > SILENT_LEARNER_MILLIS) {
      // Despite its name, this records no progress. For a learner, it only queues the check.
      getLeaderState().onFollowerSuccessAppendEntries(getFollower());
    }
  }

  @Override
  public AwaitForSignal getEventAwaitForSignal() {
    return wakeup;
  }

  /**
   * A signal that is remembered if it arrives just before the wait. Ratis's own implementation
   * loses it (Ratis pitfall 31).
   */
  private static final class Wakeup extends AwaitForSignal {
    private final Semaphore signals = new Semaphore(0);

    Wakeup() {
      super("appender");
    }

    @Override
    public void signal() {
      if (signals.availablePermits() == 0) {
        signals.release();
      }
    }

    @Override
    public void await() throws InterruptedException {
      signals.acquire();
      int unused = signals.drainPermits();
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
      boolean signalled = time > 0 && signals.tryAcquire(time, unit);
      int unused = signals.drainPermits();
      return signalled;
    }
  }
}
