package io.baton.coordinator.rpc.auth;

import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.spec.NamePattern;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the access list that an agent needs to authorize callers on its own ports. The list
 * reveals as little as possible about other accounts. All methods are pure functions.
 */
public final class PortAccessLists {
  private static final Comparator<Account> PRECEDENCE =
      Comparator.comparingInt(
          account -> isPattern(account.name()) ? -account.name().length() : Integer.MIN_VALUE);

  private PortAccessLists() {}

  /**
   * Returns the access list for an agent. The first entry that matches a name applies, with the
   * same precedence as in {@link AccessControl#of}.
   *
   * @param groups the group name patterns of the agent's account
   */
  public static List<Account> of(
      AccessControl access, List<String> coordinatorNames, List<String> groups) {
    List<Account> all =
        access.accounts().values().stream()
            .sorted(PRECEDENCE)
            .map(account -> reduceForAgent(account, groups))
            .toList();
    List<String> allowedPatterns =
        all.stream()
            .filter(PortAccessLists::allowsAnything)
            .map(Account::name)
            .filter(PortAccessLists::isPattern)
            .toList();
    return Stream.concat(
            coordinatorNames.stream().map(name -> roleOnlyAccount(name, Account.Role.VIEWER)),
            all.stream()
                .filter(account ->
                    allowsAnything(account) || mayOverlap(account.name(), allowedPatterns)))
        .toList();
  }

  private static Account reduceForAgent(Account account, List<String> groups) {
    if (readsAll(account, groups)) {
      return roleOnlyAccount(account.name(), Account.Role.VIEWER);
    }
    List<String> shared =
        account.groups().stream().filter(group -> mayOverlap(group, groups)).toList();
    if (account.isLimitedToGroups()) {
      // An entry with groups but no role may read those groups.
      return new Account(account.name(), Account.Role.NONE, shared, "", "");
    }
    return shared.isEmpty()
        ? roleOnlyAccount(account.name(), Account.Role.NONE)
        : new Account(account.name(), account.role(), shared, account.members(), "");
  }

  /** A pattern that matches the text of another pattern matches all of that pattern's names. */
  private static boolean readsAll(Account account, List<String> groups) {
    return account.isLimitedToGroups()
        ? !groups.isEmpty() && groups.stream().allMatch(account::covers)
        : account.role().includes(Account.Role.VIEWER);
  }

  private static boolean allowsAnything(Account entry) {
    return entry.role() != Account.Role.NONE || !entry.groups().isEmpty();
  }

  private static Account roleOnlyAccount(String name, Account.Role role) {
    return new Account(name, role, List.of(), "", "");
  }

  private static boolean mayOverlap(String pattern, List<String> others) {
    return others.stream().anyMatch(other -> mayOverlap(pattern, other));
  }

  /**
   * Returns whether some name might match both arguments. False positives are possible, false
   * negatives are not.
   */
  private static boolean mayOverlap(String pattern, String other) {
    if (isPattern(pattern) && isPattern(other)) {
      return pattern.startsWith(literalPrefix(other)) || other.startsWith(literalPrefix(pattern));
    }
    return NamePattern.matches(pattern, other) || NamePattern.matches(other, pattern);
  }

  private static String literalPrefix(String pattern) {
    return pattern.substring(0, pattern.indexOf('*'));
  }

  private static boolean isPattern(String name) {
    return name.contains("*");
  }
}
