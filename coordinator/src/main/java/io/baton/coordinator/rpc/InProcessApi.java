package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.coordinator.rpc.auth.Caller;
import io.baton.coordinator.rpc.auth.Permissions;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.WatchRequest;
import io.baton.proto.v1.WatchResponse;
import io.baton.proto.v1.WatchServiceGrpc;
import io.baton.tls.Dialer;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLSession;

/**
 * Calls the gRPC services in-process on behalf of clients that connected to another port, such as the status page. These calls pass through the same {@link AuthInterceptor} as remote calls, so they are authenticated, counted against quotas, authorized, audited and stamped with the caller's name. Calls fail with gRPC statuses, and their futures may complete on the core thread. <p>Thread-safe. No method blocks.
 */
public final class InProcessApi {
  private final AuthInterceptor gate;
  private final List<ServerServiceDefinition> services;

  /**
   * A client's connection details and credentials, before authentication.
   * @param authorization the value of the Authorization header, or an empty string if there is none
   */
  public record Visitor(String address, Optional<SSLSession> tls, String authorization) {
    @Override
    public String toString() {
      return address;
    }
  }

  InProcessApi(AuthInterceptor gate, List<ServerServiceDefinition> services) {
    this.gate = gate;
    this.services = services;
  }

  /**
   * Calls a method on behalf of a client.
   */
  public <Q, A> CompletableFuture<A> call(
      Visitor visitor, MethodDescriptor<Q, A> method, Q request) {
    return gated(visitor, method, request, handler(method));
  }

  /**
   * Calls a method as this coordinator itself, without authentication or authorization.
   */
  public <Q, A> CompletableFuture<A> own(MethodDescriptor<Q, A> method, Q request) {
    return new InProcessCall<>(method, Attributes.EMPTY)
        .start(handler(method), new Metadata(), request);
  }

  /**
   * Authorizes a client's call without executing it.
   * @return the request as the service would receive it, with the authenticated actor filled in
   */
  public <Q, A> CompletableFuture<Q> admit(
      Visitor visitor, MethodDescriptor<Q, A> method, Q request) {
    CompletableFuture<Q> signed = new CompletableFuture<>();
    BiConsumer<ServerCall<Q, A>, Q> take =
        (call, admitted) -> {
          signed.complete(admitted);
          call.close(Status.CANCELLED, new Metadata());
        };
    var unused =
        gated(visitor, method, request, taking(take))
            .whenComplete((none, refusal) -> signed.completeExceptionally(refusal));
    return signed;
  }

  /**
   * Authorizes a client to read all groups. The future fails unless the client may watch all events.
   */
  public CompletableFuture<Pass> enter(Visitor visitor) {
    CompletableFuture<Pass> pass = new CompletableFuture<>();
    CompletableFuture<Status> ended = new CompletableFuture<>();
    BiConsumer<ServerCall<WatchRequest, WatchResponse>, WatchRequest> take =
        (call, admitted) -> pass.complete(new Pass(call, AuthInterceptor.caller(), ended));
    var unused =
        gated(
                visitor,
                WatchServiceGrpc.getWatchMethod(),
                WatchRequest.getDefaultInstance(),
                taking(take))
            .whenComplete(
                (none, refusal) -> {
                  ended.complete(Status.fromThrowable(refusal));
                  pass.completeExceptionally(refusal);
                });
    return pass;
  }

  /**
   * A client's permission to read all groups. Until it is closed, the interceptor counts it as an open watch.
   */
  public final class Pass implements AutoCloseable {
    private final ServerCall<WatchRequest, WatchResponse> call;
    private final Caller caller;
    private final CompletableFuture<Status> ended;

    private Pass(
        ServerCall<WatchRequest, WatchResponse> call,
        Caller caller,
        CompletableFuture<Status> ended) {
      this.call = call;
      this.caller = caller;
      this.ended = ended;
    }

    /**
     * Checks the permission against the current accounts.
     * @return the status with which the permission was revoked, or empty if it is still valid
     */
    public Optional<Status> withdrawn() {
      call.sendMessage(WatchResponse.getDefaultInstance());
      return Optional.ofNullable(ended.getNow(null));
    }

    /**
     * Returns the client's name as it appears in the history, or an empty string if the client is not authenticated.
     */
    public String who() {
      return caller.words();
    }

    /**
     * Returns whether the client is authenticated and may request a switchover.
     */
    public boolean mayOperate() {
      String method = AdminServiceGrpc.getSwitchoverMethod().getFullMethodName();
      return Permissions.refusal(
              gate.access(), true, caller, method, SwitchoverRequest.getDefaultInstance())
          .isEmpty();
    }

    @Override
    public void close() {
      call.close(Status.CANCELLED, new Metadata());
    }
  }

  private <Q, A> CompletableFuture<A> gated(
      Visitor visitor, MethodDescriptor<Q, A> method, Q request, ServerCallHandler<Q, A> next) {
    Attributes.Builder arrived =
        Attributes.newBuilder()
            .set(
                Grpc.TRANSPORT_ATTR_REMOTE_ADDR,
                InetSocketAddress.createUnresolved(visitor.address(), 0));
    visitor.tls().ifPresent(session -> arrived.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session));
    Metadata headers = new Metadata();
    if (!visitor.authorization().isEmpty()) {
      headers.put(Dialer.AUTHORIZATION, visitor.authorization());
    }
    try {
      Attributes connection = gate.transportReady(arrived.build());
      return new InProcessCall<>(method, connection)
          .start((call, sent) -> gate.interceptCall(call, sent, next), headers, request)
          .whenComplete((answer, failure) -> gate.transportTerminated(connection));
    } catch (StatusRuntimeException tooManyConnections) {
      return CompletableFuture.failedFuture(tooManyConnections);
    }
  }

  /**
   * Returns a handler that stands in for the service and passes the request to the given callback.
   */
  private static <Q, A> ServerCallHandler<Q, A> taking(BiConsumer<ServerCall<Q, A>, Q> take) {
    return (call, headers) ->
        new ServerCall.Listener<>() {
          @Override
          public void onMessage(Q request) {
            take.accept(call, request);
          }
        };
  }

  @SuppressWarnings("unchecked") // the method name determines the types
  private <Q, A> ServerCallHandler<Q, A> handler(MethodDescriptor<Q, A> method) {
    return (ServerCallHandler<Q, A>)
        services.stream()
            .map(service -> service.getMethod(method.getFullMethodName()))
            .filter(Objects::nonNull)
            .findFirst()
            .orElseThrow()
            .getServerCallHandler();
  }
}
