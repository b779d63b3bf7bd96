package io.baton.coordinator.rpc.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class GroupScopeTest {
  @Test
  void selectsEachMatchingGroupOnceAndInOrder() {
    SortedMap<String, String> groups = new TreeMap<>();
    List.of("a", "a-prod", "ab", "abc", "b", "b-prod", "c").forEach(name -> groups.put(name, name));
    List<String> patterns = List.of("a", "a*", "ab*", "*-prod", "b", "a*c", "z*");
    for (String one : patterns) {
      for (String other : patterns) {
        GroupScope scope = new GroupScope(true, List.of(one, other));
        for (String from : List.of("", "a", "aa", "abc", "b", "zz")) {
          assertThat(scope.select(groups, from))
              .as("%s from %s", scope, from)
              .containsExactlyElementsOf(
                  groups.tailMap(from).keySet().stream().filter(scope::covers).toList());
        }
      }
    }
  }

  @Test
  void onlyAViewerOfAllOfAnAgentsGroupsHasTheViewerRoleOnItsPorts() {
    AccessControl access =
        AccessControl.NONE
            .with(viewer("all", "web*"))
            .with(viewer("none", "mail"))
            .with(viewer("some-*", "web-a", "mail"))
            .with(viewer("some-other", "mail"));
    assertThat(PortAccessLists.of(access, List.of(), List.of("web-*")))
        .extracting(entry -> entry.name() + " " + entry.role() + " " + entry.groups())
        .containsExactly("all VIEWER []", "some-other NONE []", "some-* NONE [web-a]");
  }

  private static Account viewer(String name, String... groups) {
    return new Account(name, Account.Role.VIEWER, List.of(groups), "", "");
  }
}
