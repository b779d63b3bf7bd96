package io.baton.agent.internal.port;

import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Account;
import java.util.List;
import java.util.function.Predicate;

/** Whom a member serves at its own ports, as the cluster has said it. Pure. */
public record PortAccessPolicy(String version, boolean enforced, List<Account> accounts) {
  /** Until the cluster has said anything. */
  static final PortAccessPolicy NOBODY = new PortAccessPolicy("", true, List.of());

  /** Whether who has proven that name may know what goes on in that group. */
  boolean mayRead(String name, String group) {
    return allows(
        name,
        account -> account.getRole() == AccessRole.ACCESS_ROLE_VIEWER || isAgent(account, group));
  }

  /** Whether it may speak as that member. */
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

  /** Only the last star is ever tried anew, so no name takes long. */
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
