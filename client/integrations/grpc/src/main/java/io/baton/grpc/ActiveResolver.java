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
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a target to the addresses of the member that is active for a slot. A watch pushes every
 * change. Owned by the channel's synchronization context. Host names are looked up on the channel's
 * offload executor.
 */
final class ActiveResolver extends NameResolver {
  private static final long FIRST_VIEW_TIMEOUT_SECONDS = 5;

  /** An address that never accepts a connection, because nothing can listen on port 0. */
  private static final List<SocketAddress> UNREACHABLE =
      List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

  private final String group;
  private final int slot;
  private final Function<GroupListener, GroupWatch> watchFactory;
  private final Args args;
  private final SynchronizationContext syncContext;
  private final OpenCalls calls;
  private @Nullable GroupWatch watch;
  private @Nullable Listener2 resultListener;
  private SynchronizationContext.@Nullable ScheduledHandle firstViewTimer;
  private GroupSnapshot latest;
  private @Nullable Route route;

  /** The address that an active member advertises, and the state of its lookup. */
  private static final class Route {
    final long epoch;
    final InetSocketAddress advertised;
    List<SocketAddress> resolved = List.of();
    boolean resolving;

    Route(long epoch, InetSocketAddress advertised) {
      this.epoch = epoch;
      this.advertised = advertised;
    }
  }

  /**
   * Creates a resolver, which opens its watch when it is started.
   *
   * @param watchFactory opens a watch of the group
   */
  ActiveResolver(
      String group, int slot, Function<GroupListener, GroupWatch> watchFactory, Args args) {
    this.group = group;
    this.slot = slot;
    this.watchFactory = watchFactory;
    this.args = args;
    this.syncContext = args.getSynchronizationContext();
    this.calls = callsOf(args);
    this.latest = GroupSnapshot.unknown(group);
  }

  private static OpenCalls callsOf(Args args) {
    try {
      return Objects.requireNonNullElseGet(args.getArg(BatonChannels.CALLS), OpenCalls::new);
    } catch (LinkageError olderGrpc) {
      // The application's gRPC has no custom resolver arguments, which only BatonChannels needs.
      return new OpenCalls();
    }
  }

  @Override
  public String getServiceAuthority() {
    return group;
  }

  @Override
  public void start(Listener2 listener) {
    resultListener = listener;
    firstViewTimer =
        syncContext.schedule(
            this::refresh,
            FIRST_VIEW_TIMEOUT_SECONDS,
            TimeUnit.SECONDS,
            args.getScheduledExecutorService());
    watch = watchFactory.apply(snapshot -> syncContext.execute(() -> onChanged(snapshot)));
  }

  private void onChanged(GroupSnapshot snapshot) {
    latest = snapshot;
    update();
    if (resultListener != null) {
      calls.onChanged(snapshot, slot);
    }
  }

  /**
   * Resolves the host name again. gRPC calls this after a connection failure, and the name may have
   * a new address by then.
   */
  @Override
  public void refresh() {
    syncContext.execute(this::update);
  }

  private void update() {
    if (resultListener == null
        || (latest.revision() == 0 && firstViewTimer != null && firstViewTimer.isPending())) {
      return;
    }
    Optional<ActiveMember> active = latest.ownerOf(slot);
    Optional<InetSocketAddress> address = active.flatMap(ActiveMember::socketAddress);
    if (address.isEmpty()) {
      withdraw(reasonForNoAddress());
      return;
    }
    long epoch = active.orElseThrow().epoch();
    if (route != null && (route.epoch != epoch || !route.advertised.equals(address.get()))) {
      withdraw("the active member of group " + group + " is changing");
    }
    if (route == null) {
      route = new Route(epoch, address.get());
    }
    resolve(route);
  }

  private String reasonForNoAddress() {
    if (latest.revision() == 0) {
      return "no coordinator has reported the state of group "
          + group
          + ": "
          + Optional.ofNullable(watch).flatMap(GroupWatch::problem).orElse("no response");
    }
    if (!latest.exists()) {
      return "group " + group + " does not exist";
    }
    return latest
        .ownerOf(slot)
        .map(active ->
            "the active member " + active.member() + " does not advertise an address with a port")
        .orElse("no member is active in group " + group + (slot == 0 ? "" : " for slot " + slot));
  }

  /**
   * Stops new calls. Policies such as {@code round_robin} ignore an error while they have a working
   * connection, and reject an empty list, so the address has to be replaced first.
   */
  private void withdraw(String reason) {
    if (route != null) {
      route = null;
      publishAddresses(UNREACHABLE);
    }
    publishError(reason);
  }

  private void resolve(Route target) {
    if (target.resolving) {
      return;
    }
    target.resolving = true;
    Objects.requireNonNullElse(args.getOffloadExecutor(), ForkJoinPool.commonPool())
        .execute(() -> {
          List<SocketAddress> addresses = lookUp(target.advertised);
          syncContext.execute(() -> onResolved(target, addresses));
        });
  }

  private static List<SocketAddress> lookUp(InetSocketAddress advertised) {
    try {
      return Stream.of(InetAddress.getAllByName(advertised.getHostString()))
          .<SocketAddress>map(address -> new InetSocketAddress(address, advertised.getPort()))
          .toList();
    } catch (UnknownHostException | IllegalArgumentException e) {
      return List.of();
    }
  }

  /**
   * Publishes the result of a lookup. If it failed, the member's previous addresses stay in use.
   */
  private void onResolved(Route target, List<SocketAddress> addresses) {
    target.resolving = false;
    if (target != route) {
      return;
    }
    if (!addresses.isEmpty()) {
      target.resolved = addresses;
      calls.onResolved(target.epoch, addresses);
      publishAddresses(addresses);
    } else if (target.resolved.isEmpty()) {
      publishError("cannot resolve host " + target.advertised.getHostString());
    }
  }

  private void publishAddresses(List<SocketAddress> addresses) {
    publish(StatusOr.fromValue(List.of(new EquivalentAddressGroup(addresses))));
  }

  private void publishError(String description) {
    publish(StatusOr.fromStatus(Status.UNAVAILABLE.withDescription(description)));
  }

  private void publish(StatusOr<List<EquivalentAddressGroup>> result) {
    if (resultListener != null) {
      var _ =
          resultListener.onResult2(
              ResolutionResult.newBuilder().setAddressesOrError(result).build());
    }
  }

  @Override
  public void shutdown() {
    resultListener = null;
    route = null;
    if (firstViewTimer != null) {
      firstViewTimer.cancel();
    }
    if (watch != null) {
      watch.close();
    }
  }
}
