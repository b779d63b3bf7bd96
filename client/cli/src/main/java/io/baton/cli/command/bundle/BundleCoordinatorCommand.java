package io.baton.cli.command.bundle;

import io.baton.cli.bundle.Bundle;
import io.baton.cli.bundle.ClusterLayout;
import io.baton.cli.bundle.CoordinatorHost;
import io.baton.cli.bundle.CurrentLayout;
import io.baton.cli.bundle.Issuance;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.access.CaOptions;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the bundle of a coordinator that will be added to the cluster. Only reads the cluster. */
@Command(
    name = "coordinator",
    description = "Write the bundle for an additional or a replacement coordinator.")
public final class BundleCoordinatorCommand extends ClusterSubcommand {
  @Parameters(
      paramLabel = "HOST",
      description = "The new coordinator, as [ID=]HOST[:PORT]. An IP address needs an ID.")
  String host = "";

  @Option(
      names = "--replaces",
      paramLabel = "ID",
      description = "The coordinator to leave out of later renewals and lists of endpoints.")
  String replaces = "";

  @Mixin CaOptions ca = new CaOptions();

  @Override
  public ExitCode run(ClusterClient cluster) {
    ca.attempt(() -> write(cluster));
    return ExitCode.OK;
  }

  private void write(ClusterClient cluster) throws IOException, GeneralSecurityException {
    CoordinatorHost added = CoordinatorHost.parse(List.of(host)).get(0);
    if (!host.contains("=") && CoordinatorHost.isAddress(added.api().host())) {
      throw new IllegalArgumentException("give an id that was never used, as in n4=" + host);
    }
    RunningCluster running =
        RunningCluster.read(context, context.operator(cluster), ca.directory());
    List<CoordinatorHost> all = new ArrayList<>(running.hosts());
    if (!replaces.isEmpty() && all.stream().noneMatch(each -> each.id().equals(replaces))) {
      throw new CommandFailure(
          ExitCode.NOT_FOUND, "--replaces: there is no coordinator " + replaces);
    }
    all.add(added);
    ClusterLayout during =
        new ClusterLayout(
            running.name(), all, running.layout().filter(ClusterLayout::hasAdmin).isPresent());
    ClusterLayout after =
        during.with(all.stream().filter(each -> !each.id().equals(replaces)).toList());
    // A coordinator that lists only itself would bootstrap a cluster of its own.
    ClusterLayout layout = after.coordinators().size() > 1 ? after : during;
    Issuance issuance = Issuance.ofCoordinator(layout, added);
    running.ca().issue(issuance, ca.until());
    new CurrentLayout(running.ca()).write(layout);
    running.ca().record(issuance);
    running.ca().forget(Bundle.COORDINATOR_PREFIX + replaces);
    running.ca().setEndpoints(after.endpoints());
    context.printText("Wrote the bundle. Next, run:");
    context.print(
        "  "
            + InstallCommand.overSsh(
                added.api().host(), CaOptions.shorten(running.ca().output(issuance))));
    context.print(
        "  baton coordinator %s %s --api %s --http %s --raft %s"
            .formatted(
                replaces.isEmpty() ? "add" : "replace " + replaces,
                added.id(),
                added.api(),
                added.http(),
                added.raft()));
    context.printText("The other bundles get the new layout with the next baton certs renew.");
  }
}
