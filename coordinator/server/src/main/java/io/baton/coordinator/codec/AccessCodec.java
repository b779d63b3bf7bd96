package io.baton.coordinator.codec;

import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import io.baton.disk.v1.AccessImage;
import io.baton.disk.v1.ChangeTokenCommand;
import io.baton.disk.v1.LogRequest;
import io.baton.disk.v1.StoredAccount;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes the stored access control state, and access commands in log requests. */
final class AccessCodec {
  private AccessCodec() {}

  private static final EnumCodec<Account.Role, StoredAccount.Role> ROLE =
      new EnumCodec<>(Account.Role.class, StoredAccount.Role.class, "ROLE_");

  /** Adds a command to a log request. */
  static LogRequest.Builder encode(AccessCommand command, LogRequest.Builder request) {
    return switch (command) {
      case AccessCommand.GrantAccess c -> request.setGrantAccess(stored(c.account()));
      case AccessCommand.RevokeAccess c -> request.setRevokeAccess(c.name());
      case AccessCommand.EnforceAccess c -> request.setEnforceAccess(c.enforced());
      case AccessCommand.ChangeToken c ->
          request.setChangeToken(
              ChangeTokenCommand.newBuilder()
                  .setName(c.name())
                  .setTokenHash(c.tokenHash())
                  .setKeepOldMillis(c.keepOldMillis()));
      case AccessCommand.ExpireTokens c -> request.setExpireTokens(c.name());
    };
  }

  /** Returns the request's access command, or null if it has another kind of command. */
  static @Nullable Command decode(LogRequest request) throws CorruptDataException {
    return switch (request.getCommandCase()) {
      case GRANT_ACCESS -> new AccessCommand.GrantAccess(account(request.getGrantAccess()));
      case REVOKE_ACCESS -> new AccessCommand.RevokeAccess(request.getRevokeAccess());
      case ENFORCE_ACCESS -> new AccessCommand.EnforceAccess(request.getEnforceAccess());
      case CHANGE_TOKEN ->
          new AccessCommand.ChangeToken(
              request.getChangeToken().getName(),
              request.getChangeToken().getTokenHash(),
              request.getChangeToken().getKeepOldMillis());
      case EXPIRE_TOKENS -> new AccessCommand.ExpireTokens(request.getExpireTokens());
      default -> null;
    };
  }

  static AccessControl decode(AccessImage image) throws CorruptDataException {
    SortedMap<String, Account> accounts = new TreeMap<>();
    for (StoredAccount stored : image.getAccountsList()) {
      accounts.put(stored.getName(), account(stored));
    }
    return new AccessControl(image.getEnforced(), accounts);
  }

  static AccessImage encode(AccessControl access) {
    return AccessImage.newBuilder()
        .setEnforced(access.enforced())
        .addAllAccounts(access.accounts().values().stream().map(AccessCodec::stored).toList())
        .build();
  }

  private static StoredAccount stored(Account account) {
    return StoredAccount.newBuilder()
        .setName(account.name())
        .setRole(ROLE.encode(account.role()))
        .addAllGroups(account.groups())
        .setMembers(account.members())
        .setTokenHash(account.tokenHash())
        .setCreateGroups(account.createGroups())
        .addAllOldTokens(account.oldTokens().stream().map(AccessCodec::stored).toList())
        .build();
  }

  private static StoredAccount.OldToken stored(Account.OldToken token) {
    return StoredAccount.OldToken.newBuilder()
        .setHash(token.hash())
        .setExpiresAtMillis(token.expiresAtMillis())
        .build();
  }

  private static Account account(StoredAccount stored) throws CorruptDataException {
    return new Account(
        stored.getName(),
        ROLE.decode(stored.getRole()),
        stored.getGroupsList(),
        stored.getMembers(),
        stored.getTokenHash(),
        stored.getCreateGroups(),
        stored.getOldTokensList().stream()
            .map(old -> new Account.OldToken(old.getHash(), old.getExpiresAtMillis()))
            .toList());
  }
}
