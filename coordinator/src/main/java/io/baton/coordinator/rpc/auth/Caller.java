package io.baton.coordinator.rpc.auth;

import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import java.util.Optional;

/**
 * Who calls, as far as that is proven.
 *
 * @param name empty: it has proven none
 * @param tokenHash of the token that proved the name; empty: a certificate did
 * @param coordinator whether its certificate is a coordinator's
 */
public record Caller(String name, String tokenHash, boolean coordinator, String address) {
  static Caller unproven(String address) {
    return new Caller("", "", false, address);
  }

  public boolean isProven() {
    return !name.isEmpty();
  }

  /** Empty also where its token is no longer that account's. */
  public Optional<Account> account(AccessControl access) {
    return isProven()
        ? access
            .of(name)
            .filter(account -> tokenHash.isEmpty() || tokenHash.equals(account.tokenHash()))
        : Optional.empty();
  }

  /** As history and the audit log name it. */
  public String words() {
    return isProven() ? name + (tokenHash.isEmpty() ? " (certificate)" : " (token)") : "";
  }
}
