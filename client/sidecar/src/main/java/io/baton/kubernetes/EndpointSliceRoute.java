package io.baton.kubernetes;

import static io.baton.kubernetes.SliceContents.lacksOwner;
import static io.baton.kubernetes.SliceContents.withOwner;

import io.baton.kubernetes.RouteStatus.Result;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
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
 * One slice holds the address that the active member advertises. All slices are empty while there
 * is no usable address, so that a former active member receives no traffic. Not thread-safe.
 */
final class EndpointSliceRoute implements ActiveRoute {
  private static final String SERVICE = "kubernetes.io/service-name";
  private static final String MANAGER = "endpointslice.kubernetes.io/managed-by";
  private static final String STAMP = "baton.io/route";
  private static final int UNPROCESSABLE = 422;

  private final KubernetesClient client;
  private final String namespace;
  private final String serviceName;
  private final MemberPods pods;
  private boolean mayChangeOwners = true;

  EndpointSliceRoute(KubernetesClient client, String namespace, String serviceName) {
    this.client = client;
    this.namespace = namespace;
    this.serviceName = serviceName;
    this.pods = new MemberPods(client, namespace);
  }

  @Override
  public String requiredPermissions() {
    return "get on services, and list, create and update on endpointslices";
  }

  @Override
  public List<String> routeTo(RouteTarget target, RevisionGuard guard) {
    List<String> warnings = new ArrayList<>();
    List<EndpointSlice> slices = ownSlices(target.stamp(), warnings);
    RouteStamp stamp =
        guard.admit(
            target.stamp(),
            slices.stream().map(slice -> RouteStamp.read(slice, STAMP)).toList(),
            "the EndpointSlice of " + subject());
    Service service = client.services().inNamespace(namespace).withName(serviceName).get();
    Optional<String> obstacle = findObstacle(service, target);
    Optional<InetSocketAddress> address =
        obstacle.isPresent() ? Optional.empty() : target.active().flatMap(SliceContents::addressOf);
    String name = address.map(this::sliceName).orElse("");
    EndpointSlice current = null;
    for (EndpointSlice slice : slices) {
      if (slice.getMetadata().getName().equals(name)) {
        current = slice;
      } else {
        clear(slice, service, stamp);
      }
    }
    if (obstacle.isPresent()) {
      throw new RouteException(Result.FAILED, obstacle.get());
    }
    if (address.isPresent()) {
      fill(current, target.active().orElseThrow().member(), address.get(), service, stamp)
          .forEach(unmet -> warnings.add(subject() + ": " + unmet));
    }
    if (!mayChangeOwners && slices.stream().anyMatch(slice -> lacksOwner(slice, service))) {
      warnings.add(
          "the API server does not allow adding an owner to the EndpointSlice of "
              + subject()
              + "; delete the slice to have it recreated with one");
    }
    return warnings;
  }

  /** Returns the slices that Baton manages, and adds a warning for any other that has endpoints. */
  private List<EndpointSlice> ownSlices(RouteStamp view, List<String> warnings) {
    List<EndpointSlice> own = new ArrayList<>();
    var slices = client.discovery().v1().endpointSlices().inNamespace(namespace);
    for (EndpointSlice slice : slices.withLabel(SERVICE, serviceName).list().getItems()) {
      String name = slice.getMetadata().getName();
      RouteStamp stamp = RouteStamp.read(slice, STAMP);
      if (stamp.hasAnotherOwnerThan(view)) {
        throw new RouteException(
            Result.CONFLICT,
            "%s is routed for group and slot %s; use another Service, or stop that 'baton lb kubernetes' and delete EndpointSlice %s"
                .formatted(subject(), stamp.owner(), name));
      } else if ("baton".equals(slice.getMetadata().getLabels().get(MANAGER))) {
        own.add(slice);
      } else if (!SliceContents.endpointsOf(slice).isEmpty()) {
        warnings.add(
            subject() + " also routes to EndpointSlice " + name + ", which Baton does not manage");
      }
    }
    return own;
  }

  private Optional<String> findObstacle(@Nullable Service service, RouteTarget target) {
    if (service == null) {
      return Optional.of(subject() + " does not exist");
    }
    Map<String, String> selector = service.getSpec().getSelector();
    if (selector != null && !selector.isEmpty()) {
      return Optional.of(
          subject()
              + " has a selector, so Kubernetes routes it to all matching pods: remove the selector");
    }
    return target
        .active()
        .filter(active -> SliceContents.addressOf(active).isEmpty())
        .map(active ->
            "active member %s advertises '%s', but must advertise its pod's IP address and a port"
                .formatted(active.member(), active.address()));
  }

  private void clear(EndpointSlice slice, @Nullable Service service, RouteStamp stamp) {
    update(slice, slice.edit().withEndpoints(List.of()).build(), service, stamp);
  }

  /** Routes to the member, and returns what the slice cannot honor of the Service. */
  private List<String> fill(
      @Nullable EndpointSlice slice,
      String member,
      InetSocketAddress address,
      Service service,
      RouteStamp stamp) {
    Optional<Pod> pod = pods.find(member, address.getHostString());
    // A failed lookup keeps what an earlier one, or another replica's, has found for this lease.
    Optional<EndpointSlice> earlier =
        Optional.ofNullable(slice)
            .filter(found -> pod.isEmpty() && stamp.isSameLease(RouteStamp.read(found, STAMP)));
    Optional<Endpoint> kept = earlier.flatMap(found -> SliceContents.podEndpointOf(found, address));
    Endpoint endpoint = kept.orElseGet(() -> SliceContents.endpoint(address, service, pod));
    SlicePorts ports =
        new SlicePorts(
            service.getSpec().getPorts(),
            address.getPort(),
            port ->
                kept.isPresent()
                    ? earlier.flatMap(found -> SlicePorts.inSlice(found, port))
                    : pod.flatMap(found -> SlicePorts.inPod(found, port)));
    List<String> unmet =
        new ArrayList<>(
            SliceContents.unmetSettings(
                service.getSpec(), endpoint, SliceContents.typeOf(address)));
    EndpointSlice desired =
        (slice == null ? newSlice(address) : slice.edit())
            .withEndpoints(endpoint)
            .withPorts(ports.resolve(unmet))
            .build();
    write(slice, desired, service, stamp);
    return unmet;
  }

  private void write(
      @Nullable EndpointSlice slice, EndpointSlice desired, Service service, RouteStamp stamp) {
    if (slice == null) {
      var _ = client.resource(withOwner(withStamp(desired, stamp), service)).create();
      return;
    }
    try {
      update(slice, desired, service, stamp);
    } catch (KubernetesClientException e) {
      // The API server rejects some addresses, such as those of the loopback interface.
      if (e.getCode() == UNPROCESSABLE) {
        clear(slice, service, stamp);
      }
      throw e;
    }
  }

  private EndpointSliceBuilder newSlice(InetSocketAddress address) {
    return new EndpointSliceBuilder()
        .withNewMetadata()
        .withNamespace(namespace)
        .withName(sliceName(address))
        .addToLabels(SERVICE, serviceName)
        .addToLabels(MANAGER, "baton")
        .endMetadata()
        .withAddressType(SliceContents.typeOf(address));
  }

  /** Writes a slice unless it is up to date. Fails if it has changed since it was read. */
  private void update(
      EndpointSlice found, EndpointSlice desired, @Nullable Service service, RouteStamp stamp) {
    EndpointSlice stamped = withStamp(desired, stamp);
    if (service != null && mayChangeOwners && lacksOwner(found, service)) {
      adopt(stamped, service);
    } else if (!SliceContents.isSameRouting(desired, found)
        || !stamp.isSameLease(RouteStamp.read(found, STAMP))) {
      var _ = client.resource(stamped).update();
    }
  }

  /**
   * Writes a slice, and adds its owner if that is allowed. With the admission plugin
   * OwnerReferencesPermissionEnforcement, it requires the permission to delete the slice.
   */
  private void adopt(EndpointSlice slice, Service service) {
    try {
      var _ = client.resource(withOwner(slice, service)).update();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      var _ = client.resource(slice).update();
      mayChangeOwners = false;
    }
  }

  private static EndpointSlice withStamp(EndpointSlice slice, RouteStamp stamp) {
    return slice
        .edit()
        .editMetadata()
        .addToAnnotations(stamp.toAnnotations(STAMP))
        .endMetadata()
        .build();
  }

  private String sliceName(InetSocketAddress address) {
    return serviceName + "-baton-" + SliceContents.typeOf(address).toLowerCase(Locale.ROOT);
  }

  private String subject() {
    return "Service " + namespace + "/" + serviceName;
  }
}
