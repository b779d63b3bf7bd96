package io.baton.coordinator.state.command;

import io.baton.coordinator.state.model.Account;

/** An admin command that changes access control. */
public sealed interface AccessCommand extends Command {
  /**
   * Creates or replaces the account with the same name. The existing token is kept unless the new
   * account has one.
   */
  record GrantAccess(Account account) implements AccessCommand {
    @Override
    public int textLength() {
      return account.toString().length();
    }
  }

  /** Removes an account and its token. */
  record RevokeAccess(String name) implements AccessCommand {}

  /** Enables or disables access control. */
  record EnforceAccess(boolean enforced) implements AccessCommand {}

  /**
   * Changes an account's tokens, and never its permissions.
   *
   * @param tokenHash the hash of the new token, or empty to keep the current one
   * @param keepOldMillis the longest time for which the account's earlier tokens stay valid
   */
  record ChangeToken(String name, String tokenHash, long keepOldMillis) implements AccessCommand {
    @Override
    public int textLength() {
      return name.length() + tokenHash.length();
    }
  }

  /** Ends an account's old tokens that have expired by the round's time. The leader proposes it. */
  record ExpireTokens(String name) implements AccessCommand {}
}
