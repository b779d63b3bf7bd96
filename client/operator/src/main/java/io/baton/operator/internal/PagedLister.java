package io.baton.operator.internal;

import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.ListGroupsResponse;
import io.baton.proto.v1.ListJobsRequest;
import io.baton.proto.v1.ListJobsResponse;
import io.baton.proto.v1.ListLeasesRequest;
import io.baton.proto.v1.ListLeasesResponse;
import io.baton.proto.v1.ListLocksRequest;
import io.baton.proto.v1.ListLocksResponse;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.ListMembersResponse;
import io.baton.proto.v1.Member;
import java.util.List;

/**
 * Lists all objects of a kind by reading as many pages as necessary. Its methods block and fail
 * like those of {@link ClusterClient}.
 */
public record PagedLister(ClusterClient cluster, boolean local) {
  /**
   * The maximum number of groups in a status response. The response does not report how many groups
   * it omits.
   */
  private static final int MAX_STATUS_GROUPS = 1_000;

  /**
   * Returns the status with all groups and members. If that takes several requests, the result is
   * not a consistent snapshot.
   */
  public GetStatusResponse status() {
    GetStatusRequest request = GetStatusRequest.newBuilder().setLocal(local).build();
    return complete(cluster.read(local, stub -> stub.getStatus(request)));
  }

  /**
   * Returns a status that has the same problems as {@link #status}, but may lack the groups that
   * have none. Their number is in {@link GetStatusResponse#getFiltered}.
   *
   * @param version the Baton version whose rules the caller applies
   */
  public GetStatusResponse statusWithProblems(String version) {
    GetStatusRequest.Builder request = GetStatusRequest.newBuilder().setLocal(local);
    request.getOnlyProblemsBuilder().setVersion(version);
    GetStatusResponse.Builder all = null;
    do {
      GetStatusResponse page = cluster.read(local, stub -> stub.getStatus(request.build()));
      if (!page.hasFiltered()) {
        return complete(page);
      } else if (all == null) {
        all = page.toBuilder();
      } else {
        all.addAllGroups(page.getGroupsList()).addAllMembers(page.getMembersList());
        all.getFilteredBuilder()
            .setOmitted(all.getFiltered().getOmitted() + page.getFiltered().getOmitted());
      }
      for (String group : page.getFiltered().getWithoutMembersList()) {
        all.addAllMembers(members(group));
      }
      request.getOnlyProblemsBuilder().setAfter(page.getFiltered().getNext());
    } while (!request.getOnlyProblems().getAfter().isEmpty());
    return all.build();
  }

  /**
   * Adds the omitted groups and members to a status response. It sends no request if the response
   * is complete.
   */
  public GetStatusResponse complete(GetStatusResponse first) {
    GetStatusResponse.Builder status = first.toBuilder();
    if (status.getGroupsCount() >= MAX_STATUS_GROUPS) {
      status.clearGroups().addAllGroups(groups());
    }
    if (status.getMembersOmitted() > 0) {
      status.clearMembersOmitted().clearMembers().addAllMembers(members(""));
    }
    return status.build();
  }

  /** Returns all groups. */
  List<Group> groups() {
    return groups(ListGroupsRequest.getDefaultInstance()).getGroupsList();
  }

  /** Returns all pages of the list as one response. */
  ListGroupsResponse groups(ListGroupsRequest first) {
    ListGroupsRequest.Builder request = first.toBuilder().setLocal(local);
    ListGroupsResponse.Builder all = ListGroupsResponse.newBuilder();
    do {
      request.getPageBuilder().setToken(all.getNext());
      all.clearNext()
          .mergeFrom(
              cluster.<ListGroupsResponse>read(local, stub -> stub.listGroups(request.build())));
    } while (!all.getNext().isEmpty());
    return all.build();
  }

  /** Returns all pages of the list as one response. */
  ListLeasesResponse leases(ListLeasesRequest first) {
    ListLeasesRequest.Builder request = first.toBuilder().setLocal(local);
    ListLeasesResponse.Builder all = ListLeasesResponse.newBuilder();
    do {
      request.getPageBuilder().setToken(all.getNext());
      all.clearNext()
          .mergeFrom(
              cluster.<ListLeasesResponse>read(local, stub -> stub.listLeases(request.build())));
    } while (!all.getNext().isEmpty());
    return all.build();
  }

  /** Returns the lock holders and waiters of a group, or of all groups if the name is empty. */
  public ListLocksResponse locks(String group) {
    return locks(ListLocksRequest.newBuilder().setGroup(group).build());
  }

  /** Returns all pages of the list as one response. */
  ListLocksResponse locks(ListLocksRequest first) {
    ListLocksRequest.Builder request = first.toBuilder().setLocal(local);
    ListLocksResponse.Builder all = ListLocksResponse.newBuilder();
    do {
      request.getPageBuilder().setToken(all.getNext());
      all.clearNext()
          .mergeFrom(
              cluster.<ListLocksResponse>read(local, stub -> stub.listLocks(request.build())));
    } while (!all.getNext().isEmpty());
    return all.build();
  }

  /** Returns all pages of the list as one response. */
  ListJobsResponse jobs(ListJobsRequest first) {
    ListJobsRequest.Builder request = first.toBuilder().setLocal(local);
    ListJobsResponse.Builder all = ListJobsResponse.newBuilder();
    do {
      request.getPageBuilder().setToken(all.getNext());
      all.clearNext()
          .mergeFrom(cluster.<ListJobsResponse>read(local, stub -> stub.listJobs(request.build())));
    } while (!all.getNext().isEmpty());
    return all.build();
  }

  /** Returns the present and departed members of a group, or of all groups if the name is empty. */
  public List<Member> members(String group) {
    return members(ListMembersRequest.newBuilder().setGroup(group).build()).getMembersList();
  }

  /** Returns all pages of the list as one response. */
  ListMembersResponse members(ListMembersRequest first) {
    ListMembersRequest.Builder request = first.toBuilder().setLocal(local);
    ListMembersResponse.Builder all = ListMembersResponse.newBuilder();
    do {
      request.getPageBuilder().setToken(all.getNext());
      all.clearNext()
          .mergeFrom(
              cluster.<ListMembersResponse>read(local, stub -> stub.listMembers(request.build())));
    } while (!all.getNext().isEmpty());
    return all.build();
  }
}
