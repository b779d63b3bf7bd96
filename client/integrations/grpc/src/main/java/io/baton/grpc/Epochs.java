package io.baton.grpc;

import io.baton.fence.EpochGate;
import io.baton.fence.EpochHeader;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerInterceptor;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Epochs in the headers of calls: whoever is active says under which one, and the services that it
 * calls refuse those who were active before.
 */
public final class Epochs {
  /** The same header as in HTTP. */
  static final Metadata.Key<String> HEADER =
      Metadata.Key.of(EpochHeader.NAME, Metadata.ASCII_STRING_MARSHALLER);

  private Epochs() {}

  /**
   * Sends the epoch with each call, where there is one.
   *
   * @param resource what is fenced: mostly the group's name
   * @param epoch of the lease that is held now; empty: none
   */
  public static ClientInterceptor sending(String resource, Supplier<OptionalLong> epoch) {
    return new ClientInterceptor() {
      @Override
      public <Q, A> ClientCall<Q, A> interceptCall(
          MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
          @Override
          public void start(Listener<A> listener, Metadata headers) {
            epoch.get().ifPresent(now -> headers.put(HEADER, EpochHeader.of(resource, now)));
            super.start(listener, headers);
          }
        };
      }
    };
  }

  /**
   * Refuses calls under an epoch that is not the newest, with FAILED_PRECONDITION, and calls
   * without one. A newer epoch waits until the present calls of unary methods have been answered.
   */
  public static ServerInterceptor checking(EpochGate gate) {
    return new EpochCheck(gate);
  }
}
