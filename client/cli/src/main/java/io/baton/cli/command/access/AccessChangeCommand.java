package io.baton.cli.command.access;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.DryRunOption;
import io.baton.cli.text.Display;
import io.baton.cli.text.ImpactText;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.ChangeAccessResponse;
import io.baton.proto.v1.Impact;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The base class of subcommands that change accounts or turn access control on or off. */
public abstract class AccessChangeCommand extends ClusterSubcommand {
  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  @Mixin DryRunOption dryRun = new DryRunOption();

  final ChangeAccessResponse change(ClusterClient cluster, ChangeAccessRequest.Builder request) {
    return context
        .operator(cluster)
        .access()
        .change(request.setActor(context.actor(reason)).build());
  }

  /** Makes the change and prints the text, or only previews the change in a dry run. */
  final ExitCode execute(ClusterClient cluster, ChangeAccessRequest.Builder request, String text) {
    return dryRun.isEnabled()
        ? preview(cluster, request)
        : printResult(change(cluster, request), text);
  }

  final ExitCode preview(ClusterClient cluster, ChangeAccessRequest.Builder request) {
    return DryRunOption.print(context, context.operator(cluster).access().preview(request.build()));
  }

  /** Prints the text, followed by the connected clients that the change affects. */
  final ExitCode printResult(ChangeAccessResponse response, String text) {
    context.print(response, display -> ImpactText.of(text, response.getImpact(), display));
    return ExitCode.OK;
  }

  /** Like {@link #printResult}, but on standard error, because standard output has a token. */
  final ExitCode printNotice(ChangeAccessResponse response, String text) {
    printNotice(text, response.getImpact());
    return ExitCode.OK;
  }

  final void printNotice(String text, Impact impact) {
    ImpactText.of(text, impact, Display.PLAIN)
        .lines()
        .filter(line -> !line.isEmpty())
        .forEach(context::notice);
  }

  @Command(
      name = "revoke",
      description = "Remove an account and its token, and close its open streams.")
  public static final class Revoke extends AccessChangeCommand {
    @Parameters(paramLabel = "NAME", description = "Account name.")
    String name = "";

    @Override
    public ExitCode run(ClusterClient cluster) {
      return execute(
          cluster,
          ChangeAccessRequest.newBuilder().setRevoke(name),
          "The account " + name + " was removed.");
    }
  }

  @Command(
      name = "disable",
      description =
          "Disable authorization: every authenticated client has full access. Accounts are kept.")
  public static final class Disable extends AccessChangeCommand {
    @Override
    public ExitCode run(ClusterClient cluster) {
      return execute(
          cluster, ChangeAccessRequest.newBuilder().setEnforce(false), "Access control is off.");
    }
  }
}
