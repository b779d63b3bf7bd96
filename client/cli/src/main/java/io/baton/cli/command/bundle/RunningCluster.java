package io.baton.cli.command.bundle;

import io.baton.cli.bundle.CaDirectory;
import io.baton.cli.bundle.Certificates;
import io.baton.cli.command.CliContext;
import io.baton.operator.ExitCode;
import io.baton.operator.Operator;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.Coordinator;
import io.baton.tls.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.stream.Collectors;

/** What a bundle for an existing cluster is made from: its CA, its name and its coordinators. */
record RunningCluster(CaDirectory ca, String name, List<Coordinator> coordinators) {
  /** Asks the cluster, and fails if the directory holds another cluster's CA. */
  static RunningCluster read(CliContext context, Operator operator, Path directory)
      throws IOException, GeneralSecurityException {
    CaDirectory ca = new CaDirectory(directory);
    try (Credentials own = context.credentials()) {
      if (!own.isSecure()) {
        throw new CommandFailure(
            ExitCode.USAGE,
            "set " + Credentials.VARIABLE + " to the directory with an admin's credentials");
      }
      if (!Certificates.shareAuthority(
          Certificates.in(directory.resolve("ca.crt")),
          List.of(own.keys().trust().getAcceptedIssuers()))) {
        throw new CommandFailure(
            ExitCode.PRECONDITION,
            "%s is not the CA that %s trusts; specify this cluster's CA directory with --ca"
                .formatted(directory, Credentials.VARIABLE));
      }
    }
    List<Coordinator> coordinators = operator.cluster().coordinators();
    return new RunningCluster(ca, operator.cluster().hello().getClusterName(), coordinators);
  }

  /** Returns the API addresses of all coordinators except one, whose id may be empty. */
  String endpointsWithout(String id) {
    return coordinators.stream()
        .filter(each -> !each.getId().equals(id))
        .map(Coordinator::getApiAddress)
        .collect(Collectors.joining(","));
  }
}
