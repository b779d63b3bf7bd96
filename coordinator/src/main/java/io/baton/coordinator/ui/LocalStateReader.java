package io.baton.coordinator.ui;

import io.baton.coordinator.rpc.InProcessApi;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListEventsResponse;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.ListLeasesRequest;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Page;
import io.grpc.MethodDescriptor;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads the state that this coordinator has applied, which also works without a quorum. Lists are read in small pages, one after another, so a round is delayed by at most one page. All methods block.
 */
final class LocalStateReader {
  static final int PAGE = 200;

  private final InProcessApi api;

  LocalStateReader(InProcessApi api) {
    this.api = api;
  }

  /**
   * Returns the status of the cluster, without its groups.
   */
  GetStatusResponse status() {
    GetStatusRequest request =
        GetStatusRequest.newBuilder().setLocal(true).setWithoutGroups(true).build();
    return ask(AdminServiceGrpc.getGetStatusMethod(), request);
  }

  Group group(String name) {
    GetGroupRequest request = GetGroupRequest.newBuilder().setLocal(true).setName(name).build();
    return ask(AdminServiceGrpc.getGetGroupMethod(), request).getGroup();
  }

  void groups(Consumer<Group> each) {
    ListGroupsRequest.Builder request = ListGroupsRequest.newBuilder().setLocal(true);
    pages(
        page -> {
          var answer = ask(AdminServiceGrpc.getListGroupsMethod(), request.setPage(page).build());
          answer.getGroupsList().forEach(each);
          return answer.getNext();
        });
  }

  /**
   * Visits the members of one group, or of all groups if {@code group} is empty.
   */
  void members(String group, Consumer<Member> each) {
    ListMembersRequest.Builder request =
        ListMembersRequest.newBuilder().setLocal(true).setGroup(group);
    pages(
        page -> {
          var answer = ask(AdminServiceGrpc.getListMembersMethod(), request.setPage(page).build());
          answer.getMembersList().forEach(each);
          return answer.getNext();
        });
  }

  void leases(Consumer<Lease> each) {
    ListLeasesRequest.Builder request = ListLeasesRequest.newBuilder().setLocal(true);
    pages(
        page -> {
          var answer = ask(AdminServiceGrpc.getListLeasesMethod(), request.setPage(page).build());
          answer.getLeasesList().forEach(each);
          return answer.getNext();
        });
  }

  /**
   * Returns one page of events. No limit is set, because the API scans the same number of events regardless of the limit.
   */
  ListEventsResponse events(long fromRevision, boolean newestFirst) {
    return ask(
        AdminServiceGrpc.getListEventsMethod(),
        ListEventsRequest.newBuilder()
            .setLocal(true)
            .setFromRevision(fromRevision)
            .setNewestFirst(newestFirst)
            .build());
  }

  /**
   * Reads pages until one has no continuation token.
   */
  private static void pages(Function<Page, String> read) {
    String token = "";
    do {
      token = read.apply(Page.newBuilder().setLimit(PAGE).setToken(token).build());
    } while (!token.isEmpty());
  }

  private <Q, A> A ask(MethodDescriptor<Q, A> method, Q request) {
    return ApiTimeouts.await(api.own(method, request));
  }
}
