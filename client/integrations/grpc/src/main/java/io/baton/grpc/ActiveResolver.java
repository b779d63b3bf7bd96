package io.baton.grpc;

import io.baton.agent.ActiveMember;
import io.baton.agent.watch.GroupListener;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a target to a single address: that of the member that is active for a slot. A watch
 * pushes every change, so the resolver never polls.
 */
final class ActiveResolver extends NameResolver {
  private final String group;
  private final int slot;
  private final Function<GroupListener, GroupWatch> watchFactory;
  private final SynchronizationContext syncContext;
  private @Nullable GroupWatch watch;
  private @Nullable Listener2 resultListener;
  private GroupSnapshot latest;

  /**
   * Creates a resolver, which opens its watch when it is started.
   *
   * @param watchFactory opens a watch of the group
   * @param syncContext the context in which gRPC's listener must be called
   */
  ActiveResolver(
      String group,
      int slot,
      Function<GroupListener, GroupWatch> watchFactory,
      SynchronizationContext syncContext) {
    this.group = group;
    this.slot = slot;
    this.watchFactory = watchFactory;
    this.syncContext = syncContext;
    this.latest = GroupSnapshot.unknown(group);
  }

  @Override
  public String getServiceAuthority() {
    return group;
  }

  @Override
  public void start(Listener2 listener) {
    resultListener = listener;
    watch = watchFactory.apply(snapshot -> syncContext.execute(() -> publish(listener, snapshot)));
  }

  private void publish(Listener2 listener, GroupSnapshot snapshot) {
    latest = snapshot;
    Status unused = listener.onResult2(result(snapshot));
  }

  /**
   * Resolves the host name again. gRPC calls this after a connection failure, and the name may have
   * a new address by then.
   */
  @Override
  public void refresh() {
    Listener2 listener = resultListener;
    if (listener != null && latest.revision() > 0) {
      syncContext.execute(() -> publish(listener, latest));
    }
  }

  private ResolutionResult result(GroupSnapshot snapshot) {
    return ResolutionResult.newBuilder().setAddressesOrError(addresses(snapshot)).build();
  }

  private StatusOr<List<EquivalentAddressGroup>> addresses(GroupSnapshot snapshot) {
    Optional<ActiveMember> active = snapshot.ownerOf(slot);
    if (active.isEmpty()) {
      return unavailable("no member is active in group " + group);
    }
    Optional<InetSocketAddress> address = active.get().socketAddress();
    if (address.isEmpty()) {
      return unavailable(
          "the active member "
              + active.get().member()
              + " does not advertise an address with a port");
    }
    InetSocketAddress resolved =
        new InetSocketAddress(address.get().getHostString(), address.get().getPort());
    return resolved.isUnresolved()
        ? unavailable("cannot resolve host " + resolved.getHostString())
        : StatusOr.fromValue(List.of(new EquivalentAddressGroup(resolved)));
  }

  private static StatusOr<List<EquivalentAddressGroup>> unavailable(String description) {
    return StatusOr.fromStatus(Status.UNAVAILABLE.withDescription(description));
  }

  @Override
  public void shutdown() {
    if (watch != null) {
      watch.close();
    }
  }
}
