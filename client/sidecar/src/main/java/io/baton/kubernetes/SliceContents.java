package io.baton.kubernetes;

import static java.util.Objects.requireNonNullElse;

import io.baton.agent.ActiveMember;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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

  /** Returns the slice's endpoint for this address, if it was built from a pod. */
  static Optional<Endpoint> podEndpointOf(EndpointSlice slice, InetSocketAddress address) {
    return endpointsOf(slice).stream()
        .filter(endpoint -> endpoint.getAddresses().contains(address.getHostString()))
        .filter(endpoint -> endpoint.getTargetRef() != null)
        .findFirst();
  }

  static boolean isSameRouting(EndpointSlice one, EndpointSlice other) {
    return endpointsOf(one).equals(endpointsOf(other)) && portsOf(one).equals(portsOf(other));
  }

  static List<EndpointPort> portsOf(EndpointSlice slice) {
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

  static Endpoint endpoint(InetSocketAddress address, Service service, Optional<Pod> found) {
    EndpointBuilder endpoint =
        new EndpointBuilder()
            .withAddresses(address.getHostString())
            .withNewConditions()
            .withReady(true)
            .endConditions();
    if (found.isEmpty()) {
      return endpoint.build();
    }
    Pod pod = found.get();
    if (service.getMetadata().getName().equals(pod.getSpec().getSubdomain())) {
      endpoint.withHostname(pod.getSpec().getHostname());
    }
    return endpoint
        .withNodeName(pod.getSpec().getNodeName())
        .withNewTargetRef()
        .withKind("Pod")
        .withNamespace(pod.getMetadata().getNamespace())
        .withName(pod.getMetadata().getName())
        .withUid(pod.getMetadata().getUid())
        .endTargetRef()
        .build();
  }

  /** Describes the settings of a Service that keep traffic from reaching the endpoint. */
  static List<String> unmetSettings(ServiceSpec spec, Endpoint endpoint, String addressType) {
    List<String> unmet = new ArrayList<>();
    if (Objects.equals(spec.getType(), "ExternalName")) {
      unmet.add("the type ExternalName ignores endpoints; use another type");
    }
    if (!spec.getIpFamilies().isEmpty() && !spec.getIpFamilies().contains(addressType)) {
      unmet.add(
          "the active member advertises an "
              + addressType
              + " address, but ipFamilies is "
              + spec.getIpFamilies());
    }
    if (endpoint.getNodeName() == null
        && (Objects.equals(spec.getExternalTrafficPolicy(), "Local")
            || Objects.equals(spec.getInternalTrafficPolicy(), "Local"))) {
      unmet.add(
          "the traffic policy Local drops traffic, because the active member's node is unknown; "
              + MemberPods.ADVICE);
    }
    return unmet;
  }
}
