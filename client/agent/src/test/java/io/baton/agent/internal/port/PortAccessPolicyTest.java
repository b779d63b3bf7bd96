package io.baton.agent.internal.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Account;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PortAccessPolicyTest {
  private final PortAccessPolicy policy =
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
  void viewersAndAgentsOfTheGroupMayRead() {
    List<String> names = List.of("dashboard", "dashboards", "web-stolen", "shared", "web-1", "web");
    assertThat(names)
        .filteredOn(name -> policy.mayRead(name, "web"))
        .containsExactly("dashboard", "shared", "web-1");
    assertThat(names)
        .filteredOn(name -> policy.mayRead(name, "mail"))
        .containsExactly("dashboard", "shared");
  }

  @Test
  void anAgentMayActOnlyAsTheMembersOfItsAccount() {
    List<String> members = List.of("web-1", "web-2", "dashboard", "abc", "acbcbc", "abcb", "ac");
    assertThat(members)
        .filteredOn(id -> policy.mayActAs("web-1", "web", id))
        .containsExactly("web-1");
    assertThat(members)
        .filteredOn(id -> policy.mayActAs("shared", "web", id))
        .containsExactly("abc", "acbcbc");
    assertThat(members)
        .noneMatch(
            id -> policy.mayActAs("dashboard", "web", id) || policy.mayActAs("web-1", "mail", id));
  }

  @Test
  void deniesAllInitiallyAndAllowsAllIfAuthorizationIsDisabled() {
    assertThat(PortAccessPolicy.DENY_ALL.mayRead("dashboard", "web")).isFalse();
    assertThat(new PortAccessPolicy("1", false, List.of()).mayActAs("stranger", "web", "web-1"))
        .isTrue();
  }

  @Test
  void aViewerOfSomeGroupsMayOnlyReadThose() {
    PortAccessPolicy limited =
        new PortAccessPolicy(
            "1",
            true,
            List.of(account("team", AccessRole.ACCESS_ROLE_NONE).addGroups("web").build()));

    assertThat(limited.mayRead("team", "web")).isTrue();
    assertThat(limited.mayRead("team", "mail")).isFalse();
    assertThat(limited.mayActAs("team", "web", "team")).isFalse();
  }
}
