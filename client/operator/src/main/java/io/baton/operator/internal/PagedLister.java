package io.baton.operator.internal;

import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.ListGroupsResponse;
import io.baton.proto.v1.ListLeasesRequest;
import io.baton.proto.v1.ListLeasesResponse;
import io.baton.proto.v1.ListLocksRequest;
import io.baton.proto.v1.ListLocksResponse;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.ListMembersResponse;
import io.baton.proto.v1.Member;
import java.util.ArrayList;
import java.util.List;

/** Everything of a kind, however many answers it takes; blocks as the client does. */
public final class PagedLister {
  /** Groups in the answer to a request for the status; the others are not counted there. */
  private static final int GROUPS_ANSWERED = 1_000;

  private final ClusterClient cluster;
  private final boolean local;

  public PagedLister(ClusterClient cluster, boolean local) {
    this.cluster = cluster;
    this.local = local;
  }

  /** The status with every group and member. Several answers show no one moment. */
  public GetStatusResponse status() {
    GetStatusRequest request = GetStatusRequest.newBuilder().setLocal(local).build();
    return completed(cluster.read(local, stub -> stub.getStatus(request)));
  }

  /** The same from its first answer; asks nothing where that has all. */
  public GetStatusResponse completed(GetStatusResponse first) {
    GetStatusResponse.Builder status = first.toBuilder();
    if (status.getGroupsCount() >= GROUPS_ANSWERED) {
      status.clearGroups().addAllGroups(groups());
    }
    if (status.getMembersOmitted() > 0) {
      status.clearMembersOmitted().clearMembers().addAllMembers(members(""));
    }
    return status.build();
  }

  private List<Group> groups() {
    List<Group> all = new ArrayList<>();
    Pagination.all(
        page -> {
          ListGroupsRequest request =
              ListGroupsRequest.newBuilder().setLocal(local).setPage(page).build();
          ListGroupsResponse reply = cluster.read(local, stub -> stub.listGroups(request));
          all.addAll(reply.getGroupsList());
          return reply.getNext();
        });
    return all;
  }

  /** Leases; of all groups where none is named. */
  public List<Lease> leases(String group) {
    List<Lease> all = new ArrayList<>();
    Pagination.all(
        page -> {
          ListLeasesRequest request =
              ListLeasesRequest.newBuilder().setLocal(local).setGroup(group).setPage(page).build();
          ListLeasesResponse reply = cluster.read(local, stub -> stub.listLeases(request));
          all.addAll(reply.getLeasesList());
          return reply.getNext();
        });
    return all;
  }

  /** Who holds the locks of a group or waits for them; of all groups where none is named. */
  public ListLocksResponse locks(String group) {
    ListLocksResponse.Builder all = ListLocksResponse.newBuilder();
    Pagination.all(
        page -> {
          ListLocksRequest request =
              ListLocksRequest.newBuilder().setLocal(local).setGroup(group).setPage(page).build();
          ListLocksResponse reply = cluster.read(local, stub -> stub.listLocks(request));
          all.mergeFrom(reply);
          return reply.getNext();
        });
    return all.clearNext().build();
  }

  /** Members, present and gone; of all groups where none is named. */
  public List<Member> members(String group) {
    List<Member> all = new ArrayList<>();
    Pagination.all(
        page -> {
          ListMembersRequest request =
              ListMembersRequest.newBuilder().setLocal(local).setGroup(group).setPage(page).build();
          ListMembersResponse reply = cluster.read(local, stub -> stub.listMembers(request));
          all.addAll(reply.getMembersList());
          return reply.getNext();
        });
    return all;
  }
}
