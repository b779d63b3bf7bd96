package io.baton.kubernetes;

import io.baton.agent.ActiveMember;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Manages the EndpointSlices of a Service that has no selector, with one slice per address type.
 * One slice holds the address that the active member advertises. All slices are empty while no
 * member is active.
 */
final class EndpointSliceRoute implements ActiveRoute {
  private static final String SERVICE = "kubernetes.io/service-name";
  private static final String MANAGER = "endpointslice.kubernetes.io/managed-by";
  private static final int MAX_ATTEMPTS = 10;

  private final KubernetesClient client;
  private final String namespace;
  private final String service;

  EndpointSliceRoute(KubernetesClient client, String namespace, String service) {
    this.client = client;
    this.namespace = namespace;
    this.service = service;
  }

  @Override
  public void routeTo(Optional<ActiveMember> active, long revision) {
    for (int attempt = 1; ; attempt++) {
      try {
        write(active, revision);
        return;
      } catch (KubernetesClientException e) {
        // Another writer changed the slice between our read and our write, so read it again.
        boolean conflict =
            e.getCode() == HttpURLConnection.HTTP_CONFLICT
                || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
        if (!conflict || attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private void write(Optional<ActiveMember> active, long revision) {
    List<EndpointSlice> slices =
        client
            .discovery()
            .v1()
            .endpointSlices()
            .inNamespace(namespace)
            .withLabels(Map.of(SERVICE, service, MANAGER, "baton"))
            .list()
            .getItems();
    if (slices.stream().anyMatch(slice -> revisionOf(slice) > revision)) {
      return;
    }
    InetSocketAddress address = active.map(EndpointSliceRoute::addressOf).orElse(null);
    String type = address == null ? "" : typeOf(address);
    EndpointSlice matchingSlice = null;
    for (EndpointSlice slice : slices) {
      if (slice.getAddressType().equals(type)) {
        matchingSlice = slice;
      } else if (!slice.getEndpoints().isEmpty()) {
        update(new EndpointSliceBuilder(slice).withEndpoints(List.of()), revision);
      }
    }
    if (address != null) {
      createOrUpdate(matchingSlice, address, type, revision);
    }
  }

  private void createOrUpdate(
      @Nullable EndpointSlice matchingSlice,
      InetSocketAddress address,
      String type,
      long revision) {
    EndpointSlice desired = slice(matchingSlice, address, type);
    if (matchingSlice == null) {
      EndpointSlice unused = client.resource(withRevision(desired, revision)).create();
    } else if (!desired.equals(matchingSlice)) {
      update(new EndpointSliceBuilder(desired), revision);
    }
  }

  private void update(EndpointSliceBuilder slice, long revision) {
    EndpointSlice unused = client.resource(withRevision(slice.build(), revision)).update();
  }

  private static EndpointSlice withRevision(EndpointSlice slice, long revision) {
    return new EndpointSliceBuilder(slice)
        .editMetadata()
        .addToAnnotations(REVISION, Long.toString(revision))
        .endMetadata()
        .build();
  }

  private static long revisionOf(EndpointSlice slice) {
    Map<String, String> annotations = slice.getMetadata().getAnnotations();
    return annotations == null ? 0 : Long.parseLong(annotations.getOrDefault(REVISION, "0"));
  }

  /**
   * Returns the member's advertised address. An EndpointSlice accepts only IP addresses, not host
   * names.
   */
  private static InetSocketAddress addressOf(ActiveMember active) {
    return active
        .socketAddress()
        .filter(address -> address.getHostString().matches("[0-9.]+|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*"))
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "active member "
                        + active.member()
                        + " advertises '"
                        + active.address()
                        + "', but must advertise its pod's IP address and a port"));
  }

  private static String typeOf(InetSocketAddress address) {
    return address.getHostString().contains(":") ? "IPv6" : "IPv4";
  }

  private EndpointSlice slice(
      @Nullable EndpointSlice existing, InetSocketAddress address, String type) {
    EndpointSliceBuilder slice =
        existing == null ? new EndpointSliceBuilder() : new EndpointSliceBuilder(existing);
    return slice
        .editOrNewMetadata()
        .withNamespace(namespace)
        .withName(service + "-baton-" + type.toLowerCase(Locale.ROOT))
        .addToLabels(SERVICE, service)
        .addToLabels(MANAGER, "baton")
        .endMetadata()
        .withAddressType(type)
        .withEndpoints(List.of(endpoint(address)))
        .withPorts(ports(service(), address))
        .build();
  }

  private Service service() {
    Service found = client.services().inNamespace(namespace).withName(service).get();
    if (found == null) {
      throw new IllegalStateException("Service " + namespace + "/" + service + " does not exist");
    }
    Map<String, String> selector = found.getSpec().getSelector();
    if (selector != null && !selector.isEmpty()) {
      throw new IllegalStateException(
          "Service "
              + service
              + " has a selector, so Kubernetes routes it to all matching pods: remove the"
              + " selector");
    }
    return found;
  }

  private static Endpoint endpoint(InetSocketAddress address) {
    return new EndpointBuilder()
        .withAddresses(address.getHostString())
        .withNewConditions()
        .withReady(true)
        .endConditions()
        .build();
  }

  /**
   * Returns the ports of the slice. The first is the port that the member advertises; the others
   * come from the Service.
   */
  private static List<EndpointPort> ports(Service target, InetSocketAddress address) {
    List<EndpointPort> ports = new ArrayList<>();
    for (ServicePort port : target.getSpec().getPorts()) {
      ports.add(
          new EndpointPortBuilder()
              .withName(port.getName() == null ? "" : port.getName())
              .withProtocol(port.getProtocol() == null ? "TCP" : port.getProtocol())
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
