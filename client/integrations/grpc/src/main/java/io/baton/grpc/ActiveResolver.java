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

/** One address: whoever is active for a slot. Told of each change, it never has to ask. */
final class ActiveResolver extends NameResolver {
  private final String group;
  private final int slot;
  private final Function<GroupListener, GroupWatch> opening;
  private final SynchronizationContext order;
  private @Nullable GroupWatch watch;
  private @Nullable Listener2 told;
  private GroupSnapshot latest;

  /**
   * @param opening of a watch of the group
   * @param order in which gRPC wants to hear
   */
  ActiveResolver(
      String group,
      int slot,
      Function<GroupListener, GroupWatch> opening,
      SynchronizationContext order) {
    this.group = group;
    this.slot = slot;
    this.opening = opening;
    this.order = order;
    this.latest = GroupSnapshot.unknown(group);
  }

  @Override
  public String getServiceAuthority() {
    return group;
  }

  @Override
  public void start(Listener2 listener) {
    told = listener;
    watch = opening.apply(snapshot -> order.execute(() -> tell(listener, snapshot)));
  }

  private void tell(Listener2 listener, GroupSnapshot snapshot) {
    latest = snapshot;
    Status unused = listener.onResult2(result(snapshot));
  }

  /** gRPC could not connect: a name may have another address by now. */
  @Override
  public void refresh() {
    Listener2 listener = told;
    if (listener != null && latest.revision() > 0) {
      order.execute(() -> tell(listener, latest));
    }
  }

  private ResolutionResult result(GroupSnapshot snapshot) {
    return ResolutionResult.newBuilder().setAddressesOrError(addresses(snapshot)).build();
  }

  private StatusOr<List<EquivalentAddressGroup>> addresses(GroupSnapshot snapshot) {
    Optional<ActiveMember> active = snapshot.ownerOf(slot);
    if (active.isEmpty()) {
      return nobody("nobody is active in " + group);
    }
    Optional<InetSocketAddress> address = active.get().socketAddress();
    if (address.isEmpty()) {
      return nobody(active.get().member() + " is active and advertises no address with a port");
    }
    InetSocketAddress found =
        new InetSocketAddress(address.get().getHostString(), address.get().getPort());
    return found.isUnresolved()
        ? nobody("there is no host " + found.getHostString())
        : StatusOr.fromValue(List.of(new EquivalentAddressGroup(found)));
  }

  private static StatusOr<List<EquivalentAddressGroup>> nobody(String why) {
    return StatusOr.fromStatus(Status.UNAVAILABLE.withDescription(why));
  }

  @Override
  public void shutdown() {
    if (watch != null) {
      watch.close();
    }
  }
}
