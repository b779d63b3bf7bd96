package io.baton.grpc;

import io.baton.fence.EpochGate;
import io.baton.fence.EpochHeader;
import io.baton.fence.FencedException;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.List;
import java.util.OptionalLong;

/** A server interceptor that runs the handler of each call inside an {@link EpochGate}. */
final class EpochCheck implements ServerInterceptor {
  private final EpochGate gate;

  EpochCheck(EpochGate gate) {
    this.gate = gate;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    OptionalLong epoch;
    try {
      epoch = epochIn(headers);
    } catch (IllegalArgumentException malformed) {
      return refuse(call, Status.INVALID_ARGUMENT.withDescription(malformed.getMessage()));
    }
    if (epoch.isEmpty()) {
      return refuse(
          call,
          Status.INVALID_ARGUMENT.withDescription(
              "the " + EpochHeader.NAME + " header must contain the epoch of " + gate.resource()));
    }
    try {
      ServerCall.Listener<Q> handler =
          gate.run(epoch.getAsLong(), () -> next.startCall(call, headers));
      return new GatedListener<>(handler, call, epoch.getAsLong());
    } catch (FencedException fenced) {
      return refuse(call, Status.FAILED_PRECONDITION.withDescription(fenced.getMessage()));
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Returns the epoch of the gate's resource. A call can repeat the header, once for each resource.
   */
  private OptionalLong epochIn(Metadata headers) {
    Iterable<String> all = headers.getAll(Epochs.HEADER);
    for (String header : all == null ? List.<String>of() : all) {
      OptionalLong epoch = EpochHeader.epochOf(gate.resource(), header);
      if (epoch.isPresent()) {
        return epoch;
      }
    }
    return OptionalLong.empty();
  }

  private static <Q, A> ServerCall.Listener<Q> refuse(ServerCall<Q, A> call, Status status) {
    call.close(status, new Metadata());
    return new ServerCall.Listener<>() {};
  }

  /**
   * Runs the service's callbacks for each message and for the half-close inside the gate. A unary
   * method does its work in the half-close callback.
   */
  private final class GatedListener<Q, A> extends SimpleForwardingServerCallListener<Q> {
    private final ServerCall<Q, A> call;
    private final long epoch;
    private boolean refused;

    GatedListener(ServerCall.Listener<Q> delegate, ServerCall<Q, A> call, long epoch) {
      super(delegate);
      this.call = call;
      this.epoch = epoch;
    }

    @Override
    public void onMessage(Q message) {
      runInGate(() -> super.onMessage(message));
    }

    @Override
    public void onHalfClose() {
      runInGate(super::onHalfClose);
    }

    private void runInGate(Runnable work) {
      if (refused) {
        return;
      }
      try {
        boolean _ =
            gate.run(
                epoch,
                () -> {
                  work.run();
                  return true;
                });
      } catch (FencedException fenced) {
        refused = true;
        call.close(Status.FAILED_PRECONDITION.withDescription(fenced.getMessage()), new Metadata());
      } catch (RuntimeException e) {
        throw e;
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
