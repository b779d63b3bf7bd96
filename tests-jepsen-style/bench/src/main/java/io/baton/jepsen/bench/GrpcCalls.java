package io.baton.jepsen.bench;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.MoreExecutors;
import io.baton.tls.Credentials;
import io.baton.tls.Dialer;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Opens gRPC channels, and adapts gRPC calls to {@link CompletableFuture}. */
public final class GrpcCalls {
  /** One dialer per credentials directory, because loading credentials takes a trial handshake. */
  private static final Map<String, Dialer> DIALERS = new ConcurrentHashMap<>();

  private GrpcCalls() {}

  public static ManagedChannel channel(String address) {
    String directory = System.getProperty(Credentials.PROPERTY, "");
    return DIALERS
        .computeIfAbsent(directory, _ -> new Dialer(Credentials.ofThisProcess()))
        .open(NettyChannelBuilder.forTarget(address).directExecutor());
  }

  public static <T> CompletableFuture<T> response(ListenableFuture<T> call) {
    CompletableFuture<T> response = new CompletableFuture<>();
    Futures.addCallback(
        call,
        new FutureCallback<T>() {
          @Override
          public void onSuccess(@Nullable T value) {
            response.complete(Objects.requireNonNull(value));
          }

          @Override
          public void onFailure(Throwable cause) {
            response.completeExceptionally(cause);
          }
        },
        MoreExecutors.directExecutor());
    return response;
  }
}
