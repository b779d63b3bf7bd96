package io.baton.cli.command.sidecar;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.LongRunningCommand;
import io.baton.kubernetes.KubernetesRouter;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A Service of Kubernetes, by way of its API. */
@Command(
    name = "kubernetes",
    description = {
      "Keep a Service of Kubernetes on whoever is active.",
      "The Service has no selector. It leads where the active member advertises that it listens,"
          + " which has to be its pod's address (baton run --address \"$$POD_IP:8080\")."
    })
public final class KubernetesCommand implements Callable<Integer> {
  private final CliContext context;

  @Parameters(index = "0", paramLabel = "GROUP", description = "The group.")
  String group = "";

  @Option(names = "--service", paramLabel = "NAME", description = "The Service.")
  String service = "";

  @Option(
      names = "--pod-label",
      paramLabel = "KEY=VALUE",
      description =
          "A label for the active member's pod instead, for a Service that selects by it. Members"
              + " are named like their pods.")
  String label = "";

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      description = "Otherwise that of this pod, or of kubectl.")
  String namespace = "";

  @Option(
      names = "--slot",
      paramLabel = "N",
      description = "Whose owner it leads to, in a group with several: ${DEFAULT-VALUE}.")
  int slot;

  public KubernetesCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (service.isEmpty() == label.isEmpty()) {
      throw new CommandFailure(ExitCode.USAGE, "give either --service or --pod-label");
    }
    List<String> endpoints = List.of(context.endpoints());
    try (KubernetesRouter kubernetes =
        label.isEmpty()
            ? KubernetesRouter.service(endpoints, group, slot, namespace, service)
            : KubernetesRouter.label(endpoints, group, slot, namespace, label)) {
      LongRunningCommand.run(context, kubernetes::problem);
    } catch (IllegalArgumentException wrong) {
      throw new CommandFailure(ExitCode.USAGE, String.valueOf(wrong.getMessage()));
    }
    return ExitCode.OK.number();
  }
}
