package io.baton.tls;

import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall;
import io.grpc.Metadata;
import java.util.function.Supplier;

/**
 * A call that can be created while another thread resets its channel. If {@code
 * ManagedChannel.enterIdle} runs during {@code newCall}, gRPC 1.86 returns a call whose start
 * throws an {@link IllegalStateException}. That call has sent nothing, so a new one replaces it.
 */
final class ResetTolerantCall<Q, A> extends ForwardingClientCall<Q, A> {
  /** Each further attempt needs another reset within microseconds, so more have another cause. */
  private static final int MAX_ATTEMPTS = 100;

  private final Supplier<ClientCall<Q, A>> calls;
  private volatile ClientCall<Q, A> call;

  ResetTolerantCall(Supplier<ClientCall<Q, A>> calls) {
    this.calls = calls;
    this.call = calls.get();
  }

  @Override
  protected ClientCall<Q, A> delegate() {
    return call;
  }

  @Override
  public void start(Listener<A> listener, Metadata headers) {
    for (int attempt = 1; attempt < MAX_ATTEMPTS; attempt++) {
      try {
        call.start(listener, headers);
        return;
      } catch (IllegalStateException reset) {
        call = calls.get();
      }
    }
    call.start(listener, headers);
  }
}
