package io.baton.kubernetes;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Maps the ports of a Service to those of the active member.
 *
 * <p>Each port leads to its {@code targetPort}, except that the first one leads to the advertised
 * port unless the Service assigns that to another one. Members can thus advertise different ports,
 * and a Service needs no {@code targetPort}. The API server replaces a missing {@code targetPort}
 * by the port's own number, so only a different value shows an intention.
 *
 * @param named returns the number for a port whose {@code targetPort} is a name
 */
record SlicePorts(
    List<ServicePort> ports, int advertised, Function<ServicePort, Optional<Integer>> named) {
  /** Looks up a named {@code targetPort} in a pod's containers, including its sidecars. */
  static Optional<Integer> inPod(Pod pod, ServicePort port) {
    return Stream.concat(
            pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream())
        .flatMap(container -> container.getPorts().stream())
        .filter(each -> port.getTargetPort().getStrVal().equals(each.getName()))
        .filter(each -> port.getProtocol().equals(each.getProtocol()))
        .map(ContainerPort::getContainerPort)
        .findFirst();
  }

  /** Returns the number that an existing slice has for a port. */
  static Optional<Integer> inSlice(EndpointSlice slice, ServicePort port) {
    return SliceContents.portsOf(slice).stream()
        .filter(each -> nameOf(port).equals(each.getName()))
        .findFirst()
        .map(EndpointPort::getPort);
  }

  /** Returns the ports of the slice, and adds a warning for each that may miss its target. */
  List<EndpointPort> resolve(List<String> warnings) {
    List<EndpointPort> resolved = new ArrayList<>();
    for (ServicePort port : ports) {
      resolved.add(
          new EndpointPortBuilder()
              .withName(nameOf(port))
              .withProtocol(port.getProtocol())
              .withAppProtocol(port.getAppProtocol())
              .withPort(resolved.isEmpty() ? ofFirst(port, warnings) : ofLater(port, warnings))
              .build());
    }
    return resolved;
  }

  private int ofFirst(ServicePort first, List<String> warnings) {
    Optional<Integer> target = targetOf(first);
    List<ServicePort> toAdvertised =
        ports.stream()
            .filter(port -> port.getProtocol().equals(first.getProtocol()))
            .filter(port -> targetOf(port).equals(Optional.of(advertised)))
            .toList();
    if (target.isPresent()
        && toAdvertised.stream()
            .anyMatch(port -> port.equals(first) || isExplicit(port) || isExplicit(first))) {
      return target.get();
    }
    if (!toAdvertised.isEmpty() || (target.isPresent() && isExplicit(first))) {
      warnings.add(
          "the first port, %s, leads to the advertised port %s instead of its targetPort %s; list the port for %s first, or use --pod-label"
              .formatted(
                  first.getPort(), advertised, first.getTargetPort().getValue(), advertised));
    }
    return advertised;
  }

  private int ofLater(ServicePort port, List<String> warnings) {
    Optional<Integer> target = targetOf(port);
    if (target.isEmpty()) {
      warnings.add(
          "port %s leads to the same number, because its targetPort %s was not found in the active member's pod; if the pod declares it, %s"
              .formatted(port.getPort(), port.getTargetPort().getValue(), MemberPods.ADVICE));
    }
    return target.orElse(port.getPort());
  }

  private Optional<Integer> targetOf(ServicePort port) {
    return Optional.ofNullable(port.getTargetPort().getIntVal()).or(() -> named.apply(port));
  }

  private static boolean isExplicit(ServicePort port) {
    return !port.getPort().equals(port.getTargetPort().getIntVal());
  }

  private static String nameOf(ServicePort port) {
    return requireNonNullElse(port.getName(), "");
  }
}
