package io.baton.cli.command.bundle;

import io.baton.cli.bundle.ClusterLayout;
import io.baton.cli.bundle.CoordinatorHost;
import io.baton.cli.bundle.Issuance;
import io.baton.cli.bundle.NewCluster;
import io.baton.cli.bundle.Renewal;
import io.baton.cli.command.Subcommand;
import io.baton.cli.command.access.CaOptions;
import io.baton.operator.internal.CommandFailure;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes everything that a new cluster needs. Does not connect to any machine. */
@Command(
    name = "cluster",
    description = {
      "Create a CA, a bundle for each coordinator, and the administrator's credentials.",
      "The cluster starts with mutual TLS, access control and hourly backups. The files are written"
          + " beside the CA directory, and none of them may exist yet."
    })
public final class BundleClusterCommand extends Subcommand implements Runnable {
  @Parameters(
      paramLabel = "HOST",
      arity = "1..*",
      description =
          "The coordinators' host names or IP addresses, usually three, each as [ID=]HOST[:PORT]."
              + " HTTP and Raft use the two ports after PORT, which is 7000 by default.")
  List<String> hosts = new ArrayList<>();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the cluster. Default: baton- and six random digits.")
  String name = "";

  @Option(
      names = "--shared-name",
      paramLabel = "HOST",
      split = ",",
      description =
          "A name or IP address for all coordinators' certificates, such as a load balancer's.")
  List<String> sharedNames = new ArrayList<>();

  @Mixin CaOptions ca = new CaOptions();

  @Override
  public void run() {
    ca.attempt(this::write);
  }

  private void write() throws IOException, GeneralSecurityException {
    // A unique name keeps the bundles away from the data of any earlier cluster.
    String cluster =
        name.isEmpty() ? "baton-" + UUID.randomUUID().toString().substring(0, 6) : name;
    ClusterLayout layout = new ClusterLayout(cluster, CoordinatorHost.parse(hosts), true);
    try {
      NewCluster.write(
          layout, sharedNames, ca.directory(), Instant.now().plus(Renewal.CA_VALIDITY), ca.until());
    } catch (FileAlreadyExistsException e) {
      throw CommandFailure.precondition(
          e.getFile()
              + " already exists, so nothing was written; use an empty directory for a new cluster,"
              + " or write this cluster's bundles again with: baton certs renew");
    }
    if (hosts.size() % 2 == 0) {
      context.notice(
          "warning: %d coordinators tolerate no more failures than %d"
              .formatted(hosts.size(), hosts.size() - 1));
    }
    context.printText(
        "Created the cluster %s. Keep %s safe, because its key controls the cluster. Next, run:"
            .formatted(cluster, ca.directory()));
    for (CoordinatorHost each : layout.coordinators()) {
      Path bundle = ca.directory().resolveSibling(Issuance.ofCoordinator(layout, each).output());
      context.print("  " + InstallCommand.overSsh(each.api().host(), bundle));
    }
    Path admin = ca.directory().toAbsolutePath().normalize().resolveSibling(ClusterLayout.ADMIN);
    context.print("  export BATON_CREDENTIALS=" + admin);
  }
}
