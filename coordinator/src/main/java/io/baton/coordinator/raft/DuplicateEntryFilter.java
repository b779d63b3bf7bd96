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
 * Trap 33: takes out of a leader's message what the follower's log has already. Ratis forgets who
 * votes from a message's first entry on, and learns it anew from its entries. Where it repeats old
 * ones and ends before the last change of voters, the follower is left with those of before, though
 * its log has the change. Elected, it would bring removed coordinators back, and leave out whoever
 * came since: two majorities without a member in common.
 */
final class DuplicateEntryFilter {
  private final RaftServer server;

  private DuplicateEntryFilter(RaftServer server) {
    this.server = server;
  }

  /** The same server for those whom peers talk to. */
  static RaftServer keptFrom(RaftServer server) {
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
    // This throws for another group, whose heartbeat Ratis would never answer.
    RaftServer.Division division =
        server.getDivision(ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId()));
    if (request.getEntriesCount() == 0) {
      return server.appendEntriesAsync(request);
    }
    RaftLog log = division.getRaftLog();
    int known = known(log, request);
    if (known == 0) {
      return server.appendEntriesAsync(request);
    }
    TermIndex last = TermIndex.valueOf(request.getEntries(known - 1));
    AppendEntriesRequestProto rest =
        request.toBuilder()
            .clearEntries()
            .addAllEntries(request.getEntriesList().subList(known, request.getEntriesCount()))
            .setPreviousLog(last.toProto())
            .build();
    CompletableFuture<AppendEntriesReplyProto> reply = server.appendEntriesAsync(rest);
    return rest.getEntriesCount() > 0
        ? reply
        : reply.thenApply(said -> asOfEntries(said, log, last));
  }

  /** How many of the first entries are in the log. */
  private static int known(RaftLog log, AppendEntriesRequestProto request) {
    TermIndex newest = log.getLastEntryTermIndex();
    int known = 0;
    while (newest != null
        && known < request.getEntriesCount()
        && isIn(log, newest, request.getEntries(known))) {
      known++;
    }
    return known;
  }

  private static boolean isIn(RaftLog log, TermIndex newest, LogEntryProto entry) {
    return entry.getIndex() <= newest.getIndex()
        && TermIndex.valueOf(entry).equals(log.getTermIndex(entry.getIndex()));
  }

  /** What is left of it was a heartbeat, and the leader waits for its entries. */
  private static AppendEntriesReplyProto asOfEntries(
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
