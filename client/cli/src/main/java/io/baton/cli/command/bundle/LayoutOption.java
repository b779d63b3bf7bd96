package io.baton.cli.command.bundle;

import io.baton.cli.bundle.Bundle;
import io.baton.cli.bundle.CaDirectory;
import io.baton.cli.bundle.CurrentLayout;
import io.baton.cli.command.CliContext;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.Coordinator;
import io.baton.tls.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Keeps the layout of the bundles current when a subcommand changes the coordinators. A problem
 * with the CA directory is only a warning, because it must not prevent the repair of a cluster.
 */
public final class LayoutOption {
  private static final Path DEFAULT = Path.of("baton-ca");

  @Option(
      names = "--ca",
      paramLabel = "DIR",
      description =
          "CA directory whose later bundles are to list the new coordinators. Default: baton-ca, if"
              + " it is here or beside BATON_CREDENTIALS.")
  @Nullable Path ca;

  private @Nullable RunningCluster before;

  /** Finds the cluster's layout. Call it before the change, which can remove the only endpoint. */
  public void prepare(CliContext context, ClusterClient cluster) {
    String credentials = context.streams().environment().getOrDefault(Credentials.VARIABLE, "");
    Path directory =
        Objects.requireNonNullElse(
            ca, Files.exists(DEFAULT) ? DEFAULT : Path.of(credentials).resolveSibling(DEFAULT));
    try {
      if (ca != null
          || (Files.exists(directory)
              && new CurrentLayout(new CaDirectory(directory)).read().isPresent())) {
        RunningCluster running = RunningCluster.read(context, context.operator(cluster), directory);
        before = running.layout().isPresent() ? running : null;
      }
    } catch (IOException | GeneralSecurityException | IllegalArgumentException | CommandFailure e) {
      warn(context, e);
    }
  }

  /** Records the coordinators that the change has left. */
  public void update(CliContext context, List<Coordinator> coordinators) {
    RunningCluster earlier = before;
    if (earlier == null) {
      return;
    }
    try {
      new RunningCluster(earlier.ca(), earlier.name(), coordinators).record();
      for (Coordinator each : earlier.coordinators()) {
        if (coordinators.stream().noneMatch(left -> left.getId().equals(each.getId()))) {
          earlier.ca().forget(Bundle.COORDINATOR_PREFIX + each.getId());
        }
      }
      context.notice("the bundles get the new layout with the next baton certs renew");
    } catch (IOException | IllegalArgumentException e) {
      warn(context, e);
    }
  }

  private static void warn(CliContext context, Exception cause) {
    context.notice(
        "warning: cannot update the layout of the bundles ("
            + cause.getMessage()
            + "); if this cluster uses bundles, run: baton bundle layout HOST...");
  }
}
