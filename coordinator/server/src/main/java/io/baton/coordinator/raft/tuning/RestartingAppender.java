package io.baton.coordinator.raft.tuning;

import java.io.IOException;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.AwaitForSignal;
import org.jspecify.annotations.Nullable;

/**
 * Delegates to an {@link EagerCommitAppender}, and replaces it if it fails. The leader keeps what
 * it knows about the follower.
 *
 * <p>An appender can fail in normal operation, because replies change the follower's next index
 * while a request is built. Ratis's own restart would drop a learner, and treat a voter as a
 * learner from then on (Ratis pitfall 43). The failed appender cannot simply resume, because it may
 * hold buffered entries and a request that was never sent.
 */
public final class RestartingAppender implements LogAppender {
  /** The shortest time between two starts, so that a lasting failure does not occupy a core. */
  private static final long MIN_LIFETIME_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private volatile Appender current;

  /** Guarded by {@code this}. */
  private boolean stopped;

  public RestartingAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
    current = new Appender(server, leader, follower);
  }

  /** An appender that starts its successor when it fails. */
  private final class Appender extends EagerCommitAppender {
    Appender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
      super(server, leader, follower);
    }

    @Override
    public void run() throws IOException {
      long startNanos = System.nanoTime();
      try {
        super.run();
      } catch (Throwable failure) {
        if (isRunning()) {
          LOG.warn("raft: the log appender for {} failed; restarting it", getFollowerId(), failure);
          pauseUntil(startNanos + MIN_LIFETIME_NANOS);
          replace(this);
          // A stopped appender only closes its streams.
          super.run();
        }
      }
    }
  }

  private static void pauseUntil(long deadlineNanos) {
    try {
      TimeUnit.NANOSECONDS.sleep(deadlineNanos - System.nanoTime());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void replace(Appender failed) {
    if (!stopped) {
      var _ = failed.stopAsync();
      current = new Appender(failed.getServer(), failed.getLeaderState(), failed.getFollower());
      current.start();
    }
  }

  @Override
  public synchronized CompletableFuture<?> stopAsync() {
    stopped = true;
    return current.stopAsync();
  }

  @Override
  public void start() {
    current.start();
  }

  @Override
  public void run() throws IOException {
    current.run();
  }

  @Override
  public boolean isRunning() {
    return current.isRunning();
  }

  @Override
  public void notifyLogAppender() {
    current.notifyLogAppender();
  }

  @Override
  public void triggerHeartbeat() {
    current.triggerHeartbeat();
  }

  @Override
  public AwaitForSignal getEventAwaitForSignal() {
    return current.getEventAwaitForSignal();
  }

  @Override
  public RaftServer.Division getServer() {
    return current.getServer();
  }

  @Override
  public LeaderState getLeaderState() {
    return current.getLeaderState();
  }

  @Override
  public FollowerInfo getFollower() {
    return current.getFollower();
  }

  @Override
  public long getCallId() {
    return current.getCallId();
  }

  @Override
  public Comparator<Long> getCallIdComparator() {
    return current.getCallIdComparator();
  }

  @Override
  public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    return current.newAppendEntriesRequest(callId, heartbeat);
  }

  @Override
  public InstallSnapshotRequestProto newInstallSnapshotNotificationRequest(TermIndex firstInLog) {
    return current.newInstallSnapshotNotificationRequest(firstInLog);
  }

  @Override
  public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(
      String requestId, SnapshotInfo snapshot) {
    return current.newInstallSnapshotRequests(requestId, snapshot);
  }
}
