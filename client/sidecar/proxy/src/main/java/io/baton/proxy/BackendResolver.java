package io.baton.proxy;

import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Resolves backends to IP addresses, on threads of its own because lookups block. Connections to
 * one backend share a lookup, whose result is used for one second. If the name service fails or is
 * slow, the backend's previous addresses stay in use. Guarded by its own monitor.
 *
 * <p>A lookup counts as slow after 250 ms. The proxy does not use the JVM's DNS cache.
 */
final class BackendResolver {
  static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long EVICTION_NANOS = TimeUnit.HOURS.toNanos(1);
  private static final long FIRST_LOOKUP_MILLIS = 1_000;
  private static final long REPEATED_LOOKUP_MILLIS = 250;
  private static final Executor THREADS =
      Executors.newCachedThreadPool(new DefaultThreadFactory("baton-proxy-dns", true));

  /** Looks up all addresses of a host. May block. */
  interface NameService {
    InetAddress[] lookUp(String host) throws UnknownHostException;
  }

  /** The addresses to try in order, or the reason why there are none. */
  record Resolution(List<InetAddress> addresses, String failure) {
    static Resolution failed(String failure) {
      return new Resolution(List.of(), failure);
    }
  }

  private static final class HostState {
    Resolution known = Resolution.failed("cannot resolve the host name in time");
    @Nullable CompletableFuture<Resolution> pending;
    @Nullable InetAddress reachable;
    long resolvedAtNanos;

    Resolution reachableFirst() {
      return new Resolution(
          known.addresses().stream()
              .sorted(Comparator.comparing(address -> !address.equals(reachable)))
              .toList(),
          known.failure());
    }
  }

  private final Map<Backend, HostState> hosts = new HashMap<>();
  private final NameService names;
  private final Supplier<InetSocketAddress> ownAddress;
  private final LongSupplier nanoClock;

  BackendResolver(
      NameService names, Supplier<InetSocketAddress> ownAddress, LongSupplier nanoClock) {
    this.names = names;
    this.ownAddress = ownAddress;
    this.nanoClock = nanoClock;
  }

  /** Returns at once. The result never contains the proxy's own address, and never fails. */
  synchronized CompletableFuture<Resolution> resolve(Backend backend) {
    long nowNanos = nanoClock.getAsLong();
    HostState host = hosts.get(backend);
    if (host == null) {
      hosts
          .values()
          .removeIf(old -> old.pending == null && nowNanos - old.resolvedAtNanos > EVICTION_NANOS);
      host = new HostState();
      hosts.put(backend, host);
    } else if (host.pending != null) {
      return host.pending;
    } else if (nowNanos - host.resolvedAtNanos < MAX_AGE_NANOS) {
      return CompletableFuture.completedFuture(host.reachableFirst());
    }
    return startLookup(backend.address(), host);
  }

  /** Records the address that accepted a connection, which is tried first from now on. */
  synchronized void onConnected(Backend backend, InetAddress address) {
    HostState host = hosts.get(backend);
    if (host != null) {
      host.reachable = address;
    }
  }

  private CompletableFuture<Resolution> startLookup(InetSocketAddress target, HostState host) {
    Resolution previous = host.reachableFirst();
    long waitMillis = previous.addresses().isEmpty() ? FIRST_LOOKUP_MILLIS : REPEATED_LOOKUP_MILLIS;
    CompletableFuture<Resolution> result =
        CompletableFuture.supplyAsync(() -> store(host, lookUp(target, previous)), THREADS)
            // Without the copy, the timeout would cancel a lookup that has not started yet.
            .copy()
            .completeOnTimeout(previous, waitMillis, TimeUnit.MILLISECONDS);
    host.pending = result;
    return result;
  }

  private synchronized Resolution store(HostState host, Resolution resolution) {
    host.known = resolution;
    host.resolvedAtNanos = nanoClock.getAsLong();
    host.pending = null;
    return host.reachableFirst();
  }

  private Resolution lookUp(InetSocketAddress target, Resolution previous) {
    try {
      List<InetAddress> usable = new ArrayList<>();
      for (InetAddress address : names.lookUp(target.getHostString())) {
        if (!isOwn(address, target.getPort())) {
          usable.add(address);
        }
      }
      return usable.isEmpty()
          ? Resolution.failed(
              "that is the proxy's own address; the member must advertise its service's address")
          : new Resolution(usable, "");
    } catch (IOException | RuntimeException e) {
      return previous.addresses().isEmpty()
          ? Resolution.failed("cannot resolve the host name: " + e.getMessage())
          : previous;
    }
  }

  private boolean isOwn(InetAddress address, int port) throws SocketException {
    InetSocketAddress own = ownAddress.get();
    if (port != own.getPort()) {
      return false;
    }
    if (address.isAnyLocalAddress() || address.equals(own.getAddress())) {
      return true;
    }
    return own.getAddress().isAnyLocalAddress()
        && (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null);
  }
}
