package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.coordinator.rpc.codec.EncodedEventCache;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.GroupViewCodec;
import io.baton.coordinator.rpc.codec.InvalidRequestException;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.proto.v1.WatchGroupRequest;
import io.baton.proto.v1.WatchGroupResponse;
import io.baton.proto.v1.WatchRequest;
import io.baton.proto.v1.WatchResponse;
import io.baton.proto.v1.WatchServiceGrpc;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/** Implements the gRPC watch service. Followers serve watches as well as the leader. */
final class WatchEndpoint extends WatchServiceGrpc.WatchServiceImplBase {
  private final CoordinatorApi api;
  private final CoreQueue core;
  private final EncodedEventCache eventCache = new EncodedEventCache();
  private final GroupViewCodec views = new GroupViewCodec();

  WatchEndpoint(CoordinatorApi api, CoreQueue core) {
    this.api = api;
    this.core = core;
  }

  @Override
  public void watch(WatchRequest request, StreamObserver<WatchResponse> out) {
    try {
      long from = FieldValidation.number("from_revision", request.getFromRevision());
      String group = FieldValidation.nameOrEmpty("group", request.getGroup());
      new EventWatchCall(
              (ServerCallStreamObserver<WatchResponse>) out,
              core,
              eventCache,
              from,
              group,
              AuthInterceptor.liveScope())
          .start(api);
    } catch (InvalidRequestException invalid) {
      out.onError(GrpcErrors.of(invalid));
    }
  }

  @Override
  public void watchGroup(WatchGroupRequest request, StreamObserver<WatchGroupResponse> out) {
    try {
      String group = FieldValidation.name("group", request.getGroup());
      long from = FieldValidation.number("from_revision", request.getFromRevision());
      String cluster =
          FieldValidation.text("cluster_id", request.getClusterId(), StateLimits.MAX_TEXT_CHARS);
      new GroupWatchCall(
              (ServerCallStreamObserver<WatchGroupResponse>) out, core, views, group, from, cluster)
          .start(api);
    } catch (InvalidRequestException invalid) {
      out.onError(GrpcErrors.of(invalid));
    }
  }
}
