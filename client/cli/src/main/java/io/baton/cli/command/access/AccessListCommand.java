package io.baton.cli.command.access;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.text.AccessText;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.GetAccessResponse;
import picocli.CommandLine.Command;

/** Implements {@code baton access list}. */
@Command(
    name = "list",
    description = "List the accounts, and show whether access control is enabled.")
public final class AccessListCommand extends ClusterSubcommand {
  @Override
  public ExitCode run(ClusterClient cluster) {
    GetAccessResponse response = context.operator(cluster).access().get();
    context.print(response, display -> AccessText.of(response, display));
    return ExitCode.OK;
  }
}
