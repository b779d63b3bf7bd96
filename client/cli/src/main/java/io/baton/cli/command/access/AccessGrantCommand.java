package io.baton.cli.command.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.cli.command.CliContext;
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
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes or changes an account. A token is made here, and only its hash travels. */
@Command(
    name = "grant",
    description = "Give a role to a name, in the place of the one that it has.")
public final class AccessGrantCommand extends AccessChangeCommand {
  private static final List<String> ROLES = List.of("viewer", "agent", "operator", "admin", "none");

  @Parameters(
      index = "0",
      paramLabel = "NAME",
      description = "As in its certificate; * stands for any characters.")
  String name = "";

  @Parameters(
      index = "1",
      paramLabel = "ROLE",
      description = "One of viewer, agent, operator, admin, none.")
  String role = "";

  @Option(
      names = "--groups",
      split = ",",
      paramLabel = "PATTERN",
      description = "The groups of an agent, such as 'jobs,mail-*'.")
  List<String> groups = new ArrayList<>();

  @Option(
      names = "--members",
      paramLabel = "PATTERN",
      description = "The member ids that an agent may take; otherwise its own name only.")
  String members = "";

  @Option(
      names = "--token",
      paramLabel = "FILE",
      description = "Write a new token for that name there; its last one ends.")
  @Nullable Path token;

  public AccessGrantCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    if (!ROLES.contains(role.toLowerCase(Locale.ROOT))) {
      throw new CommandFailure(
          ExitCode.USAGE, "'" + role + "' is no role: write one of " + String.join(", ", ROLES));
    }
    Account.Builder account =
        Account.newBuilder()
            .setName(name)
            .setRole(AccessRole.valueOf("ACCESS_ROLE_" + role.toUpperCase(Locale.ROOT)))
            .addAllGroups(groups)
            .setMembers(members);
    String text = name + " has the role " + role + ".";
    return token == null
        ? tell(change(cluster, ChangeAccessRequest.newBuilder().setGrant(account)), text)
        : tell(
            withToken(cluster, account, token),
            text + " Its token is in " + token + ", and nowhere else.");
  }

  /**
   * The cluster hears of it once it could be written, and the file is replaced once the cluster has
   * it.
   */
  private ChangeAccessResponse withToken(
      ClusterClient cluster, Account.Builder account, Path file) {
    String secret = Tokens.create();
    ChangeAccessResponse.Builder reply = ChangeAccessResponse.newBuilder();
    try {
      PrivateFile.write(
          file,
          out -> {
            out.write((secret + "\n").getBytes(UTF_8));
            reply.mergeFrom(
                change(
                    cluster,
                    ChangeAccessRequest.newBuilder()
                        .setGrant(account.setTokenHash(Tokens.hash(secret)))));
          });
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.FAILED, "--token: " + file + " can't be written: " + e);
    }
    return reply.build();
  }
}
