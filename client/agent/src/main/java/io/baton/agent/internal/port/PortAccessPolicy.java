package io.baton.agent.internal.port;

import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Account;
import java.util.List;
import java.util.function.Predicate;

/**
 * The cluster's access list, which determines the callers that a member serves on its own ports.
 * Immutable.
 */
public record PortAccessPolicy(String version, boolean enforced, List<Account> accounts) {
  /** Denies every caller. It applies until the cluster has sent a policy. */
  static final PortAccessPolicy DENY_ALL = new PortAccessPolicy("", true, List.of());

  /**
   * Returns whether the authenticated name may read the state of the group. A viewer of only some
   * of this agent's groups is listed with those groups, and without a role.
   */
  boolean mayRead(String name, String group) {
    return allows(
        name,
        account ->
            account.getRole() == AccessRole.ACCESS_ROLE_VIEWER || listsGroup(account, group));
  }

  /** Returns whether the authenticated name may act as the given member. */
  public boolean mayActAs(String name, String group, String member) {
    return allows(
        name,
        account ->
            isAgent(account, group)
                && (account.getMembers().isEmpty()
                    ? name.equals(member)
                    : matchesGlob(account.getMembers(), member)));
  }

  private boolean allows(String name, Predicate<Account> rule) {
    return !enforced
        || accounts.stream()
            .filter(account -> matchesGlob(account.getName(), name))
            .findFirst()
            .filter(rule)
            .isPresent();
  }

  private static boolean isAgent(Account account, String group) {
    return account.getRole() == AccessRole.ACCESS_ROLE_AGENT && listsGroup(account, group);
  }

  private static boolean listsGroup(Account account, String group) {
    return account.getGroupsList().stream().anyMatch(pattern -> matchesGlob(pattern, group));
  }

  /**
   * Matches a name against a pattern with {@code *} wildcards. Only the most recent wildcard is
   * backtracked, so no name can make matching slow.
   */
  private static boolean matchesGlob(String pattern, String name) {
    int patternIndex = 0;
    int starIndex = -1;
    int starMatchEnd = 0;
    int nameIndex = 0;
    while (nameIndex < name.length()) {
      if (patternIndex < pattern.length() && pattern.charAt(patternIndex) == '*') {
        starIndex = patternIndex++;
        starMatchEnd = nameIndex;
      } else if (patternIndex < pattern.length()
          && pattern.charAt(patternIndex) == name.charAt(nameIndex)) {
        patternIndex++;
        nameIndex++;
      } else if (starIndex >= 0) {
        patternIndex = starIndex + 1;
        nameIndex = ++starMatchEnd;
      } else {
        return false;
      }
    }
    return pattern.substring(patternIndex).chars().allMatch(rest -> rest == '*');
  }
}
