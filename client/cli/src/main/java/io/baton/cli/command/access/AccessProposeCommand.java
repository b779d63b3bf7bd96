package io.baton.cli.command.access;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.Impact;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** Implements {@code baton access propose}, which formats the leader's remedies as a script. */
@Command(
    name = "propose",
    description = {
      "Print a script that grants the connected clients access, and enables access control.",
      "The script makes you an admin, and lets each connected member and proxy go on with what it"
          + " does now. Nothing changes until you run it."
    })
public final class AccessProposeCommand extends ClusterSubcommand {
  @Override
  public ExitCode run(ClusterClient cluster) {
    var access = context.operator(cluster).access();
    Impact impact =
        access.preview(ChangeAccessRequest.newBuilder().setEnforce(true).build()).getImpact();
    boolean enforced = access.get().getEnforced();
    context.print(impact, _ -> enforced ? "# Access control is on already." : script(impact));
    return ExitCode.OK;
  }

  private static String script(Impact impact) {
    List<String> lines = new ArrayList<>();
    lines.add("# Add grants for the clients that are not connected now: other operators,");
    lines.add("# Prometheus, stopped members, and baton once between its runs.");
    impact.getUncheckedList().forEach(sentence -> lines.add("# " + sentence));
    lines.add("set -e");
    lines.addAll(impact.getRemediesList());
    lines.add("baton access enable");
    return String.join("\n", lines);
  }
}
