package io.baton.cli.command.sidecar;

import io.baton.cli.command.Subcommand;
import io.baton.kubernetes.KubernetesRouter;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.tls.HostPort;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code baton lb kubernetes}, which updates a Service or a pod label through the
 * Kubernetes API.
 */
@Command(
    name = "kubernetes",
    description = {
      "Keep a Kubernetes Service pointed at the active member.",
      "With --service, the Service must have no selector. It routes to the address that the active"
          + " member advertises, which must be its pod's address (baton run --address"
          + " \"$$POD_IP:8080\").",
      "The Service's first port leads to the advertised port, unless another port's targetPort"
          + " names that. The others lead to their targetPort. Named target ports and the traffic"
          + " policy Local need the permission to get pods. What cannot be honored is logged as a"
          + " warning. With --pod-label, Kubernetes itself applies all settings of the Service."
    })
public final class KubernetesCommand extends Subcommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "GROUP", description = "Group name.")
  String group = "";

  @Option(names = "--service", paramLabel = "NAME", description = "Name of the Service to update.")
  String service = "";

  @Option(
      names = "--pod-label",
      paramLabel = "KEY=VALUE",
      description =
          "Set this label on the active member's pod, for a Service that selects by it. Replaces"
              + " --service. Member ids must match the pod names.")
  String label = "";

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      description = "Kubernetes namespace. Default: this pod's namespace, or kubectl's.")
  String namespace = "";

  @Option(
      names = "--slot",
      paramLabel = "N",
      description = "Slot to route to, if the group has several. Default: ${DEFAULT-VALUE}.")
  int slot;

  @Option(
      names = "--http",
      paramLabel = "HOST:PORT",
      description =
          "Serve /live, /ready and /metrics on this address. Use :PORT for all interfaces.")
  String http = "";

  @Mixin SidecarLoop loop = new SidecarLoop();

  @Override
  public Integer call() throws InterruptedException {
    if (service.isEmpty() == label.isEmpty()) {
      throw CommandFailure.usage("specify either --service or --pod-label");
    }
    if (slot < 0) {
      throw CommandFailure.usage("--slot: must not be negative, but is " + slot);
    }
    Optional<HostPort> bind = ListenAddress.ofHttpOption(http);
    List<String> endpoints = List.of(context.endpoints());
    try (KubernetesRouter kubernetes =
        label.isEmpty()
            ? KubernetesRouter.service(endpoints, group, slot, namespace, service)
            : KubernetesRouter.label(endpoints, group, slot, namespace, label)) {
      if (bind.isPresent()) {
        int port = kubernetes.serve(bind.get().resolve(), context::notice);
        context.notice("serving probes and metrics on port " + port);
      }
      loop.run(context, kubernetes::problem, kubernetes::isBroken);
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.FAILED, "--http: " + e.getMessage());
    } catch (IllegalArgumentException invalid) {
      throw CommandFailure.usage(String.valueOf(invalid.getMessage()));
    }
    return ExitCode.OK.number();
  }
}
