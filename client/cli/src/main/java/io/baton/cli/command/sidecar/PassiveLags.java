package io.baton.cli.command.sidecar;

import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.PagedLister;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Replica;
import io.baton.proxy.ProxyTarget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Reads the lag of a group's passive members for the proxy. The reads are linearizable, because a
 * coordinator without a leader would report an old lag as current.
 */
record PassiveLags(ClusterClient cluster, String group) implements ProxyTarget.LagSource {
  @Override
  public Map<String, OptionalLong> read() {
    GetGroupRequest request = GetGroupRequest.newBuilder().setName(group).build();
    Group found = cluster.read(false, stub -> stub.getGroup(request)).getGroup();
    return of(found.hasReplication(), new PagedLister(cluster, false).members(group));
  }

  /**
   * Derives the lag from the replica records or, without replication, from the distance to the
   * active member's position. Position 0 means that a member reports none.
   */
  static Map<String, OptionalLong> of(boolean replicated, List<Member> members) {
    long activePosition =
        members.stream()
            .filter(member -> member.getSlotsHeld() > 0)
            .mapToLong(member -> member.getProgress().getPosition())
            .max()
            .orElse(0);
    Map<String, OptionalLong> lags = new HashMap<>();
    for (Member member : members) {
      if (member.getPresence() != Presence.PRESENCE_PRESENT || member.getSlotsHeld() > 0) {
        continue;
      }
      Replica replica = member.getReplica();
      if (!replicated) {
        long position = member.getProgress().getPosition();
        lags.put(
            member.getId(),
            position == 0 || activePosition == 0
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, activePosition - position)));
      } else if (replica.getFollowing() && replica.hasAppliedLag()) {
        // A reader sees only what has been applied.
        lags.put(member.getId(), OptionalLong.of(replica.getAppliedLag()));
      }
    }
    return lags;
  }
}
