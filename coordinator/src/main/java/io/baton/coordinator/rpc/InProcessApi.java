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
 * The API for who came by another port. A visitor's call passes the same gate as one by gRPC: it is
 * identified, counted, judged, audited and signed there. Calls fail with gRPC's statuses, and may
 * be answered on the core thread. Thread-safe; nothing blocks.
 */
public final class InProcessApi {
  private final AuthInterceptor gate;
  private final List<ServerServiceDefinition> services;

  /**
   * Who is at the other end of a connection, before anything is proven.
   *
   * @param authorization as the header of that name; empty: none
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

  /** A visitor's call. */
  public <Q, A> CompletableFuture<A> call(
      Visitor visitor, MethodDescriptor<Q, A> method, Q request) {
    return gated(visitor, method, request, handler(method));
  }

  /** A call of this coordinator itself, which nobody judges. */
  public <Q, A> CompletableFuture<A> own(MethodDescriptor<Q, A> method, Q request) {
    return new InProcessCall<>(method, Attributes.EMPTY)
        .start(handler(method), new Metadata(), request);
  }

  /** Judges a visitor's call and does not make it: the request as its service would get it. */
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

  /** Lets a visitor in who may watch everything. */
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

  /** A visitor's leave to see everything. To the gate it is an open watch, until it is closed. */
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

    /** Why it holds no more, by the accounts as they are now; empty: it holds. */
    public Optional<Status> withdrawn() {
      call.sendMessage(WatchResponse.getDefaultInstance());
      return Optional.ofNullable(ended.getNow(null));
    }

    /** As history would name its holder; empty where no name is proven. */
    public String who() {
      return caller.words();
    }

    /** Whether its holder has proven a name that may order a switchover. */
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

  /** In the place of a service. */
  private static <Q, A> ServerCallHandler<Q, A> taking(BiConsumer<ServerCall<Q, A>, Q> take) {
    return (call, headers) ->
        new ServerCall.Listener<>() {
          @Override
          public void onMessage(Q request) {
            take.accept(call, request);
          }
        };
  }

  @SuppressWarnings("unchecked") // a method's name tells its types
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
