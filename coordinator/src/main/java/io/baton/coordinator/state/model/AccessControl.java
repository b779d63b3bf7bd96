package io.baton.coordinator.state.model;

import io.baton.coordinator.state.spec.NamePattern;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Who may do what. One immutable entity, so that any thread may judge a call by it.
 *
 * @param enforced whether callers may do only what their accounts allow
 * @param accounts by name
 */
public record AccessControl(boolean enforced, SortedMap<String, Account> accounts)
    implements Entity {
  /** Of a cluster that was never told; it is not part of the image. */
  public static final AccessControl NONE = new AccessControl(false, new TreeMap<>());

  public static final Entity.Key KEY = new Entity.Key(Entity.Kind.ACCESS, "", "", 0);

  public AccessControl {
    accounts = Collections.unmodifiableSortedMap(new TreeMap<>(accounts));
  }

  @Override
  public Entity.Key key() {
    return KEY;
  }

  /** The account of that very name, or else that of the longest pattern which fits. */
  public Optional<Account> of(String name) {
    return Optional.ofNullable(accounts.get(name))
        .or(
            () ->
                accounts.values().stream()
                    .filter(account -> NamePattern.matches(account.name(), name))
                    .max(Comparator.comparingInt(account -> account.name().length())));
  }

  /** The account whose token has that hash. */
  public Optional<Account> ofToken(String hash) {
    return accounts.values().stream()
        .filter(account -> account.tokenHash().equals(hash))
        .findFirst();
  }

  public AccessControl with(Account account) {
    SortedMap<String, Account> next = new TreeMap<>(accounts);
    next.put(account.name(), account);
    return new AccessControl(enforced, next);
  }

  public AccessControl without(String name) {
    SortedMap<String, Account> next = new TreeMap<>(accounts);
    next.remove(name);
    return new AccessControl(enforced, next);
  }
}
