package io.baton.proxy;

import io.baton.proxy.BackendResolver.Resolution;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import java.util.Collections;
import java.util.Iterator;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to connect to a backend, which tries its addresses in turn. Owned by an event loop.
 */
final class BackendConnector {
  private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
  private static final String TIMED_OUT =
      "connection timed out after " + CONNECT_TIMEOUT_MILLIS + " ms";

  private final ProxyLoop loop;
  private final BackendResolver resolver;
  private final Backend target;
  private final Consumer<ProxySocket> onSuccess;
  private final Consumer<String> onFailure;

  /** Sorted, so that the logged problem does not change when DNS rotates the addresses. */
  private final Set<String> failures = new TreeSet<>();

  private Iterator<InetAddress> remaining = Collections.emptyIterator();
  private @Nullable Future<?> timeout;

  BackendConnector(
      ProxyLoop loop,
      BackendResolver resolver,
      Backend target,
      Consumer<ProxySocket> onSuccess,
      Consumer<String> onFailure) {
    this.loop = loop;
    this.resolver = resolver;
    this.target = target;
    this.onSuccess = onSuccess;
    this.onFailure = onFailure;
  }

  /** Starts the attempt, which ends by calling one of the two callbacks on the event loop. */
  void start() {
    var _ =
        resolver
            .resolve(target)
            .thenAccept(found -> loop.events().execute(() -> onResolved(found)));
  }

  private void onResolved(Resolution resolution) {
    if (resolution.addresses().isEmpty()) {
      onFailure.accept(resolution.failure());
    } else {
      remaining = resolution.addresses().iterator();
      connectToNext();
    }
  }

  private void connectToNext() {
    if (!remaining.hasNext()) {
      onFailure.accept(String.join(", ", failures));
      return;
    }
    InetSocketAddress address = new InetSocketAddress(remaining.next(), target.address().getPort());
    ProxySocket socket;
    try {
      socket =
          ProxySocket.of(
              address.getAddress() instanceof Inet4Address
                  ? SocketChannel.open(StandardProtocolFamily.INET)
                  : SocketChannel.open(StandardProtocolFamily.INET6),
              loop);
    } catch (IOException | UnsupportedOperationException e) {
      onFailed(address, e);
      return;
    }
    timeout =
        loop.events()
            .schedule(
                () -> onResult(socket, address, new SocketTimeoutException(TIMED_OUT)),
                CONNECT_TIMEOUT_MILLIS,
                TimeUnit.MILLISECONDS);
    socket.connect(address, failure -> onResult(socket, address, failure));
  }

  private void onResult(
      ProxySocket socket, InetSocketAddress address, @Nullable IOException failure) {
    Objects.requireNonNull(timeout).cancel(false);
    if (failure == null) {
      resolver.onConnected(target, address.getAddress());
      onSuccess.accept(socket);
    } else {
      socket.close();
      onFailed(address, failure);
    }
  }

  private void onFailed(InetSocketAddress address, Exception failure) {
    failures.add(failure.getMessage() + ": " + address);
    connectToNext();
  }
}
