package io.baton.coordinator.ui;

import io.baton.coordinator.rpc.InProcessApi;
import io.baton.coordinator.rpc.InProcessApi.Client;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.security.TrustSettings;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.LeaderAddress;
import io.baton.tls.Dialer;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Forwards the requests that only the leader can serve, so that the status page works on any
 * coordinator. Thread-safe; all methods block.
 */
final class LeaderForwarder {
  private static final long CATCH_UP_TIMEOUT_MILLIS = 2_000;
  private static final long POLL_INTERVAL_MILLIS = 20;
  private static final long LIST_TIMEOUT_MILLIS = 1_000;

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
   * Executes a request on behalf of a user. A token is forwarded and the leader authorizes it. A
   * client certificate cannot be forwarded, so in that case this coordinator first catches up with
   * the leader's accounts, authorizes the request itself, and sends it under its own identity.
   */
  <Q, A> A execute(Client caller, MethodDescriptor<Q, A> method, Q request, long arrivedNanos) {
    Optional<Channel> other = remoteLeader(hello());
    if (other.isEmpty()) {
      ApiTimeouts.requireFresh(arrivedNanos);
      return ApiTimeouts.await(api.call(caller, method, request));
    }
    Channel leader = other.get();
    var _ = ApiTimeouts.await(api.authorize(caller, method, request));
    if (!caller.authorization().isEmpty() && trust.outboundCredentials().isSecure()) {
      Metadata token = new Metadata();
      token.put(Dialer.AUTHORIZATION, caller.authorization());
      Channel asCaller =
          ClientInterceptors.intercept(leader, MetadataUtils.newAttachHeadersInterceptor(token));
      ApiTimeouts.requireFresh(arrivedNanos);
      return call(asCaller, method, request, ApiTimeouts.TIMEOUT_MILLIS);
    }
    catchUpWith(leader);
    Q authorized = ApiTimeouts.await(api.authorize(caller, method, request));
    ApiTimeouts.requireFresh(arrivedNanos);
    return call(leader, method, authorized, ApiTimeouts.TIMEOUT_MILLIS);
  }

  private void catchUpWith(Channel leader) {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CATCH_UP_TIMEOUT_MILLIS);
    HelloRequest hello = HelloRequest.getDefaultInstance();
    long revision =
        call(leader, AdminServiceGrpc.getHelloMethod(), hello, ApiTimeouts.TIMEOUT_MILLIS)
            .getRevision();
    while (hello().getRevision() < revision) {
      if (System.nanoTime() - deadline > 0) {
        throw HttpErrors.notExecuted(
            "this coordinator is behind the leader; nothing was done: try another coordinator");
      }
      ApiTimeouts.pause(POLL_INTERVAL_MILLIS);
    }
  }

  /**
   * Returns the leader's status without the groups, because only the leader is in contact with all
   * coordinators and members. Falls back to the local view if the leader does not respond.
   */
  GetStatusResponse status(HelloResponse local, GroupScope scope) {
    var method = AdminServiceGrpc.getGetStatusMethod();
    GetStatusRequest request =
        GetStatusRequest.newBuilder()
            .setLocal(true)
            .setWithoutGroups(true)
            .addAllLimitToGroups(scope.patterns())
            .build();
    Supplier<GetStatusResponse> own =
        () -> ApiTimeouts.await(api.callAsCoordinator(scope, method, request));
    try {
      return remoteLeader(local)
          .filter(leader -> !scope.equals(GroupScope.NONE))
          .map(leader -> call(leader, method, request, LIST_TIMEOUT_MILLIS))
          .orElseGet(own);
    } catch (StatusRuntimeException unreachable) {
      return own.get();
    }
  }

  HelloResponse hello() {
    return ApiTimeouts.await(
        api.callAsCoordinator(
            AdminServiceGrpc.getHelloMethod(), HelloRequest.getDefaultInstance()));
  }

  private Optional<Channel> remoteLeader(HelloResponse local) {
    LeaderAddress leader = local.getLeader();
    return leader.getAddress().isEmpty() || leader.getId().equals(local.getCoordinatorId())
        ? Optional.empty()
        : Optional.of(peers.apply(leader.getId(), leader.getAddress()));
  }

  private static <Q, A> A call(
      Channel channel, MethodDescriptor<Q, A> method, Q request, long timeoutMillis) {
    CallOptions options =
        CallOptions.DEFAULT.withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS);
    return ClientCalls.blockingUnaryCall(channel, method, options, request);
  }
}
