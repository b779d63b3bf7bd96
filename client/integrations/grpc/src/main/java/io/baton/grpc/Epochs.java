package io.baton.grpc;

import io.baton.agent.Grant;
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
 * Provides interceptors that fence gRPC calls. The active member sends its epoch in a header of
 * each call, and the called service rejects calls from formerly active members.
 *
 * <pre>{@code
 * // In the active member:
 * stub = stub.withInterceptors(Epochs.sending(lease));
 *
 * // In the called service:
 * serverBuilder.intercept(Epochs.checking(EpochGate.inFile("orders", epochFile)));
 * }</pre>
 *
 * <p>The interceptors are thread-safe.
 */
public final class Epochs {
  /** The metadata key, which has the same name as the HTTP header. */
  static final Metadata.Key<String> HEADER =
      Metadata.Key.of(EpochHeader.NAME, Metadata.ASCII_STRING_MARSHALLER);

  private Epochs() {}

  /**
   * Returns a client interceptor that adds the epoch of a lease, lock or run to each call. The
   * called service's gate must have the name of the grant's {@linkplain Grant#resource resource},
   * which for a header must be ASCII text without a comma.
   */
  public static ClientInterceptor sending(Grant grant) {
    OptionalLong epoch = OptionalLong.of(grant.epoch());
    return sending(grant.resource(), () -> epoch);
  }

  /**
   * Returns a client interceptor that adds the current epoch to each call, for a channel that
   * outlives a lease.
   *
   * @param resource the name of the fenced resource, usually the group's name
   * @param epoch supplies the epoch of the current lease at the start of each call; if it returns
   *     empty, the call has no epoch header
   */
  public static ClientInterceptor sending(String resource, Supplier<OptionalLong> epoch) {
    return new ClientInterceptor() {
      @Override
      public <Q, A> ClientCall<Q, A> interceptCall(
          MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
          @Override
          public void start(Listener<A> listener, Metadata headers) {
            epoch
                .get()
                .ifPresent(current -> headers.put(HEADER, EpochHeader.of(resource, current)));
            super.start(listener, headers);
          }
        };
      }
    };
  }

  /**
   * Returns a server interceptor that admits only calls with the newest epoch. A call fails with
   * {@code FAILED_PRECONDITION} if the gate refuses its epoch, and with {@code INVALID_ARGUMENT} if
   * the epoch is missing or malformed. A call with a newer epoch waits until the running unary
   * methods have returned.
   *
   * @param gate the gate of the fenced resource
   */
  public static ServerInterceptor checking(EpochGate gate) {
    return new EpochCheck(gate);
  }
}
