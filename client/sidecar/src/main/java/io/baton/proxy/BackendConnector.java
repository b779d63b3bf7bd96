package io.baton.proxy;

import io.baton.proxy.BackendResolver.Resolution;
import io.grpc.netty.shaded.io.netty.bootstrap.Bootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.socket.DuplexChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetAddress;
import java.util.Iterator;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * One attempt to connect to a backend, which tries its addresses in turn. Owned by an event loop.
 */
final class BackendConnector {
  private static final int CONNECT_TIMEOUT_MILLIS = 1_000;

  private final EventLoop loop;
  private final BackendResolver resolver;
  private final Backend target;
  private final Consumer<DuplexChannel> onSuccess;
  private final Consumer<String> onFailure;

  /** Sorted, so that the logged problem does not change when DNS rotates the addresses. */
  private final Set<String> failures = new TreeSet<>();

  BackendConnector(
      EventLoop loop,
      BackendResolver resolver,
      Backend target,
      Consumer<DuplexChannel> onSuccess,
      Consumer<String> onFailure) {
    this.loop = loop;
    this.resolver = resolver;
    this.target = target;
    this.onSuccess = onSuccess;
    this.onFailure = onFailure;
  }

  /** Starts the attempt, which ends by calling one of the two callbacks on the event loop. */
  void start() {
    var _ = resolver.resolve(target).thenAcceptAsync(this::onResolved, loop);
  }

  private void onResolved(Resolution resolution) {
    if (resolution.addresses().isEmpty()) {
      onFailure.accept(resolution.failure());
    } else {
      connectToNext(resolution.addresses().iterator());
    }
  }

  private void connectToNext(Iterator<InetAddress> remaining) {
    if (!remaining.hasNext()) {
      onFailure.accept(String.join(", ", failures));
      return;
    }
    InetAddress address = remaining.next();
    ChannelFuture outcome =
        new Bootstrap()
            .group(loop)
            .channel(NioSocketChannel.class)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
            .handler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    ProxySockets.configure(channel);
                  }
                })
            .connect(address, target.address().getPort());
    // If no socket can be created, Netty calls the listener on another thread.
    var _ = outcome.addListener(done -> loop.execute(() -> onResult(outcome, address, remaining)));
  }

  private void onResult(
      ChannelFuture outcome, InetAddress address, Iterator<InetAddress> remaining) {
    if (outcome.isSuccess()) {
      resolver.onConnected(target, address);
      onSuccess.accept((DuplexChannel) outcome.channel());
    } else {
      failures.add(String.valueOf(outcome.cause().getMessage()));
      connectToNext(remaining);
    }
  }
}
