package io.baton.coordinator.rpc;

import io.baton.coordinator.state.Access;
import io.baton.coordinator.state.Account;
import java.util.Optional;

/**
 * Who calls, as far as that is proven.
 *
 * @param name empty: it has proven none
 * @param tokenHash of the token that proved the name; empty: a certificate did
 * @param coordinator whether its certificate is a coordinator's
 */
record Caller(String name, String tokenHash, boolean coordinator, String address) {
  static Caller unproven(String address) {
    return new Caller("", "", false, address);
  }

  boolean isProven() {
    return !name.isEmpty();
  }

  /** Empty also where its token is no longer that account's. */
  Optional<Account> account(Access access) {
    return isProven()
        ? access
            .of(name)
            .filter(account -> tokenHash.isEmpty() || tokenHash.equals(account.tokenHash()))
        : Optional.empty();
  }

  /** As history and the audit log name it. */
  String words() {
    return isProven() ? name + (tokenHash.isEmpty() ? " (certificate)" : " (token)") : "";
  }
}
