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
 * Sends a follower what it lacks, and tells it soon what is committed. Ratis writes an entry of its
 * own for that, which every disk syncs, or leaves it to the next regular heartbeat. Here it goes
 * with the next entries where they follow at once, and otherwise with a heartbeat out of turn.
 */
final class EagerCommitAppender extends GrpcLogAppender {
  /** Entries that follow within that time after the last message carry the commit. */
  private static final long COMPANY_MILLIS = 2;

  private final Wakeup wakeup = new Wakeup();

  /** The newest commit that a message to the follower has carried. */
  private volatile long told;

  EagerCommitAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
    super(server, leader, follower);
  }

  @Override
  public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    long committed = getRaftLog().getLastCommittedIndex();
    boolean mute = hasPendingDataRequests();
    AppendEntriesRequestProto request = super.newAppendEntriesRequest(callId, heartbeat);
    if (request != null && (request.getEntriesCount() > 0 || !mute)) {
      told = committed;
    }
    return request;
  }

  /** A heartbeat while entries are on their way says nothing of commits. */
  private boolean owesCommit() {
    return told < getRaftLog().getLastCommittedIndex()
        && !hasPendingDataRequests()
        && !hasAppendEntries();
  }

  @Override
  public long getHeartbeatWaitTimeMs() {
    long regular = super.getHeartbeatWaitTimeMs();
    if (!owesCommit()) {
      return regular;
    }
    long silent = getFollower().getLastRpcSendTime().elapsedTimeMs();
    return Math.min(regular, Math.max(0, COMPANY_MILLIS - silent));
  }

  /** Ratis calls it for each entry, commit and answer; most answers leave nothing to do. */
  @Override
  public void notifyLogAppender() {
    if (shouldSendAppendEntries() || owesCommit()) {
      wakeup.signal();
    }
  }

  @Override
  public AwaitForSignal getEventAwaitForSignal() {
    return wakeup;
  }

  /** Keeps a signal that comes just before the wait; Ratis's own would lose it. */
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
