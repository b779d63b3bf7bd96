package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.coordinator.rpc.auth.Caller;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.auth.Permissions;
import io.baton.proto.v1.WatchRequest;
import io.baton.proto.v1.WatchResponse;
import io.baton.proto.v1.WatchServiceGrpc;
import io.baton.tls.Dialer;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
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
 * Calls the gRPC services in-process on behalf of clients that connected to another port, such as
 * the status page. These calls pass through the same {@link AuthInterceptor} as remote calls, so
 * they are authenticated, counted against quotas, authorized, audited and stamped with the caller's
 * name. Calls fail with gRPC statuses, and their futures may complete on the core thread.
 *
 * <p>Thread-safe. No method blocks.
 *
 * <p>{@code grpc-inprocess} is not used, because its transport carries no TLS session, so each
 * request would need its own channel and a filter.
 */
public final class InProcessApi {
  private final AuthInterceptor auth;
  private final List<ServerServiceDefinition> services;

  /**
   * A client's connection details and credentials, before authentication.
   *
   * @param authorization the value of the Authorization header, or an empty string if there is none
   */
  public record Client(String address, Optional<SSLSession> tls, String authorization) {
    @Override
    public String toString() {
      return address;
    }
  }

  InProcessApi(AuthInterceptor auth, List<ServerServiceDefinition> services) {
    this.auth = auth;
    this.services = services;
  }

  /** Calls a method on behalf of a client. */
  public <Q, A> CompletableFuture<A> call(Client client, MethodDescriptor<Q, A> method, Q request) {
    return callThroughAuth(client, method, request, handler(method));
  }

  /** Calls a method as this coordinator itself, without authentication or authorization. */
  public <Q, A> CompletableFuture<A> callAsCoordinator(MethodDescriptor<Q, A> method, Q request) {
    return callAsCoordinator(GroupScope.ALL, method, request);
  }

  /** Calls a method as this coordinator itself, and restricts its lists and counts to a scope. */
  public <Q, A> CompletableFuture<A> callAsCoordinator(
      GroupScope scope, MethodDescriptor<Q, A> method, Q request) {
    Context context = AuthInterceptor.contextWith(scope);
    return new InProcessCall<>(method, Attributes.EMPTY)
        .start(
            (call, headers) -> Contexts.interceptCall(context, call, headers, handler(method)),
            new Metadata(),
            request);
  }

  /**
   * Authorizes a client's call without executing it.
   *
   * @return the request as the service would receive it, with the authenticated actor filled in
   */
  public <Q, A> CompletableFuture<Q> authorize(
      Client client, MethodDescriptor<Q, A> method, Q request) {
    CompletableFuture<Q> authorized = new CompletableFuture<>();
    BiConsumer<ServerCall<Q, A>, Q> onRequest =
        (call, admitted) -> {
          authorized.complete(admitted);
          call.close(Status.CANCELLED, new Metadata());
        };
    var _ =
        callThroughAuth(client, method, request, capturingHandler(onRequest))
            .whenComplete((none, error) -> authorized.completeExceptionally(error));
    return authorized;
  }

  /**
   * Authorizes a client to read its groups. The future fails unless the client may watch events.
   */
  public CompletableFuture<ViewerPermit> authorizeViewer(Client client) {
    CompletableFuture<ViewerPermit> permit = new CompletableFuture<>();
    CompletableFuture<Status> ended = new CompletableFuture<>();
    BiConsumer<ServerCall<WatchRequest, WatchResponse>, WatchRequest> onRequest =
        (call, admitted) ->
            permit.complete(new ViewerPermit(call, AuthInterceptor.caller(), ended));
    var _ =
        callThroughAuth(
                client,
                WatchServiceGrpc.getWatchMethod(),
                WatchRequest.getDefaultInstance(),
                capturingHandler(onRequest))
            .whenComplete((none, error) -> {
              ended.complete(Status.fromThrowable(error));
              permit.completeExceptionally(error);
            });
    return permit;
  }

  /**
   * A client's permission to read its groups. Until it is closed, the interceptor counts it as an
   * open watch.
   */
  public final class ViewerPermit implements AutoCloseable {
    private final ServerCall<WatchRequest, WatchResponse> call;
    private final Caller caller;
    private final CompletableFuture<Status> ended;

    private ViewerPermit(
        ServerCall<WatchRequest, WatchResponse> call,
        Caller caller,
        CompletableFuture<Status> ended) {
      this.call = call;
      this.caller = caller;
      this.ended = ended;
    }

    /**
     * Checks the permission against the current accounts.
     *
     * @return the status with which the permission was revoked, or empty if it is still valid
     */
    public Optional<Status> checkRevoked() {
      call.sendMessage(WatchResponse.getDefaultInstance());
      return Optional.ofNullable(ended.getNow(null));
    }

    /**
     * Returns the client's name as it appears in the history, or an empty string if the client is
     * not authenticated.
     */
    public String displayName() {
      return caller.displayName();
    }

    /** Returns whether the client is authenticated and may request a switchover. */
    public boolean canOperate() {
      return Permissions.canOperate(auth.access(), caller);
    }

    /** Returns the groups that the client may see under the current accounts. */
    public GroupScope scope() {
      return GroupScope.of(auth.access(), caller);
    }

    @Override
    public void close() {
      call.close(Status.CANCELLED, new Metadata());
    }
  }

  private <Q, A> CompletableFuture<A> callThroughAuth(
      Client client, MethodDescriptor<Q, A> method, Q request, ServerCallHandler<Q, A> next) {
    Attributes.Builder transport =
        Attributes.newBuilder()
            .set(
                Grpc.TRANSPORT_ATTR_REMOTE_ADDR,
                InetSocketAddress.createUnresolved(client.address(), 0));
    client.tls().ifPresent(session -> transport.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session));
    Metadata headers = new Metadata();
    if (!client.authorization().isEmpty()) {
      headers.put(Dialer.AUTHORIZATION, client.authorization());
    }
    try {
      Attributes connection = auth.transportReady(transport.build());
      return new InProcessCall<>(method, connection)
          .start((call, sent) -> auth.interceptCall(call, sent, next), headers, request)
          .whenComplete((response, failure) -> auth.transportTerminated(connection));
    } catch (StatusRuntimeException tooManyConnections) {
      return CompletableFuture.failedFuture(tooManyConnections);
    }
  }

  /**
   * Returns a handler that stands in for the service and passes the request to the given callback.
   */
  private static <Q, A> ServerCallHandler<Q, A> capturingHandler(
      BiConsumer<ServerCall<Q, A>, Q> onRequest) {
    return (call, headers) ->
        new ServerCall.Listener<>() {
          @Override
          public void onMessage(Q request) {
            onRequest.accept(call, request);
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
