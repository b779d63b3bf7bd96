package io.baton.coordinator.raft.durability;

import io.baton.coordinator.disk.DirectoryMarker;
import io.baton.coordinator.raft.RaftConfig;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.apache.ratis.util.ProtoUtils;

/**
 * Ensures that a coordinator acknowledges, commits, votes and leads only on the basis of what is on
 * its disk. Ratis gets ahead of the disk in several places, and continues after some failed writes
 * (Ratis pitfalls 37 and 39 to 41). Thread-safe.
 */
public final class DurabilityGuard implements StorageListener {
  private final Supplier<RaftServer.Division> division;
  private final ConfigurationListener configurations;
  private final VoteFile voteFile;
  private final VotersFile votersFile;
  private final PendingAppends pending = new PendingAppends();

  /** Keeps two streams from changing the log between a request's filtering and its append. */
  private final Object appendLock = new Object();

  /** Held while Ratis handles a snapshot offer, which ends with storing the leader's voters. */
  private final Object offerLock = new Object();

  public DurabilityGuard(
      RaftConfig config,
      DirectoryMarker marker,
      Supplier<RaftServer.Division> division,
      ConfigurationListener configurations) {
    this.configurations = configurations;
    this.division = division;
    this.voteFile = new VoteFile(config, marker);
    this.votersFile = new VotersFile(config, marker);
  }

  /** Returns a proxy for the server that guards the requests of other coordinators. */
  public RaftServer wrap(RaftServer server) {
    return (RaftServer)
        Proxy.newProxyInstance(
            RaftServer.class.getClassLoader(),
            new Class<?>[] {RaftServer.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "appendEntriesAsync" ->
                      append(server, (AppendEntriesRequestProto) arguments[0]);
                  case "requestVote" -> vote(server, (RequestVoteRequestProto) arguments[0]);
                  case "installSnapshot" ->
                      offer(server, (InstallSnapshotRequestProto) arguments[0]);
                  default -> call(server, method, arguments);
                });
  }

  private static Object call(RaftServer server, Method method, Object[] arguments)
      throws Throwable {
    try {
      return method.invoke(server, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private CompletableFuture<AppendEntriesReplyProto> append(
      RaftServer server, AppendEntriesRequestProto request) throws IOException {
    // This throws for an unknown group. Ratis itself would never respond to such a heartbeat.
    RaftLog log =
        server
            .getDivision(ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId()))
            .getRaftLog();
    if (request.getEntriesCount() == 0) {
      return heartbeat(server, log, request);
    }
    for (LogEntryProto entry : request.getEntriesList()) {
      if (entry.hasConfigurationEntry()) {
        configurations.appending(entry);
      }
    }
    CompletableFuture<AppendEntriesReplyProto> reply;
    synchronized (appendLock) {
      CompletableFuture<Void> earlier = pending.whenWritten();
      AppendEntriesRequestProto rest = DuplicateEntryFilter.apply(log, request);
      reply = submit(server, log, rest).thenCombine(earlier, (own, written) -> own);
    }
    secureVote(request.getLeaderTerm());
    return reply.thenApply(written -> acknowledge(log, request, written));
  }

  private CompletableFuture<AppendEntriesReplyProto> submit(
      RaftServer server, RaftLog log, AppendEntriesRequestProto request) throws IOException {
    if (request.getEntriesCount() == 0) {
      return heartbeat(server, log, request);
    }
    TermIndex first = TermIndex.valueOf(request.getEntries(0));
    return pending.track(
        first.getIndex(),
        () -> {
          CompletableFuture<AppendEntriesReplyProto> reply = server.appendEntriesAsync(request);
          if (reply.isCompletedExceptionally() && !log.contains(first)) {
            // The request has not reached the log, so the leader may repeat it.
            throw new IOException(reply.handle((none, error) -> error).join());
          }
          return reply.exceptionally(failure -> {
            throw halt(failure);
          });
        });
  }

  /** Lets a heartbeat commit only entries that match the leader's, and that are on disk. */
  private CompletableFuture<AppendEntriesReplyProto> heartbeat(
      RaftServer server, RaftLog log, AppendEntriesRequestProto request) throws IOException {
    long limit = request.hasPreviousLog() ? pending.durableIndex(log) : RaftLog.INVALID_LOG_INDEX;
    return server.appendEntriesAsync(
        request.toBuilder().setLeaderCommit(Math.min(request.getLeaderCommit(), limit)).build());
  }

  /**
   * Acknowledges those of the request's entries that are synced. After a truncation, Ratis can
   * respond before the sync if it has more entries to write, whose reply then covers the rest.
   */
  private AppendEntriesReplyProto acknowledge(
      RaftLog log, AppendEntriesRequestProto request, AppendEntriesReplyProto reply) {
    AppendEntriesReplyProto.Builder result = reply.toBuilder().setIsHearbeat(false);
    if (reply.getResult() != AppendResult.SUCCESS) {
      return result.build();
    }
    long last = request.getEntries(request.getEntriesCount() - 1).getIndex();
    // All earlier appends have ended, so only a later leader can have invalidated the flush index.
    long flushed = Math.min(last, log.getFlushIndex());
    boolean superseded = division.get().getInfo().getCurrentTerm() > request.getLeaderTerm();
    long match = superseded ? RaftLog.INVALID_LOG_INDEX : flushed;
    return result.setMatchIndex(match).setNextIndex(match + 1).build();
  }

  private RequestVoteReplyProto vote(RaftServer server, RequestVoteRequestProto request)
      throws IOException {
    RequestVoteReplyProto reply = server.requestVote(request);
    if (!request.getPreVote() && reply.getServerReply().getSuccess()) {
      secureVote(request.getCandidateTerm());
    }
    return reply;
  }

  private InstallSnapshotReplyProto offer(RaftServer server, InstallSnapshotRequestProto request)
      throws IOException {
    synchronized (offerLock) {
      return server.installSnapshot(request);
    }
  }

  /**
   * Blocks until a snapshot may be fetched. The voters must be stored first, because a snapshot
   * does not contain them. So must the entries, because an installation drops Ratis's queued
   * writes.
   */
  public void awaitWritesBeforeSnapshot() {
    CompletableFuture<Void> written;
    synchronized (offerLock) {
      written = pending.whenWritten();
    }
    written.join();
  }

  /** Removes the entries from the index on, and blocks until they are gone from the disk. */
  public void truncate(long index) {
    RaftLog log = division.get().getRaftLog();
    // Ratis reports most failed truncations as successful, but then keeps its flush index.
    Throwable failure = log.truncate(index).handle((end, error) -> error).join();
    if (log.getFlushIndex() >= index) {
      throw halt(new IOException("cannot truncate the log at index " + index, failure));
    }
  }

  /** Waits for the disk, because a leader counts its own vote and its own flush index. */
  @Override
  public void elected(long term) {
    pending.whenWritten().join();
    secureVote(term);
  }

  @Override
  public void votersChanged(LogEntryProto entry) {
    configurations.applied(entry);
    try {
      votersFile.copy(entry);
    } catch (IOException e) {
      throw halt(e);
    }
  }

  /** Stores the term if Ratis has failed to, and makes it and the vote durable. */
  private void secureVote(long term) {
    RaftServer.Division server = division.get();
    RaftStorageMetadataFile file = server.getRaftStorage().getMetadataFile();
    try {
      if (file.getMetadata().getTerm() < term) {
        // Ratis holds this lock while it votes, so no later vote is overwritten.
        synchronized (server) {
          VoteFile.raiseTerm(file, RaftStorageMetadata.valueOf(term, server.getId()));
        }
      }
      voteFile.secure(file.getMetadata());
    } catch (IOException e) {
      throw halt(e);
    }
  }

  /** Stops the process. Returns only if the server is closing anyway. */
  private CompletionException halt(Throwable cause) {
    division.get().getStateMachine().event().notifyLogFailed(cause, null);
    return new CompletionException(cause);
  }
}
