package io.baton.coordinator.rpc.auth;

import io.baton.coordinator.state.model.AccessControl;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * What is worked out once for each change of the accounts, and not for each call.
 *
 * @param version no other has it, on whichever coordinator
 */
public record AccessIndex(
    AccessControl access, String version, Map<String, String> namesByTokenHash) {
  static AccessIndex of(AccessControl access) {
    Map<String, String> names = new HashMap<>();
    access.accounts().forEach((name, account) -> names.putIfAbsent(account.tokenHash(), name));
    return new AccessIndex(access, UUID.randomUUID().toString(), names);
  }
}
