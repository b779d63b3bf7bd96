package io.baton.grpc;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.NameResolver;

/** Configures channels that have a {@linkplain BatonNameResolverProvider baton target}. */
public final class BatonChannels {
  static final NameResolver.Args.Key<OpenCalls> CALLS = NameResolver.Args.Key.create("baton-calls");

  private BatonChannels() {}

  /**
   * Makes calls to a former active member fail with {@code UNAVAILABLE}. Without this, gRPC keeps a
   * stream open for as long as that member serves it.
   *
   * <pre>{@code
   * ManagedChannel channel =
   *     BatonChannels.cancelCallsOnFailover(Grpc.newChannelBuilder("baton:///orders", credentials));
   * }</pre>
   *
   * <p>A streaming call is cancelled when its member's lease is revoked or ends. A unary call may
   * finish until the next member has started. An aborted handover cancels nothing. The member may
   * already have processed a cancelled call.
   *
   * @param builder a fully configured builder, which must not be used again
   * @return the new channel
   */
  public static ManagedChannel cancelCallsOnFailover(ManagedChannelBuilder<?> builder) {
    OpenCalls calls = new OpenCalls();
    return builder
        .setNameResolverArg(CALLS, calls)
        .intercept(new FailoverInterceptor(calls))
        .build();
  }
}
