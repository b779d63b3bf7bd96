package io.baton.agent.internal.port;

import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Account;
import java.util.List;
import java.util.function.Predicate;

/**
 * The cluster's access list, which determines the callers that a member serves on its own ports. Immutable.
 */
public record PortAccessPolicy(String version, boolean enforced, List<Account> accounts) {
  /**
   * Denies every caller. It applies until the cluster has sent a policy.
   */
  static final PortAccessPolicy NOBODY = new PortAccessPolicy("", true, List.of());

  /**
   * Returns whether the authenticated name may read the state of the group.
   */
  boolean mayRead(String name, String group) {
    return allows(
        name,
        account -> account.getRole() == AccessRole.ACCESS_ROLE_VIEWER || isAgent(account, group));
  }

  /**
   * Returns whether the authenticated name may act as the given member.
   */
  public boolean mayBe(String name, String group, String member) {
    return allows(
        name,
        account ->
            isAgent(account, group)
                && (account.getMembers().isEmpty()
                    ? name.equals(member)
                    : fits(account.getMembers(), member)));
  }

  private boolean allows(String name, Predicate<Account> rule) {
    return !enforced
        || accounts.stream()
            .filter(account -> fits(account.getName(), name))
            .findFirst()
            .filter(rule)
            .isPresent();
  }

  private static boolean isAgent(Account account, String group) {
    return account.getRole() == AccessRole.ACCESS_ROLE_AGENT
        && account.getGroupsList().stream().anyMatch(pattern -> fits(pattern, group));
  }

  /**
   * Matches a name against a pattern with {@code *} wildcards. Only the most recent wildcard is backtracked, so no name can make matching slow.
   */
  private static boolean fits(String pattern, String name) {
    int at = 0;
    int star = -1;
    int covered = 0;
    int read = 0;
    while (read < name.length()) {
      if (at < pattern.length() && pattern.charAt(at) == '*') {
        star = at++;
        covered = read;
      } else if (at < pattern.length() && pattern.charAt(at) == name.charAt(read)) {
        at++;
        read++;
      } else if (star >= 0) {
        at = star + 1;
        read = ++covered;
      } else {
        return false;
      }
    }
    return pattern.substring(at).chars().allMatch(rest -> rest == '*');
  }
}
