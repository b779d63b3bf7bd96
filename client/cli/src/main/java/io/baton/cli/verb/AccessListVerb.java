package io.baton.cli.verb;

import io.baton.cli.text.AccessText;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.GetAccessRequest;
import io.baton.proto.v1.GetAccessResponse;
import picocli.CommandLine.Command;

/** Shows who may do what. */
@Command(name = "list", description = "List the accounts, and say whether they count.")
final class AccessListVerb extends Verb {
  AccessListVerb(Context context) {
    super(context);
  }

  @Override
  ExitCode run(ClusterClient cluster) {
    GetAccessResponse reply =
        cluster.read(
            false,
            stub -> AccessChange.beside(stub).getAccess(GetAccessRequest.getDefaultInstance()));
    context.print(reply, display -> AccessText.of(reply, display));
    return ExitCode.OK;
  }
}
