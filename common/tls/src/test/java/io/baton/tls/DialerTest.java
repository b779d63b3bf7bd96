package io.baton.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class DialerTest {
  private static final int CALLS = 20_000;

  private static final MethodDescriptor.Marshaller<InputStream> BYTES =
      new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(InputStream value) {
          return value;
        }

        @Override
        public InputStream parse(InputStream stream) {
          return stream;
        }
      };

  private static final MethodDescriptor<InputStream, InputStream> METHOD =
      MethodDescriptor.newBuilder(BYTES, BYTES)
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName("test/Call")
          .build();

  /** Clients reset a channel after each failed connection, while other threads already retry. */
  @Test
  @SuppressWarnings("deprecation") // The alternative is a registry that all tests share.
  void aCallThatRacesWithAResetEndsWithAStatus() throws InterruptedException {
    ManagedChannel channel =
        new Dialer(Credentials.NONE)
            .open(
                NettyChannelBuilder.forTarget("none:///a").nameResolverFactory(new NoAddresses()));
    // Without a limit, the resets would fill the channel's queue.
    AtomicBoolean isResetDue = new AtomicBoolean();
    Thread resets =
        Thread.ofPlatform()
            .start(() -> {
              while (!channel.isShutdown()) {
                if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE
                    && isResetDue.getAndSet(false)) {
                  channel.enterIdle();
                }
              }
            });
    CountDownLatch open = new CountDownLatch(CALLS);
    try {
      for (int i = 0; i < CALLS; i++) {
        isResetDue.set(true);
        ClientCall<InputStream, InputStream> call =
            channel.newCall(METHOD, CallOptions.DEFAULT.withExecutor(Runnable::run));
        call.start(
            new ClientCall.Listener<>() {
              @Override
              public void onClose(Status status, Metadata trailers) {
                open.countDown();
              }
            },
            new Metadata());
        call.cancel("done", null);
      }
      assertThat(open.await(1, TimeUnit.MINUTES)).isTrue();
    } finally {
      channel.shutdownNow();
      assertThat(resets.join(Duration.ofMinutes(1))).isTrue();
    }
  }

  /** Finishes each resolution at once, and leads to no connection. */
  private static final class NoAddresses extends NameResolver.Factory {
    @Override
    public String getDefaultScheme() {
      return "none";
    }

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
      return new NameResolver() {
        @Override
        public String getServiceAuthority() {
          return "a";
        }

        @Override
        public void start(Listener2 listener) {
          listener.onResult(ResolutionResult.newBuilder().build());
        }

        @Override
        public void shutdown() {}
      };
    }
  }
}
