package io.baton.coordinator.ui;

import io.baton.coordinator.rpc.InProcessApi;
import io.baton.coordinator.rpc.InProcessApi.Visitor;
import io.baton.coordinator.security.TrustSettings;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.LeaderAddress;
import io.baton.proto.v1.ListCoordinatorsRequest;
import io.baton.proto.v1.ListCoordinatorsResponse;
import io.baton.tls.Dialer;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * Forwards the requests that only the leader can serve, so that the status page works on any coordinator. Thread-safe; all methods block.
 */
final class LeaderForwarder {
  private static final long CATCH_UP_MILLIS = 2_000;
  private static final long PAUSE_MILLIS = 20;
  private static final long LOOK_MILLIS = 1_000;

  private final InProcessApi api;
  private final BiFunction<String, String, Channel> peers;
  private final TrustSettings trust;

  LeaderForwarder(
      InProcessApi api, BiFunction<String, String, Channel> peers, TrustSettings trust) {
    this.api = api;
    this.peers = peers;
    this.trust = trust;
  }

  /**
   * Executes a change on behalf of a user. A token is forwarded and the leader authorizes it. A client certificate cannot be forwarded, so in that case this coordinator first catches up with the leader's accounts, authorizes the request itself, and sends it under its own identity.
   */
  <Q, A> A change(Visitor visitor, MethodDescriptor<Q, A> method, Q request, long arrivedNanos) {
    Optional<Channel> other = otherLeader(hello());
    if (other.isEmpty()) {
      ApiTimeouts.requireFresh(arrivedNanos);
      return ApiTimeouts.await(api.call(visitor, method, request));
    }
    Channel leader = other.get();
    Q unused = ApiTimeouts.await(api.admit(visitor, method, request));
    if (!visitor.authorization().isEmpty() && trust.outward().isSecure()) {
      Metadata token = new Metadata();
      token.put(Dialer.AUTHORIZATION, visitor.authorization());
      Channel asVisitor =
          ClientInterceptors.intercept(leader, MetadataUtils.newAttachHeadersInterceptor(token));
      ApiTimeouts.requireFresh(arrivedNanos);
      return ask(asVisitor, method, request, ApiTimeouts.MILLIS);
    }
    catchUpWith(leader);
    Q signed = ApiTimeouts.await(api.admit(visitor, method, request));
    ApiTimeouts.requireFresh(arrivedNanos);
    return ask(leader, method, signed, ApiTimeouts.MILLIS);
  }

  private void catchUpWith(Channel leader) {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CATCH_UP_MILLIS);
    HelloRequest hello = HelloRequest.getDefaultInstance();
    long revision =
        ask(leader, AdminServiceGrpc.getHelloMethod(), hello, ApiTimeouts.MILLIS).getRevision();
    while (hello().getRevision() < revision) {
      if (System.nanoTime() - deadline > 0) {
        throw Status.UNAVAILABLE
            .withDescription("this coordinator is behind the leader; nothing was done: try another coordinator")
            .asRuntimeException();
      }
      ApiTimeouts.pause(PAUSE_MILLIS);
    }
  }

  /**
   * Lists the coordinators as the leader sees them, because only the leader is in contact with all of them. Falls back to the local view if the leader does not respond.
   */
  ListCoordinatorsResponse coordinators(HelloResponse own) {
    var method = AdminServiceGrpc.getListCoordinatorsMethod();
    ListCoordinatorsRequest request = ListCoordinatorsRequest.newBuilder().setLocal(true).build();
    try {
      return otherLeader(own)
          .map(leader -> ask(leader, method, request, LOOK_MILLIS))
          .orElseGet(() -> ApiTimeouts.await(api.own(method, request)));
    } catch (StatusRuntimeException silent) {
      return ApiTimeouts.await(api.own(method, request));
    }
  }

  HelloResponse hello() {
    return ApiTimeouts.await(
        api.own(AdminServiceGrpc.getHelloMethod(), HelloRequest.getDefaultInstance()));
  }

  private Optional<Channel> otherLeader(HelloResponse own) {
    LeaderAddress leader = own.getLeader();
    return leader.getAddress().isEmpty() || leader.getId().equals(own.getCoordinatorId())
        ? Optional.empty()
        : Optional.of(peers.apply(leader.getId(), leader.getAddress()));
  }

  private static <Q, A> A ask(Channel to, MethodDescriptor<Q, A> method, Q request, long millis) {
    CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(millis, TimeUnit.MILLISECONDS);
    return ClientCalls.blockingUnaryCall(to, method, options, request);
  }
}
