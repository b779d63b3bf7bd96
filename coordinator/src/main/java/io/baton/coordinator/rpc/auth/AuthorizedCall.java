package io.baton.coordinator.rpc.auth;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.ErrorDetail;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A server call that stays open only while its caller is authorized. Authorization is checked against the first request message. After the accounts change, it is checked again at the next message in either direction. To the service, a denied call looks cancelled. <p>The mutable state is guarded by this object's monitor.
 */
final class AuthorizedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
  private static final int CLAIM_CHARS = 128;

  private final AuthInterceptor gate;
  private final Caller caller;
  private @Nullable Object first;
  private @Nullable AccessControl judgedBy;
  private boolean refused;
  private boolean closed;

  AuthorizedCall(ServerCall<Q, A> call, AuthInterceptor gate, Caller caller) {
    super(call);
    this.gate = gate;
    this.caller = caller;
  }

  /**
   * Wraps the service's listener so that it receives only authorized messages.
   * @param ended runs exactly once, when the call completes or is cancelled
   */
  ServerCall.Listener<Q> before(ServerCall.Listener<Q> service, Runnable ended) {
    return new SimpleForwardingServerCallListener<>(service) {
      @Override
      public void onMessage(Q message) {
        if (admits(message)) {
          super.onMessage(signed(message));
        }
      }

      @Override
      public void onHalfClose() {
        if (!isRefused()) {
          super.onHalfClose();
        }
      }

      @Override
      public void onCancel() {
        ended.run();
        super.onCancel();
      }

      @Override
      public void onComplete() {
        ended.run();
        if (isRefused()) {
          super.onCancel();
        } else {
          super.onComplete();
        }
      }
    };
  }

  private synchronized boolean isRefused() {
    return refused;
  }

  private synchronized boolean admits(Q message) {
    if (first == null) {
      first = message;
    }
    return goesOn();
  }

  @SuppressWarnings("ReferenceEquality") // every change creates a new instance, and equals() may compare thousands of accounts
  private boolean goesOn() {
    AccessControl now = gate.access();
    if (now != judgedBy && first != null && !refused) {
      judgedBy = now;
      String method = getMethodDescriptor().getFullMethodName();
      Optional<ErrorDetail> why =
          Permissions.refusal(now, gate.trust().requiresProof(), caller, method, first);
      if (why.isPresent()) {
        refused = true;
        GrpcErrors.close(this, gate.denied(caller, method, why.get()));
      }
    }
    return !refused;
  }

  /**
   * Prefixes the request's actor name with the authenticated name if TLS is configured, so that the history never relies on a client's own claim alone.
   */
  @SuppressWarnings("unchecked") // a message's builder builds the same type
  private Q signed(Q request) {
    if (!gate.trust().credentials().isSecure() || !(request instanceof Message message)) {
      return request;
    }
    FieldDescriptor field = message.getDescriptorForType().findFieldByName("actor");
    if (field == null || !(message.getField(field) instanceof Actor said)) {
      return request;
    }
    String claim = said.getName().substring(0, Math.min(CLAIM_CHARS, said.getName().length()));
    String name =
        (caller.isProven() ? caller.words() : "unproven") + (claim.isEmpty() ? "" : " as " + claim);
    return (Q) message.toBuilder().setField(field, said.toBuilder().setName(name).build()).build();
  }

  @Override
  public synchronized void sendHeaders(Metadata headers) {
    if (!closed) {
      super.sendHeaders(headers);
    }
  }

  /**
   * Sends a message if the caller is still authorized. The single response of a unary call is always sent, because it may confirm the very change that removed the caller's permissions.
   */
  @Override
  public synchronized void sendMessage(A message) {
    if (!closed && (getMethodDescriptor().getType().serverSendsOneMessage() || goesOn())) {
      super.sendMessage(message);
    }
  }

  @Override
  public synchronized void close(Status status, Metadata trailers) {
    if (!closed) {
      closed = true;
      super.close(status, trailers);
    }
  }
}
