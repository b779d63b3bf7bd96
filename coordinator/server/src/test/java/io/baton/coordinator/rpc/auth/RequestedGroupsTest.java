package io.baton.coordinator.rpc.auth;

import static io.baton.coordinator.rpc.ApiMethods.isGroup;
import static io.baton.coordinator.rpc.ApiMethods.methods;
import static io.baton.coordinator.rpc.ApiMethods.prototype;
import static io.baton.coordinator.rpc.ApiMethods.requests;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.baton.coordinator.rpc.ApiMethods;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.ApplyGroupsRequest;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GroupToApply;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Walks every RPC of the API, so that a new one cannot bypass the limit of an account to groups.
 */
final class RequestedGroupsTest {
  /** The methods whose responses are filtered. {@code GroupLimitedAccessTest} must cover each. */
  private static final Set<String> FILTERED =
      Set.of(
          "GetStatus",
          "ListGroups",
          "ListMembers",
          "ListLeases",
          "GetMove",
          "ListLocks",
          "ListJobs",
          "ListEvents",
          "ListIncidents",
          "Watch");

  /** The methods whose responses to an empty request say nothing about any group. */
  private static final Set<String> WITHOUT_GROUPS =
      Set.of(
          "Hello",
          "WatchLeader",
          "ReportCrash",
          "ListCoordinators",
          "GetLogLevels",
          "ReadClocks",
          "Examine",
          "ApplyGroups");

  private static final AccessControl ACCESS =
      new AccessControl(true, new TreeMap<>())
          .with(operator("unlimited"))
          .with(operator("team", "web-*"))
          .with(operator("wildcard", "*"))
          .with(new Account("reader", Account.Role.VIEWER, List.of("web-*"), "", ""))
          .with(new Account("viewer", Account.Role.VIEWER, List.of(), "", ""));

  private static Account operator(String name, String... groups) {
    return new Account(name, Account.Role.OPERATOR, List.of(groups), "", "");
  }

  @Test
  void aRequestThatNamesAGroupIsAllowedOnlyForTheAccountsOwnGroups() throws Exception {
    for (MethodDescriptor<?, ?> method : methods()) {
      requests(prototype(method), "web-a")
          .forEach((field, request) -> {
            if (isGroup(field)) {
              assertThat(allows("team", method, request))
                  .as("%s: name it in the AccessRule", field)
                  .isEqualTo(allows("unlimited", method, request));
              assertThat(allows("reader", method, request))
                  .as(field)
                  .isEqualTo(allows("viewer", method, request));
            }
          });
      requests(prototype(method), "mail")
          .forEach((field, request) ->
              assertThat(isGroup(field) && allows("team", method, request)).as(field).isFalse());
    }
  }

  @Test
  void aRequestThatNamesNoGroupIsDeniedUnlessItsResponseIsKnownToBeSafe() throws Exception {
    Set<String> allowed = new TreeSet<>();
    for (MethodDescriptor<?, ?> method : methods()) {
      Map<String, Message> requests = requests(prototype(method), "web-a");
      requests.keySet().removeIf(ApiMethods::isGroup);
      requests.put("", prototype(method));
      if (requests.values().stream().anyMatch(request -> allows("wildcard", method, request))) {
        allowed.add(method.getBareMethodName());
      }
    }
    assertThat(allowed)
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(FILTERED.stream(), WITHOUT_GROUPS.stream()).toList());
  }

  @Test
  void oneForeignGroupDeniesAWholeBatch() {
    ApplyGroupsRequest batch =
        ApplyGroupsRequest.newBuilder()
            .addGroups(GroupToApply.newBuilder().setName("web-a"))
            .addGroups(GroupToApply.newBuilder().setName("mail"))
            .build();
    assertThat(allows("team", AdminServiceGrpc.getApplyGroupsMethod(), batch)).isFalse();
  }

  @Test
  void unknownMethodsAndTheStateHashAddressTheWholeCluster() {
    assertThat(Permissions.ruleOf("baton.v1.AdminService/New").groups().apply(""))
        .containsExactly(AccessRule.WHOLE_CLUSTER);
    assertThat(
            allows(
                "team",
                AdminServiceGrpc.getGetStatusMethod(),
                GetStatusRequest.newBuilder().setWithStateHash(true).build()))
        .isFalse();
  }

  private static boolean allows(String name, MethodDescriptor<?, ?> method, Message request) {
    return Permissions.checkCall(
            ACCESS, true, new Caller(name, "", false, ""), method.getFullMethodName(), request)
        .isEmpty();
  }
}
