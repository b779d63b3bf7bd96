package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.model.Account;
import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.ChangeAccessRequest;
import java.util.regex.Pattern;

/** Accounts on the wire. */
public final class AccountCodec {
  private static final Pattern NAME = Pattern.compile("[!-~]([ -~]{0,251}[!-~])?");
  private static final Pattern IDS = Pattern.compile("[a-z0-9._*-]{1,63}");
  private static final Pattern HASH = Pattern.compile("([0-9a-f]{64})?");
  private static final int MOST_GROUPS = 64;
  private static final int SHOWN_DIGITS = 8;

  private AccountCodec() {}

  public static AccessCommand command(ChangeAccessRequest request) {
    return switch (request.getChangeCase()) {
      case GRANT -> new AccessCommand.GrantAccess(decode(request.getGrant()));
      case REVOKE ->
          new AccessCommand.RevokeAccess(
              FieldValidation.textThatIsThere("revoke", request.getRevoke()));
      case ENFORCE -> new AccessCommand.EnforceAccess(request.getEnforce());
      case CHANGE_NOT_SET -> throw InvalidRequestException.field("change", "is missing");
    };
  }

  private static Account decode(io.baton.proto.v1.Account wire) {
    Account.Role role = role(wire.getRole());
    boolean agent = role == Account.Role.AGENT;
    String ids = "takes up to 63 characters of a-z, 0-9, '.', '_', '-' and '*'";
    require(
        NAME.matcher(wire.getName()).matches(),
        "name",
        "takes 1 to 253 printable ASCII characters");
    require(
        agent == (wire.getGroupsCount() > 0),
        "groups",
        agent ? "an agent needs them; '*' is all" : "only an agent is bound to groups");
    require(
        wire.getGroupsCount() <= MOST_GROUPS, "groups", "at most " + MOST_GROUPS + " are taken");
    require(
        wire.getGroupsList().stream().allMatch(IDS.asMatchPredicate()), "groups", "each " + ids);
    require(agent || wire.getMembers().isEmpty(), "members", "only an agent is a member");
    require(
        wire.getMembers().isEmpty() || IDS.matcher(wire.getMembers()).matches(), "members", ids);
    require(
        HASH.matcher(wire.getTokenHash()).matches(),
        "token_hash",
        "is no SHA-256 in lower-case hex");
    require(
        wire.getTokenHash().isEmpty() || !wire.getName().contains("*"),
        "name",
        "a token proves one name, and no pattern");
    return new Account(
        wire.getName(), role, wire.getGroupsList(), wire.getMembers(), wire.getTokenHash());
  }

  private static Account.Role role(AccessRole role) {
    return switch (role) {
      case ACCESS_ROLE_NONE -> Account.Role.NONE;
      case ACCESS_ROLE_VIEWER -> Account.Role.VIEWER;
      case ACCESS_ROLE_AGENT -> Account.Role.AGENT;
      case ACCESS_ROLE_OPERATOR -> Account.Role.OPERATOR;
      case ACCESS_ROLE_ADMIN -> Account.Role.ADMIN;
      case ACCESS_ROLE_UNSPECIFIED, UNRECOGNIZED ->
          throw InvalidRequestException.field("grant.role", "is missing, or unknown");
    };
  }

  private static void require(boolean holds, String field, String rule) {
    if (!holds) {
      throw InvalidRequestException.field("grant." + field, rule);
    }
  }

  public static io.baton.proto.v1.Account encode(Account account) {
    return io.baton.proto.v1.Account.newBuilder()
        .setName(account.name())
        .setRole(AccessRole.valueOf("ACCESS_ROLE_" + account.role().name()))
        .addAllGroups(account.groups())
        .setMembers(account.members())
        .setTokenHash(
            account.tokenHash().substring(0, Math.min(SHOWN_DIGITS, account.tokenHash().length())))
        .build();
  }
}
