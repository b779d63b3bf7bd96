package io.baton.operator.internal;

import io.baton.operator.GroupAdmin;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.CreateGroupResponse;
import io.baton.proto.v1.DeleteGroupRequest;
import io.baton.proto.v1.DeleteGroupResponse;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GetGroupResponse;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.ListGroupsResponse;
import io.baton.proto.v1.ListLeasesRequest;
import io.baton.proto.v1.ListLeasesResponse;
import io.baton.proto.v1.ListLocksRequest;
import io.baton.proto.v1.ListLocksResponse;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.ListMembersResponse;
import io.baton.proto.v1.ReleaseLockRequest;
import io.baton.proto.v1.ReleaseLockResponse;
import io.baton.proto.v1.UpdateGroupRequest;
import io.baton.proto.v1.UpdateGroupResponse;
import io.baton.proto.v1.WatchGroupResponse;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Implements {@link GroupAdmin} with the calling thread's {@link ClusterClient}. */
record GroupAdminClient(Supplier<ClusterClient> clients, UnaryOperator<Actor> withActorName)
    implements GroupAdmin {
  @Override
  public ListGroupsResponse list(ListGroupsRequest request) {
    return new PagedLister(clients.get(), request.getLocal()).groups(request);
  }

  @Override
  public GetGroupResponse get(GetGroupRequest request) {
    return clients.get().read(request.getLocal(), stub -> stub.getGroup(request));
  }

  @Override
  public CreateGroupResponse create(CreateGroupRequest request) {
    CreateGroupRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    return clients.get().command((stub, id) -> stub.createGroup(complete.setId(id).build()));
  }

  @Override
  public UpdateGroupResponse update(UpdateGroupRequest request) {
    UpdateGroupRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    if (request.getReplace() && request.getClientLevel() == 0) {
      complete.setClientLevel(GroupStore.CLIENT_LEVEL);
    }
    return clients.get().command((stub, id) -> stub.updateGroup(complete.setId(id).build()));
  }

  @Override
  public DeleteGroupResponse delete(DeleteGroupRequest request) {
    DeleteGroupRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    return clients.get().command((stub, id) -> stub.deleteGroup(complete.setId(id).build()));
  }

  @Override
  public ListMembersResponse members(ListMembersRequest request) {
    return new PagedLister(clients.get(), request.getLocal()).members(request);
  }

  @Override
  public ListLeasesResponse leases(ListLeasesRequest request) {
    return new PagedLister(clients.get(), request.getLocal()).leases(request);
  }

  @Override
  public ListLocksResponse locks(ListLocksRequest request) {
    return new PagedLister(clients.get(), request.getLocal()).locks(request);
  }

  @Override
  public ReleaseLockResponse releaseLock(ReleaseLockRequest request) {
    ReleaseLockRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    return CallFailure.listedBy(
        "baton locks",
        () -> clients.get().command((stub, id) -> stub.releaseLock(complete.setId(id).build())));
  }

  @Override
  public void watch(String group, Predicate<WatchGroupResponse> listener) {
    clients.get().groupView().follow(0, group, listener);
  }
}
