package io.baton.grpc;

import io.baton.agent.ActiveMember;
import io.baton.agent.watch.GroupSnapshot;
import io.grpc.Context;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the epoch in which each call of one channel was sent, and cancels the calls whose epoch
 * has ended. Thread-safe. Calls are cancelled outside the monitor, because that runs their
 * listeners.
 */
final class OpenCalls {
  private record SentCall(long epoch, boolean unary) {}

  private final Map<Context.CancellableContext, SentCall> calls = new HashMap<>();
  private final Set<SocketAddress> routedAddresses = new HashSet<>();
  private long routedEpoch;
  private long leaseEpoch;
  private boolean leaseStarted;

  /** Records the addresses of an epoch, before the channel learns them. */
  synchronized void onResolved(long epoch, List<SocketAddress> addresses) {
    if (epoch != routedEpoch) {
      routedEpoch = epoch;
      routedAddresses.clear();
    }
    routedAddresses.addAll(addresses);
  }

  void onChanged(GroupSnapshot group, int slot) {
    List<Context.CancellableContext> outdated;
    synchronized (this) {
      ActiveMember holder = group.actives().getOrDefault(slot, group.releasing().get(slot));
      leaseEpoch = holder == null ? 0 : holder.epoch();
      leaseStarted = holder != null && holder.started();
      outdated =
          calls.entrySet().stream()
              .filter(call -> isOutdated(call.getValue()))
              .map(Map.Entry::getKey)
              .toList();
    }
    outdated.forEach(OpenCalls::cancel);
  }

  /** Records that a call was assigned to a connection, which may be one from an earlier epoch. */
  void onSent(Context.CancellableContext call, boolean unary, @Nullable SocketAddress peer) {
    synchronized (this) {
      SentCall sent = new SentCall(isRouted(peer) ? routedEpoch : -1, unary);
      if (routedEpoch == 0 || call.isCancelled()) {
        return;
      }
      if (!isOutdated(sent)) {
        calls.put(call, sent);
        return;
      }
    }
    cancel(call);
  }

  /** Returns true for a wildcard address too, because a connection to it reports another peer. */
  private boolean isRouted(@Nullable SocketAddress peer) {
    return peer == null
        || routedAddresses.contains(peer)
        || routedAddresses.stream()
            .anyMatch(address -> ((InetSocketAddress) address).getAddress().isAnyLocalAddress());
  }

  synchronized void onClosed(Context.CancellableContext call) {
    calls.remove(call);
  }

  private boolean isOutdated(SentCall call) {
    return call.epoch() != leaseEpoch && (leaseStarted || !call.unary());
  }

  private static void cancel(Context.CancellableContext call) {
    call.cancel(
        Status.UNAVAILABLE
            .withDescription("the member that served this call is no longer active")
            .asRuntimeException());
  }
}
