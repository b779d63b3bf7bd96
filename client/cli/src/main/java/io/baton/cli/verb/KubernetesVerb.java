package io.baton.cli.verb;

import io.baton.kubernetes.Kubernetes;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.Failure;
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
      "The Service has no selector. It leads where the active member advertises that it listens, which"
          + " has to be its pod's address (baton run --address \"$$POD_IP:8080\")."
    })
final class KubernetesVerb implements Callable<Integer> {
  private final Context context;

  @Parameters(index = "0", paramLabel = "GROUP", description = "The group.")
  String group = "";

  @Option(names = "--service", paramLabel = "NAME", description = "The Service.")
  String service = "";

  @Option(
      names = "--pod-label",
      paramLabel = "KEY=VALUE",
      description =
          "A label for the active member's pod instead, for a Service that selects by it. Members are "
              + "named like their pods.")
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

  KubernetesVerb(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (service.isEmpty() == label.isEmpty()) {
      throw new Failure(ExitCode.USAGE, "give either --service or --pod-label");
    }
    List<String> endpoints = List.of(context.endpoints());
    try (Kubernetes kubernetes =
        label.isEmpty()
            ? Kubernetes.service(endpoints, group, slot, namespace, service)
            : Kubernetes.label(endpoints, group, slot, namespace, label)) {
      Service.run(context, kubernetes::problem);
    } catch (IllegalArgumentException wrong) {
      throw new Failure(ExitCode.USAGE, String.valueOf(wrong.getMessage()));
    }
    return ExitCode.OK.number();
  }
}
