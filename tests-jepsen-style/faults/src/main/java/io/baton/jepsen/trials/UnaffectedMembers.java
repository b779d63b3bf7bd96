package io.baton.jepsen.trials;

import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Watches members whose roles must not change after this object is created. */
public final class UnaffectedMembers {
  private final Map<TrialMember, Integer> positions = new LinkedHashMap<>();

  public UnaffectedMembers(Collection<TrialMember> members) {
    members.forEach(member -> positions.put(member, member.process().position()));
  }

  /** Returns a description of each role change that happened nevertheless. */
  public List<String> roleChanges() {
    return positions.entrySet().stream()
        .flatMap(
            each ->
                each.getKey().process().eventsAfter(each.getValue()).stream()
                    .filter(UnaffectedMembers::isRoleChange)
                    .map(event -> describe(each.getKey(), event)))
        .toList();
  }

  private static boolean isRoleChange(AgentEvent event) {
    return event.kind() == Kind.ACTIVATING || event.kind() == Kind.PASSIVATING;
  }

  private static String describe(TrialMember member, AgentEvent event) {
    return member.id() + " changed its role: " + event.kind() + " " + event.details();
  }
}
