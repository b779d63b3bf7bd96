package io.baton.coordinator.rpc.load;

import com.google.protobuf.MessageLite;
import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.service.Ticker;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A server call whose large messages count against the memory of its connection. The call fails if
 * a message does not fit, if its request is unreadable, or if its client stops reading. To the
 * service, such a call looks cancelled.
 *
 * <p>The mutable state is guarded by this object's monitor.
 */
final class AdmittedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
  static final long MAX_UNREAD_SECONDS = 30;

  /** A message up to this size always passes, so heartbeats and failovers reach every watch. */
  static final int SMALL_BYTES = 2 << 10;

  /** How many times larger a request with many small fields is once it has been parsed. */
  private static final int PARSED_FACTOR = 10;

  private final MemoryPool.Share calls;
  private final MemoryPool.@Nullable Share responses;
  private final Ticker ticker;
  private long callBytes = CallAdmission.CALL_BYTES;
  private long unsentBytes;
  private boolean blocked;
  private long blockedSinceNanos;
  private boolean closed;
  private volatile boolean refused;

  /**
   * Wraps a call for which {@link CallAdmission#CALL_BYTES} have been acquired from {@code calls}.
   *
   * @param responses the memory for responses, or null if the call may change something, so that
   *     its response must not be dropped
   */
  AdmittedCall(
      ServerCall<Q, A> call,
      MemoryPool.Share calls,
      MemoryPool.@Nullable Share responses,
      Ticker ticker) {
    super(call);
    this.calls = calls;
    this.responses = responses;
    this.ticker = ticker;
  }

  /** Wraps the service's listener so that it receives only admitted messages. */
  ServerCall.Listener<Q> wrapListener(ServerCall.Listener<Q> service) {
    return new SimpleForwardingServerCallListener<>(service) {
      @Override
      public void onMessage(Q message) {
        if (message instanceof RequestParsing.Unreadable unreadable) {
          refuse(unreadable.error());
        } else if (getMethodDescriptor().getType().clientSendsOneMessage()) {
          admitRequest(sizeOf(message));
        }
        if (!refused) {
          super.onMessage(message);
        }
      }

      @Override
      public void onHalfClose() {
        if (!refused) {
          super.onHalfClose();
        }
      }

      @Override
      public void onReady() {
        onSent();
        super.onReady();
      }

      @Override
      public void onComplete() {
        if (refused) {
          super.onCancel();
        } else {
          super.onComplete();
        }
      }
    };
  }

  private static long sizeOf(Object message) {
    return message instanceof MessageLite lite ? lite.getSerializedSize() : 0;
  }

  private synchronized void admitRequest(long bytes) {
    if (closed || bytes <= SMALL_BYTES) {
      return;
    }
    if (calls.tryAcquire(PARSED_FACTOR * bytes)) {
      callBytes += PARSED_FACTOR * bytes;
    } else {
      refuse(GrpcErrors.overloaded("has no memory for more large requests"));
    }
  }

  @Override
  public synchronized void sendHeaders(Metadata headers) {
    if (!closed) {
      super.sendHeaders(headers);
    }
  }

  @Override
  public synchronized void sendMessage(A message) {
    if (responses != null && !closed && sizeOf(message) > SMALL_BYTES) {
      if (responses.tryAcquire(sizeOf(message))) {
        unsentBytes += sizeOf(message);
      } else {
        refuse(GrpcErrors.overloaded("has no memory for more responses that are not read"));
      }
    }
    if (!closed) {
      super.sendMessage(message);
    }
  }

  /** A watch asks at least for each heartbeat, so no timer is needed to find one that is stuck. */
  @Override
  public synchronized boolean isReady() {
    if (closed) {
      return false;
    }
    if (super.isReady()) {
      blocked = false;
      releaseResponses();
      return true;
    }
    if (responses != null && !blocked) {
      blocked = true;
      blockedSinceNanos = ticker.nanos();
    } else if (blocked
        && ticker.nanos() - blockedSinceNanos >= TimeUnit.SECONDS.toNanos(MAX_UNREAD_SECONDS)) {
      refuse(
          GrpcErrors.overloaded(
              "has closed a watch that was not read for " + MAX_UNREAD_SECONDS + " s"));
    }
    return false;
  }

  private synchronized void onSent() {
    blocked = false;
    if (unsentBytes > 0 && super.isReady()) {
      releaseResponses();
    }
  }

  private void releaseResponses() {
    if (responses != null && unsentBytes > 0) {
      responses.release(unsentBytes);
      unsentBytes = 0;
    }
  }

  private synchronized void refuse(StatusRuntimeException why) {
    refused = true;
    GrpcErrors.close(this, why);
  }

  @Override
  public synchronized void close(Status status, Metadata trailers) {
    if (!closed) {
      closed = true;
      super.close(status, trailers);
    }
  }

  /** Returns the call's memory. Called once, when gRPC has sent or dropped its last message. */
  synchronized void release() {
    closed = true;
    calls.release(callBytes);
    releaseResponses();
  }
}
