package io.baton.cli.command.bundle;

import io.baton.cli.bundle.CaDirectory;
import io.baton.cli.bundle.Certificates;
import io.baton.cli.bundle.ClusterLayout;
import io.baton.cli.bundle.CoordinatorHost;
import io.baton.cli.bundle.CurrentLayout;
import io.baton.cli.command.CliContext;
import io.baton.operator.Operator;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.Coordinator;
import io.baton.tls.Credentials;
import io.baton.tls.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What a bundle for an existing cluster is made from: its CA, its name and its coordinators. */
record RunningCluster(CaDirectory ca, String name, List<Coordinator> coordinators) {
  /** Asks the cluster, and fails if the directory holds another cluster's CA. */
  static RunningCluster read(CliContext context, Operator operator, Path directory)
      throws IOException, GeneralSecurityException {
    CaDirectory ca = new CaDirectory(directory);
    try (Credentials own = context.credentials()) {
      if (!own.isSecure()) {
        throw CommandFailure.usage(
            "set " + Credentials.VARIABLE + " to the directory with an admin's credentials");
      }
      if (!Certificates.shareAuthority(
          Certificates.in(directory.resolve("ca.crt")),
          List.of(own.keys().trust().getAcceptedIssuers()))) {
        throw CommandFailure.precondition(
            "%s is not the CA that %s trusts; specify this cluster's CA directory with --ca"
                .formatted(directory, Credentials.VARIABLE));
      }
    }
    List<Coordinator> coordinators = operator.cluster().coordinators();
    return new RunningCluster(ca, operator.cluster().hello().getClusterName(), coordinators);
  }

  /** Returns the CA directory's layout, if it has one for this cluster. */
  Optional<ClusterLayout> layout() throws IOException {
    return new CurrentLayout(ca).read().filter(layout -> layout.cluster().equals(name));
  }

  /** Makes all later bundles list these coordinators. */
  void record() throws IOException {
    Optional<ClusterLayout> layout = layout();
    if (layout.isPresent()) {
      new CurrentLayout(ca).write(layout.get().with(hosts()));
    } else {
      ca.setEndpoints(
          coordinators.stream().map(Coordinator::getApiAddress).collect(Collectors.joining(",")));
    }
  }

  List<CoordinatorHost> hosts() {
    return coordinators.stream().map(RunningCluster::hostOf).toList();
  }

  /** A coordinator's HTTP address is optional, and only that coordinator uses it. */
  private static CoordinatorHost hostOf(Coordinator coordinator) {
    HostPort api = HostPort.parse(coordinator.getApiAddress());
    return new CoordinatorHost(
        coordinator.getId(),
        api,
        coordinator.getHttpAddress().isEmpty()
            ? new HostPort(api.host(), api.port() + 1)
            : HostPort.parse(coordinator.getHttpAddress()),
        HostPort.parse(coordinator.getRaftAddress()));
  }
}
