package io.baton.coordinator.raft;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;

/**
 * Removes entries that the follower already has from an AppendEntries request, to work around Ratis
 * pitfall 33.
 *
 * <p>Ratis discards the voter configurations from the request's first entry onwards, and rebuilds
 * them from the request's entries. If a request repeats old entries and ends before the latest
 * configuration change, the follower reverts to the previous voters, although its log contains the
 * change. If that follower were elected, it would bring back removed coordinators and exclude those
 * added since. Two majorities could then have no coordinator in common.
 */
final class DuplicateEntryFilter {
  private final RaftServer server;

  private DuplicateEntryFilter(RaftServer server) {
    this.server = server;
  }

  /** Returns a proxy for the server that filters incoming AppendEntries requests. */
  static RaftServer wrap(RaftServer server) {
    DuplicateEntryFilter filter = new DuplicateEntryFilter(server);
    return (RaftServer)
        Proxy.newProxyInstance(
            RaftServer.class.getClassLoader(),
            new Class<?>[] {RaftServer.class},
            (proxy, method, arguments) ->
                method.getName().equals("appendEntriesAsync")
                    ? filter.append((AppendEntriesRequestProto) arguments[0])
                    : call(server, method, arguments));
  }

  private static Object call(RaftServer server, Method method, Object[] arguments)
      throws Throwable {
    try {
      return method.invoke(server, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request)
      throws IOException {
    // This throws for an unknown group. Ratis itself would never respond to such a heartbeat.
    RaftServer.Division division =
        server.getDivision(ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId()));
    if (request.getEntriesCount() == 0) {
      return server.appendEntriesAsync(request);
    }
    RaftLog log = division.getRaftLog();
    int duplicateCount = duplicateCount(log, request);
    if (duplicateCount == 0) {
      return server.appendEntriesAsync(request);
    }
    TermIndex last = TermIndex.valueOf(request.getEntries(duplicateCount - 1));
    AppendEntriesRequestProto filtered =
        request.toBuilder()
            .clearEntries()
            .addAllEntries(
                request.getEntriesList().subList(duplicateCount, request.getEntriesCount()))
            .setPreviousLog(last.toProto())
            .build();
    CompletableFuture<AppendEntriesReplyProto> reply = server.appendEntriesAsync(filtered);
    return filtered.getEntriesCount() > 0
        ? reply
        : reply.thenApply(heartbeatReply -> toEntriesReply(heartbeatReply, log, last));
  }

  /** Returns the number of leading entries in the request that are already in the log. */
  private static int duplicateCount(RaftLog log, AppendEntriesRequestProto request) {
    TermIndex newest = log.getLastEntryTermIndex();
    int duplicateCount = 0;
    while (newest != null
        && duplicateCount < request.getEntriesCount()
        && isInLog(log, newest, request.getEntries(duplicateCount))) {
      duplicateCount++;
    }
    return duplicateCount;
  }

  private static boolean isInLog(RaftLog log, TermIndex newest, LogEntryProto entry) {
    return entry.getIndex() <= newest.getIndex()
        && TermIndex.valueOf(entry).equals(log.getTermIndex(entry.getIndex()));
  }

  /**
   * Converts a heartbeat reply to a reply for entries. If all entries were filtered out, Ratis
   * treats the request as a heartbeat, but the leader still expects its entries to be acknowledged.
   */
  private static AppendEntriesReplyProto toEntriesReply(
      AppendEntriesReplyProto reply, RaftLog log, TermIndex last) {
    if (reply.getResult() != AppendResult.SUCCESS) {
      return reply.toBuilder().setIsHearbeat(false).build();
    }
    long durable = Math.min(last.getIndex(), log.getFlushIndex());
    return reply.toBuilder()
        .setIsHearbeat(false)
        .setMatchIndex(durable)
        .setNextIndex(durable + 1)
        .build();
  }
}
