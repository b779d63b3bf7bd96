package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.codec.GroupViewCodec;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.GroupViewUpdate;
import io.baton.coordinator.service.RequestFailure;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.WatchGroupResponse;
import io.grpc.stub.ServerCallStreamObserver;

/** The gRPC call of one group watch. Owned by the core thread. */
final class GroupWatchCall extends SubscribedCall<WatchGroupResponse>
    implements CoordinatorApi.GroupSink {
  private final GroupViewCodec codec;
  private final String group;
  private final long fromRevision;
  private final String clusterId;

  GroupWatchCall(
      ServerCallStreamObserver<WatchGroupResponse> call,
      CoreQueue core,
      GroupViewCodec codec,
      String group,
      long fromRevision,
      String clusterId) {
    super(call, core);
    this.codec = codec;
    this.group = group;
    this.fromRevision = fromRevision;
    this.clusterId = clusterId;
  }

  @Override
  CoordinatorApi.Subscription subscribe(CoordinatorApi api) {
    return api.watchGroup(group, fromRevision, clusterId, this);
  }

  @Override
  public void deliver(GroupViewUpdate update) {
    send(codec.encodeOnce(update));
  }

  @Override
  public void compacted(long compactedRevision) {
    fail(GrpcErrors.compacted("from_revision", compactedRevision));
  }

  @Override
  public void refuse(RequestFailure why) {
    fail(
        why instanceof RequestFailure.WrongCluster other
            ? GrpcErrors.of(
                GrpcErrors.detail(
                    ErrorCode.ERROR_CODE_WRONG_CLUSTER,
                    "cluster_id",
                    "wrong cluster: this coordinator belongs to cluster "
                        + other.clusterId()
                        + "; check the endpoints"))
            : GrpcErrors.of(why));
  }
}
