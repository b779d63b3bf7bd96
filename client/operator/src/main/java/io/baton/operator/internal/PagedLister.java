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

/**
 * Lists all objects of a kind by reading as many pages as necessary. Its methods block and fail like those of {@link ClusterClient}.
 */
public final class PagedLister {
  /**
   * The maximum number of groups in a status response. The response does not report how many groups it omits.
   */
  private static final int GROUPS_ANSWERED = 1_000;

  private final ClusterClient cluster;
  private final boolean local;

  public PagedLister(ClusterClient cluster, boolean local) {
    this.cluster = cluster;
    this.local = local;
  }

  /**
   * Returns the status with all groups and members. If that takes several requests, the result is not a consistent snapshot.
   */
  public GetStatusResponse status() {
    GetStatusRequest request = GetStatusRequest.newBuilder().setLocal(local).build();
    return completed(cluster.read(local, stub -> stub.getStatus(request)));
  }

  /**
   * Adds the omitted groups and members to a status response. It sends no request if the response is complete.
   */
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

  /**
   * Returns the leases of a group, or of all groups if the name is empty.
   */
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

  /**
   * Returns the lock holders and waiters of a group, or of all groups if the name is empty.
   */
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

  /**
   * Returns the present and departed members of a group, or of all groups if the name is empty.
   */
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
