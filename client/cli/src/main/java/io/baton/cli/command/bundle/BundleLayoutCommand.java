package io.baton.cli.command.bundle;

import io.baton.cli.bundle.Bundle;
import io.baton.cli.bundle.CaDirectory;
import io.baton.cli.bundle.ClusterLayout;
import io.baton.cli.bundle.CoordinatorHost;
import io.baton.cli.bundle.CurrentLayout;
import io.baton.cli.bundle.Issuance;
import io.baton.cli.command.Subcommand;
import io.baton.cli.command.access.CaOptions;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.tls.PrivateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Sets the layout of the bundles. Does not connect to the cluster, which may be lost. */
@Command(
    name = "layout",
    description = {
      "Write the bundles for the coordinators on which a cluster is to be restored.",
      "The cluster's name and CA stay. Other coordinators are left out of later renewals. A running"
          + " cluster is not changed."
    })
public final class BundleLayoutCommand extends Subcommand implements Runnable {
  @Parameters(
      paramLabel = "HOST",
      arity = "1..*",
      description = "All coordinators, each as the id of a current one, or as [ID=]HOST[:PORT].")
  List<String> hosts = new ArrayList<>();

  @Mixin CaOptions ca = new CaOptions();

  @Override
  public void run() {
    ca.attempt(this::write);
  }

  private void write() throws IOException, GeneralSecurityException {
    CaDirectory directory = new CaDirectory(ca.directory());
    CurrentLayout current = new CurrentLayout(directory);
    ClusterLayout before =
        current
            .read()
            .orElseThrow(() ->
                new CommandFailure(
                    ExitCode.NOT_FOUND,
                    ca.directory()
                        + " has no layout; in an empty directory, run: baton bundle cluster --name NAME HOST..."));
    ClusterLayout layout = before.with(resolve(before.coordinators()));
    // An invalid host must fail before any file changes.
    Map<Issuance, Bundle> bundles = new LinkedHashMap<>();
    for (CoordinatorHost each : layout.coordinators()) {
      Issuance issuance = Issuance.ofCoordinator(layout, each);
      bundles.put(issuance, directory.withCertificate(issuance, ca.until()));
    }
    current.write(layout);
    for (CoordinatorHost each : before.coordinators()) {
      if (layout.coordinators().stream().noneMatch(kept -> kept.id().equals(each.id()))) {
        directory.forget(Bundle.COORDINATOR_PREFIX + each.id());
      }
    }
    context.printText("Before you restore the backup on each machine, run:");
    for (Map.Entry<Issuance, Bundle> each : bundles.entrySet()) {
      Path file = directory.output(each.getKey());
      directory.record(each.getKey());
      PrivateFile.write(file, each.getValue().toJson());
      context.print(
          "  "
              + InstallCommand.overSsh(each.getValue().host(), CaOptions.shorten(file))
              + " --no-start --replace");
    }
    context.printText("Clients get the new list of endpoints with the next baton certs renew.");
  }

  /** A current coordinator that is given by its id or its address keeps both. */
  private List<CoordinatorHost> resolve(List<CoordinatorHost> current) {
    List<CoordinatorHost> all = new ArrayList<>(CoordinatorHost.parse(hosts));
    for (int i = 0; i < all.size(); i++) {
      for (CoordinatorHost known : current) {
        if (known.id().equals(hosts.get(i))
            || (!hosts.get(i).contains("=") && known.api().equals(all.get(i).api()))) {
          all.set(i, known);
        }
      }
    }
    return all;
  }
}
