package io.baton.agent.internal.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Account;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PortAccessPolicyTest {
  private final PortAccessPolicy audience =
      new PortAccessPolicy(
          "1",
          true,
          List.of(
              account("dashboard", AccessRole.ACCESS_ROLE_VIEWER).build(),
              account("web-stolen", AccessRole.ACCESS_ROLE_NONE).build(),
              account("shared", AccessRole.ACCESS_ROLE_AGENT)
                  .addGroups("*")
                  .setMembers("a*b*c")
                  .build(),
              account("web-*", AccessRole.ACCESS_ROLE_AGENT).addGroups("web").build()));

  private static Account.Builder account(String name, AccessRole role) {
    return Account.newBuilder().setName(name).setRole(role);
  }

  @Test
  void viewersAndTheGroupsAgentsRead() {
    List<String> names = List.of("dashboard", "dashboards", "web-stolen", "shared", "web-1", "web");
    assertThat(names)
        .filteredOn(name -> audience.mayRead(name, "web"))
        .containsExactly("dashboard", "shared", "web-1");
    assertThat(names)
        .filteredOn(name -> audience.mayRead(name, "mail"))
        .containsExactly("dashboard", "shared");
  }

  @Test
  void aMemberAsksOnlyAsItself() {
    List<String> members = List.of("web-1", "web-2", "dashboard", "abc", "acbcbc", "abcb", "ac");
    assertThat(members)
        .filteredOn(id -> audience.mayBe("web-1", "web", id))
        .containsExactly("web-1");
    assertThat(members)
        .filteredOn(id -> audience.mayBe("shared", "web", id))
        .containsExactly("abc", "acbcbc");
    assertThat(members)
        .noneMatch(
            id -> audience.mayBe("dashboard", "web", id) || audience.mayBe("web-1", "mail", id));
  }

  @Test
  void nobodyIsServedBeforeTheClusterHasSpokenAndAllWhereRolesAreOff() {
    assertThat(PortAccessPolicy.NOBODY.mayRead("dashboard", "web")).isFalse();
    assertThat(new PortAccessPolicy("1", false, List.of()).mayBe("stranger", "web", "web-1"))
        .isTrue();
  }
}
