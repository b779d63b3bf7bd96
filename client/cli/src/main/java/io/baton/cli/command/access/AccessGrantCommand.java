package io.baton.cli.command.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.cli.command.FileArgument;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Account;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.ChangeAccessResponse;
import io.baton.tls.PrivateFile;
import io.baton.tls.Tokens;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Creates or changes an account. A token is generated locally, and only its hash is sent to the
 * cluster.
 */
@Command(name = "grant", description = "Grant a role to an account, replacing its current role.")
public final class AccessGrantCommand extends AccessChangeCommand {
  private static final List<String> ROLES = List.of("viewer", "agent", "operator", "admin", "none");

  @Parameters(
      index = "0",
      paramLabel = "NAME",
      description = "Account name, as in the client's certificate. * matches any characters.")
  String name = "";

  @Parameters(
      index = "1",
      paramLabel = "ROLE",
      description = "Role to grant: viewer, agent, operator, admin or none.")
  String role = "";

  @Option(
      names = "--groups",
      split = ",",
      paramLabel = "PATTERN",
      description =
          "Groups that an agent may join, or to which a viewer or operator is limited, such as"
              + " 'jobs,mail-*'.")
  List<String> groups = new ArrayList<>();

  @Option(
      names = "--all-groups",
      description = "Remove the limit of a viewer or operator that is limited to groups.")
  boolean allGroups;

  @Option(
      names = "--create-groups",
      description = "Let an agent create a missing group when it joins, with its own settings.")
  boolean createGroups;

  @Option(
      names = "--members",
      paramLabel = "PATTERN",
      description = "Member ids that an agent may use. Default: only its own name.")
  String members = "";

  @Option(
      names = "--token",
      paramLabel = "FILE",
      converter = FileArgument.class,
      description =
          "Generate a token for the account and write it to this file, or to standard output"
              + " for -. All previous tokens end at once; to renew a token, use baton access token.")
  @Nullable Path token;

  @Option(
      names = "--force",
      description = "Replace the account even if that drops a limit or an option that it has.")
  boolean force;

  @Spec CommandSpec spec = CommandSpec.create();

  @Override
  public ExitCode run(ClusterClient cluster) {
    if (!ROLES.contains(role.toLowerCase(Locale.ROOT))) {
      throw CommandFailure.usage(
          "'" + role + "' is not a valid role; use one of " + String.join(", ", ROLES));
    }
    if (groups.isEmpty() && spec.commandLine().getParseResult().hasMatchedOption("--groups")) {
      throw CommandFailure.usage("--groups: expected at least one pattern");
    }
    Account.Builder account =
        Account.newBuilder()
            .setName(name)
            .setRole(AccessRole.valueOf("ACCESS_ROLE_" + role.toUpperCase(Locale.ROOT)))
            .addAllGroups(groups)
            .setCreateGroups(createGroups)
            .setMembers(members);
    if (allGroups && (!groups.isEmpty() || !canBeLimited(account.getRole()))) {
      throw CommandFailure.usage(
          "--all-groups applies only to a viewer or operator without --groups");
    }
    if (!force && groups.isEmpty() && !allGroups && canBeLimited(account.getRole())) {
      requireNoExistingLimit(cluster);
    }
    if (dryRun.isEnabled()) {
      account.setTokenHash(token == null ? "" : Tokens.hash(Tokens.create()));
      return preview(cluster, request(account));
    }
    String limit =
        groups.isEmpty() || account.getRole() == AccessRole.ACCESS_ROLE_AGENT
            ? ""
            : " for the groups " + String.join(", ", groups);
    String text = name + " has the role " + role + limit + ".";
    if (token != null && FileArgument.isStandardOutput(token)) {
      return printNotice(grantAndPrintToken(cluster, account), text);
    }
    return token == null
        ? printResult(change(cluster, request(account)), text)
        : printResult(
            grantWithToken(cluster, account, token),
            text + " Its token was written to " + token + "; there is no other copy.");
  }

  private ChangeAccessRequest.Builder request(Account.Builder account) {
    return ChangeAccessRequest.newBuilder().setGrant(account).setForce(force || allGroups);
  }

  private static boolean canBeLimited(AccessRole role) {
    return role == AccessRole.ACCESS_ROLE_VIEWER || role == AccessRole.ACCESS_ROLE_OPERATOR;
  }

  /** A grant replaces the account, so renewing a token could otherwise widen it by accident. */
  private void requireNoExistingLimit(ClusterClient cluster) {
    for (Account existing : context.operator(cluster).access().get().getAccountsList()) {
      if (existing.getName().equals(name)
          && canBeLimited(existing.getRole())
          && existing.getGroupsCount() > 0) {
        throw CommandFailure.usage(
            "%s is limited to groups; pass --groups '%s' to keep the limit, or --all-groups to remove it"
                .formatted(name, String.join(",", existing.getGroupsList())));
      }
    }
  }

  /**
   * Grants the role with a new token. The request is sent only after the token was written to a
   * temporary file, and the target file is replaced only after the cluster has accepted the
   * request.
   */
  private ChangeAccessResponse grantWithToken(
      ClusterClient cluster, Account.Builder account, Path file) {
    String secret = Tokens.create();
    ChangeAccessResponse.Builder response = ChangeAccessResponse.newBuilder();
    try {
      PrivateFile.write(
          file,
          out -> {
            out.write((secret + "\n").getBytes(UTF_8));
            response.mergeFrom(change(cluster, request(account.setTokenHash(Tokens.hash(secret)))));
          });
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.FAILED, "--token: cannot write " + file + ": " + e);
    }
    return response.build();
  }

  private ChangeAccessResponse grantAndPrintToken(ClusterClient cluster, Account.Builder account) {
    context.reserveStandardOutput("the token");
    String secret = Tokens.create();
    ChangeAccessResponse response =
        change(cluster, request(account.setTokenHash(Tokens.hash(secret))));
    context.print(secret);
    if (context.streams().out().checkError()) {
      throw new CommandFailure(
          ExitCode.FAILED,
          "--token: cannot write to standard output, and the previous token is already revoked;"
              + " repeat the command");
    }
    return response;
  }
}
