package io.baton.coordinator.rpc.auth;

import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import java.util.Optional;

/**
 * The identity of a client, as far as it has been authenticated.
 *
 * @param name the authenticated name, or an empty string if the client is not authenticated
 * @param tokenHash the hash of the token that the client presented, or an empty string if it did
 *     not authenticate with a token
 * @param coordinator whether the client presented a coordinator's certificate
 */
public record Caller(String name, String tokenHash, boolean coordinator, String address) {
  static Caller anonymous(String address) {
    return new Caller("", "", false, address);
  }

  public boolean isAuthenticated() {
    return !name.isEmpty();
  }

  /**
   * Returns the caller's account. The result is empty if there is none, or if the caller's token no
   * longer belongs to that account.
   */
  public Optional<Account> account(AccessControl access) {
    return isAuthenticated()
        ? access
            .of(name)
            .filter(account -> tokenHash.isEmpty() || tokenHash.equals(account.tokenHash()))
        : Optional.empty();
  }

  /** Returns the caller's name as it appears in the history and the audit log. */
  public String displayName() {
    return isAuthenticated() ? name + (tokenHash.isEmpty() ? " (certificate)" : " (token)") : "";
  }
}
