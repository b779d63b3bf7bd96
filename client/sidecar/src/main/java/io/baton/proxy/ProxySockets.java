package io.baton.proxy;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelConfig;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioChannelOption;
import jdk.net.ExtendedSocketOptions;

/** Sets the socket options of the connections to clients and to members. */
final class ProxySockets {
  private static final int KEEPALIVE_IDLE_SECONDS = 30;
  private static final int KEEPALIVE_INTERVAL_SECONDS = 10;
  private static final int KEEPALIVE_PROBES = 3;

  private ProxySockets() {}

  /** Prepares a channel for a {@link Relay}. Options that the platform lacks are skipped. */
  static void configure(Channel channel) {
    ChannelConfig config = channel.config();
    config.setOption(ChannelOption.AUTO_READ, false);
    // Closing after a failed write would discard a response that has not been read yet.
    config.setOption(ChannelOption.AUTO_CLOSE, false);
    config.setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    config.setOption(ChannelOption.TCP_NODELAY, true);
    config.setOption(ChannelOption.SO_KEEPALIVE, true);
    config.setOption(
        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), KEEPALIVE_IDLE_SECONDS);
    config.setOption(
        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), KEEPALIVE_INTERVAL_SECONDS);
    config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), KEEPALIVE_PROBES);
  }

  /** Sets whether closing the channel sends a reset instead of a clean end of stream. */
  static void resetOnClose(Channel channel, boolean reset) {
    channel.config().setOption(ChannelOption.SO_LINGER, reset ? 0 : -1);
  }
}
