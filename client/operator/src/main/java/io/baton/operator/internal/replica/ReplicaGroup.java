package io.baton.operator.internal.replica;

import io.baton.health.GroupHealth;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.Replica;
import io.baton.proto.v1.ReplicaTaskKind;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One observation of a group with replication.
 *
 * @param members the present members, ordered by id
 */
public record ReplicaGroup(Group group, List<Member> members) {
  public ReplicaGroup {
    members =
        members.stream()
            .filter(member -> member.getPresence() != Presence.PRESENCE_GONE)
            .sorted(Comparator.comparing(Member::getId))
            .toList();
  }

  public String name() {
    return group.getName();
  }

  /** Returns the lease of the primary, unless it is starting or handing over. */
  public Optional<Lease> lease() {
    return GroupHealth.activeLeases(group).stream()
        .filter(lease -> lease.getRevokedAtRevision() == 0 && !lease.hasRelease())
        .findFirst();
  }

  public boolean isPrimary(String member) {
    return lease().filter(lease -> lease.getMember().equals(member)).isPresent();
  }

  public Optional<Member> member(String id) {
    return members.stream().filter(member -> member.getId().equals(id)).findFirst();
  }

  /** Returns the present members other than the primary. */
  List<String> replicas() {
    return members.stream().map(Member::getId).filter(id -> !isPrimary(id)).toList();
  }

  /** Returns a member's copy, which is empty if the member has reported none. */
  public Replica copy(String member) {
    return group.getReplication().getReplicasList().stream()
        .filter(copy -> copy.getMember().equals(member))
        .findFirst()
        .orElse(Replica.getDefaultInstance());
  }

  boolean supports(String member, ReplicaTaskKind kind) {
    return copy(member).getSupportedTasksList().contains(kind);
  }

  boolean isReady(String id) {
    return member(id).filter(each -> each.getReadiness() == Readiness.READINESS_READY).isPresent();
  }

  /** Returns why members need a restart, by member id. */
  public Map<String, String> restartReasons() {
    Map<String, String> reasons = new TreeMap<>();
    group.getReplication().getReplicasList().stream()
        .filter(copy -> !copy.getRestartReason().isEmpty())
        .forEach(copy -> reasons.put(copy.getMember(), copy.getRestartReason()));
    return reasons;
  }
}
