package io.baton.kubernetes;

import static java.util.Objects.requireNonNullElse;

import io.baton.agent.ActiveMember;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the contents of the EndpointSlice that leads to a member. */
final class SliceContents {
  private SliceContents() {}

  /** Returns the member's advertised address, unless it is a host name, which no slice accepts. */
  static Optional<InetSocketAddress> addressOf(ActiveMember active) {
    return active
        .socketAddress()
        .filter(
            address -> address.getHostString().matches("[0-9.]+|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*"));
  }

  static String typeOf(InetSocketAddress address) {
    return address.getHostString().contains(":") ? "IPv6" : "IPv4";
  }

  /** Returns a slice's endpoints. The API server sends null instead of an empty list. */
  static List<Endpoint> endpointsOf(EndpointSlice slice) {
    return requireNonNullElse(slice.getEndpoints(), List.of());
  }

  /** Returns the pod that the slice names for this address. */
  static Optional<ObjectReference> podOf(EndpointSlice slice, InetSocketAddress address) {
    return endpointsOf(slice).stream()
        .filter(endpoint -> endpoint.getAddresses().contains(address.getHostString()))
        .findFirst()
        .map(Endpoint::getTargetRef);
  }

  static boolean isSameRouting(EndpointSlice one, EndpointSlice other) {
    return endpointsOf(one).equals(endpointsOf(other)) && portsOf(one).equals(portsOf(other));
  }

  private static List<EndpointPort> portsOf(EndpointSlice slice) {
    return requireNonNullElse(slice.getPorts(), List.of());
  }

  static boolean lacksOwner(EndpointSlice slice, Service service) {
    return !slice.hasOwnerReferenceFor(service);
  }

  /**
   * Returns a copy that Kubernetes deletes together with the Service. The reference does not block
   * the deletion of the Service, because that would require a further permission.
   */
  static EndpointSlice withOwner(EndpointSlice slice, Service service) {
    return slice
        .edit()
        .editMetadata()
        .addNewOwnerReference()
        .withApiVersion("v1")
        .withKind("Service")
        .withName(service.getMetadata().getName())
        .withUid(service.getMetadata().getUid())
        .endOwnerReference()
        .endMetadata()
        .build();
  }

  static Endpoint endpoint(InetSocketAddress address, Optional<ObjectReference> pod) {
    return new EndpointBuilder()
        .withAddresses(address.getHostString())
        .withTargetRef(pod.orElse(null))
        .withNewConditions()
        .withReady(true)
        .endConditions()
        .build();
  }

  /**
   * Returns the ports of the slice. The first is the port that the member advertises; the others
   * come from the Service.
   */
  static List<EndpointPort> ports(Service target, InetSocketAddress address) {
    List<EndpointPort> ports = new ArrayList<>();
    for (ServicePort port : target.getSpec().getPorts()) {
      ports.add(
          new EndpointPortBuilder()
              .withName(port.getName() == null ? "" : port.getName())
              .withProtocol(port.getProtocol() == null ? "TCP" : port.getProtocol())
              .withAppProtocol(port.getAppProtocol())
              .withPort(ports.isEmpty() ? address.getPort() : numberOf(port))
              .build());
    }
    return ports;
  }

  private static int numberOf(ServicePort port) {
    Integer number = port.getTargetPort() == null ? null : port.getTargetPort().getIntVal();
    return number == null ? port.getPort() : number;
  }
}
