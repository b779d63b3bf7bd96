package io.baton.coordinator.ui;

import io.baton.coordinator.rpc.InProcessApi;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListEventsResponse;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.ListIncidentsRequest;
import io.baton.proto.v1.ListIncidentsResponse;
import io.baton.proto.v1.ListJobsRequest;
import io.baton.proto.v1.ListLeasesRequest;
import io.baton.proto.v1.ListLocksRequest;
import io.baton.proto.v1.ListLocksResponse;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Page;
import io.grpc.MethodDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads the state that this coordinator has applied, which also works without a quorum. Lists are
 * read in small pages, one after another, so a round is delayed by at most one page. All methods
 * block.
 */
final class LocalStateReader {
  static final int PAGE_SIZE = 200;

  private final InProcessApi api;
  private final GroupScope scope;

  LocalStateReader(InProcessApi api, GroupScope scope) {
    this.scope = scope;
    this.api = api;
  }

  /** Returns the status of the cluster, without its groups. */
  GetStatusResponse status() {
    GetStatusRequest request =
        GetStatusRequest.newBuilder().setLocal(true).setWithoutGroups(true).build();
    return call(AdminServiceGrpc.getGetStatusMethod(), request);
  }

  Group group(String name) {
    GetGroupRequest request = GetGroupRequest.newBuilder().setLocal(true).setName(name).build();
    return call(AdminServiceGrpc.getGetGroupMethod(), request).getGroup();
  }

  void groups(Consumer<Group> consumer) {
    ListGroupsRequest.Builder request = ListGroupsRequest.newBuilder().setLocal(true);
    readAllPages(page -> {
      var response = call(AdminServiceGrpc.getListGroupsMethod(), request.setPage(page).build());
      response.getGroupsList().forEach(consumer);
      return response.getNext();
    });
  }

  /** Visits the members of one group, or of all groups if {@code group} is empty. */
  void members(String group, Consumer<Member> consumer) {
    ListMembersRequest.Builder request =
        ListMembersRequest.newBuilder().setLocal(true).setGroup(group);
    readAllPages(page -> {
      var response = call(AdminServiceGrpc.getListMembersMethod(), request.setPage(page).build());
      response.getMembersList().forEach(consumer);
      return response.getNext();
    });
  }

  /** Returns the jobs with problems of one group, or of all groups if {@code group} is empty. */
  List<JobRecord> problemJobs(String group) {
    ListJobsRequest.Builder request =
        ListJobsRequest.newBuilder().setLocal(true).setGroup(group).setOnlyProblems(true);
    List<JobRecord> jobs = new ArrayList<>();
    readAllPages(page -> {
      var response = call(AdminServiceGrpc.getListJobsMethod(), request.setPage(page).build());
      jobs.addAll(response.getJobsList());
      return response.getNext();
    });
    return jobs;
  }

  void leases(Consumer<Lease> consumer) {
    ListLeasesRequest.Builder request = ListLeasesRequest.newBuilder().setLocal(true);
    readAllPages(page -> {
      var response = call(AdminServiceGrpc.getListLeasesMethod(), request.setPage(page).build());
      response.getLeasesList().forEach(consumer);
      return response.getNext();
    });
  }

  /** Returns the newest incidents of one group, or of all groups if {@code group} is empty. */
  ListIncidentsResponse incidents(String group, int limit) {
    ListIncidentsRequest.Builder request =
        ListIncidentsRequest.newBuilder().setLocal(true).setIncludePlanned(true);
    return call(
        AdminServiceGrpc.getListIncidentsMethod(), request.setGroup(group).setLimit(limit).build());
  }

  /** Returns one page of lock claims. */
  ListLocksResponse locks(String token) {
    Page page = Page.newBuilder().setLimit(PAGE_SIZE).setToken(token).build();
    return call(
        AdminServiceGrpc.getListLocksMethod(),
        ListLocksRequest.newBuilder().setLocal(true).setPage(page).build());
  }

  /**
   * Returns one page of events. No limit is set, because the API scans the same number of events
   * regardless of the limit.
   */
  ListEventsResponse events(long fromRevision, boolean newestFirst) {
    return call(
        AdminServiceGrpc.getListEventsMethod(),
        ListEventsRequest.newBuilder()
            .setLocal(true)
            .setFromRevision(fromRevision)
            .setNewestFirst(newestFirst)
            .build());
  }

  /** Reads pages until one has no continuation token. */
  private static void readAllPages(Function<Page, String> read) {
    String token = "";
    do {
      token = read.apply(Page.newBuilder().setLimit(PAGE_SIZE).setToken(token).build());
    } while (!token.isEmpty());
  }

  private <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
    return ApiTimeouts.await(api.callAsCoordinator(scope, method, request));
  }
}
