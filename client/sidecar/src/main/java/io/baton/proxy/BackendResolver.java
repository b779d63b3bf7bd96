package io.baton.proxy;

import io.baton.connection.internal.DnsCache;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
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
  record Resolution(List<InetAddress> addresses, String failure) {}

  private static final class HostState {
    final DnsCache cache;

    /** The latest lookup, and the same with a time limit. */
    @Nullable CompletableFuture<Boolean> lookup;

    CompletableFuture<Resolution> limited = new CompletableFuture<>();
    volatile @Nullable InetAddress reachable;
    long usedAtNanos;

    HostState(DnsCache cache) {
      this.cache = cache;
    }

    /** Returns the known addresses, or else the given failure. */
    Resolution knownOr(String failure) {
      InetAddress first = reachable;
      List<InetAddress> addresses =
          cache.addresses().stream()
              .sorted(Comparator.comparing(address -> !address.equals(first)))
              .toList();
      return new Resolution(addresses, addresses.isEmpty() ? failure : "");
    }

    Resolution afterLookup(@Nullable Throwable failure) {
      return knownOr(
          failure == null
              ? "that is the proxy's own address; the member must advertise its service's address"
              : "cannot resolve the host name: " + failure.getMessage());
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
      hosts.values().removeIf(old -> nowNanos - old.usedAtNanos > EVICTION_NANOS);
      DnsCache.Lookup lookup = () -> lookUp(backend.address());
      host = new HostState(new DnsCache(lookup, Duration.ofNanos(MAX_AGE_NANOS), nanoClock));
      hosts.put(backend, host);
    }
    host.usedAtNanos = nowNanos;
    return refresh(host);
  }

  @SuppressWarnings("UndefinedEquals") // The cache returns the same future while a lookup runs.
  private static CompletableFuture<Resolution> refresh(HostState host) {
    CompletableFuture<Boolean> lookup = host.cache.refresh(THREADS);
    if (lookup.isDone()) {
      return lookup.handle((done, failure) -> host.afterLookup(failure));
    }
    if (!lookup.equals(host.lookup)) {
      Resolution previous = host.knownOr("cannot resolve the host name in time");
      long waitMillis =
          previous.addresses().isEmpty() ? FIRST_LOOKUP_MILLIS : REPEATED_LOOKUP_MILLIS;
      host.lookup = lookup;
      host.limited =
          lookup
              .handle((done, failure) -> host.afterLookup(failure))
              .completeOnTimeout(previous, waitMillis, TimeUnit.MILLISECONDS);
    }
    return host.limited;
  }

  /** Records the address that accepted a connection, which is tried first from now on. */
  synchronized void onConnected(Backend backend, InetAddress address) {
    HostState host = hosts.get(backend);
    if (host != null) {
      host.reachable = address;
    }
  }

  private List<InetAddress> lookUp(InetSocketAddress target) throws IOException {
    List<InetAddress> usable = new ArrayList<>();
    for (InetAddress address : names.lookUp(target.getHostString())) {
      if (!isOwn(address, target.getPort())) {
        usable.add(address);
      }
    }
    return usable;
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
