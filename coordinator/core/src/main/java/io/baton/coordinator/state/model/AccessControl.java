package io.baton.coordinator.state.model;

import io.baton.coordinator.state.spec.NamePattern;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The cluster's access control settings and accounts. They form a single immutable entity, so that
 * any thread can use them to authorize a call.
 *
 * @param enforced whether callers are restricted to what their accounts allow
 * @param accounts the accounts by name
 */
public record AccessControl(boolean enforced, SortedMap<String, Account> accounts)
    implements Entity {
  /**
   * The value for a cluster whose access control has never been configured. It is omitted from
   * snapshots.
   */
  public static final AccessControl NONE = new AccessControl(false, new TreeMap<>());

  public static final Entity.Key KEY = new Entity.Key(Entity.Kind.ACCESS, "", "", 0);

  public AccessControl {
    accounts = Collections.unmodifiableSortedMap(new TreeMap<>(accounts));
  }

  @Override
  public Entity.Key key() {
    return KEY;
  }

  /**
   * Returns the account with exactly this name or, failing that, the account with the longest
   * matching pattern.
   */
  public Optional<Account> of(String name) {
    return Optional.ofNullable(accounts.get(name))
        .or(() ->
            accounts.values().stream()
                .filter(account -> NamePattern.matches(account.name(), name))
                .max(Comparator.comparingInt(account -> account.name().length())));
  }

  /** Returns the account that accepts the token with the given hash. */
  public Optional<Account> ofToken(String hash) {
    return accounts.values().stream().filter(account -> account.acceptsToken(hash)).findFirst();
  }

  public AccessControl with(Account account) {
    SortedMap<String, Account> next = new TreeMap<>(accounts);
    next.put(account.name(), account);
    return new AccessControl(enforced, next);
  }

  public AccessControl withEnforced(boolean next) {
    return new AccessControl(next, accounts);
  }

  public AccessControl without(String name) {
    SortedMap<String, Account> next = new TreeMap<>(accounts);
    next.remove(name);
    return new AccessControl(enforced, next);
  }
}
