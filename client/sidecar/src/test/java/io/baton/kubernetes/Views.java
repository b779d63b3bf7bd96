package io.baton.kubernetes;

import io.baton.agent.ActiveMember;
import io.baton.agent.Readiness;
import io.baton.agent.watch.GroupMember;
import io.baton.agent.watch.GroupSnapshot;
import java.util.Map;
import java.util.TreeMap;

/** Builds views of a group. An active member's epoch is the revision of the view. */
final class Views {
  private Views() {}

  static GroupSnapshot active(long revision, String member, String address) {
    return active("jobs", revision, member, address);
  }

  static GroupSnapshot active(String group, long revision, String member, String address) {
    ActiveMember active = new ActiveMember(0, revision, member, address, Map.of(), true);
    return new GroupSnapshot(
        group,
        revision,
        true,
        1,
        new TreeMap<>(Map.of(0, active)),
        vacant(revision, member).members());
  }

  static GroupSnapshot vacant(long revision, String... members) {
    TreeMap<String, GroupMember> present = new TreeMap<>();
    for (String id : members) {
      present.put(id, new GroupMember(id, "", Map.of(), Readiness.READY, "", false, "", ""));
    }
    return new GroupSnapshot("jobs", revision, true, 1, new TreeMap<>(), present);
  }

  /** Returns the same leases at another revision. */
  static GroupSnapshot at(long revision, GroupSnapshot view) {
    return new GroupSnapshot(view.group(), revision, true, 1, view.actives(), view.members());
  }
}
