package io.baton.balancers;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.ActiveMember;
import io.baton.agent.Readiness;
import io.baton.agent.watch.GroupMember;
import io.baton.agent.watch.GroupSnapshot;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class HaproxyCommandsTest {
  private static final Set<String> SERVERS = new TreeSet<>(Set.of("a", "b"));

  private static GroupSnapshot group(String active, String address) {
    TreeMap<Integer, ActiveMember> actives = new TreeMap<>();
    if (!active.isEmpty()) {
      actives.put(0, new ActiveMember(0, 7, active, address, Map.of(), true));
    }
    TreeMap<String, GroupMember> members = new TreeMap<>();
    for (String id : SERVERS) {
      members.put(id, new GroupMember(id, address, Map.of(), Readiness.READY, "", false, "", ""));
    }
    return new GroupSnapshot("jobs", 7, true, 1, actives, members);
  }

  @Test
  void disablesOtherServersBeforeEnablingTheActiveMember() {
    assertThat(new HaproxyCommands("jobs").commandsFor(group("b", "10.0.0.2:8080"), SERVERS))
        .containsExactly(
            "set server jobs/a health down",
            "shutdown sessions server jobs/a",
            "set server jobs/b addr 10.0.0.2 port 8080",
            "set server jobs/b health up");
  }

  @Test
  void keepsExistingConnectionsWhileNoMemberIsActive() {
    assertThat(new HaproxyCommands("jobs").commandsFor(group("", ""), SERVERS))
        .containsExactly("set server jobs/a health down", "set server jobs/b health down");
  }

  @Test
  void aReleasingMemberKeepsItsConnectionsWhileAnotherSlotIsActive() {
    GroupSnapshot other = group("b", "");
    TreeMap<Integer, ActiveMember> holder =
        new TreeMap<>(Map.of(1, new ActiveMember(1, 8, "a", "", Map.of(), true)));
    GroupSnapshot releasing =
        new GroupSnapshot("jobs", 9, true, 2, other.actives(), other.members(), holder);

    assertThat(new HaproxyCommands("jobs").commandsFor(releasing, SERVERS))
        .containsExactly("set server jobs/a health down", "set server jobs/b health up");

    holder.putAll(other.actives());
    GroupSnapshot aborted = new GroupSnapshot("jobs", 10, true, 2, holder, other.members());
    assertThat(new HaproxyCommands("jobs").commandsFor(aborted, SERVERS))
        .containsExactly("set server jobs/a health up", "set server jobs/b health up");
  }

  @Test
  void leavesUnknownServersAloneOnlyIfOneOfThemMayBeTheActiveMember() {
    assertThat(HaproxyCommands.toDisconnect(group("b", ""), Set.of("a", "x"))).containsExactly("a");
    assertThat(HaproxyCommands.toDisconnect(group("b", ""), Set.of("b", "x"))).containsExactly("x");
  }

  @Test
  void keepsTheConfiguredAddressIfTheMemberAdvertisesAWildcard() {
    for (String address : Set.of("0.0.0.0:8080", "[::]:8080")) {
      assertThat(new HaproxyCommands("jobs").commandsFor(group("b", address), SERVERS))
          .noneMatch(command -> command.contains("addr"));
    }
  }

  @Test
  void keepsTheConfiguredAddressIfTheMemberAdvertisesAHostName() {
    assertThat(new HaproxyCommands("jobs").commandsFor(group("b", "node-b:8080"), SERVERS))
        .contains("set server jobs/b health up")
        .noneMatch(command -> command.contains("addr"));
  }
}
