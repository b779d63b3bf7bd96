package io.baton.coordinator.rpc.auth;

import io.baton.proto.v1.AcknowledgeRequest;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.DeleteGroupRequest;
import io.baton.proto.v1.DeleteJobRequest;
import io.baton.proto.v1.DoctorServiceGrpc;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.FailoverRequest;
import io.baton.proto.v1.ForgetAbsentRequest;
import io.baton.proto.v1.ForgetReplicaRequest;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GroupToApply;
import io.baton.proto.v1.HandoverSelector;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListJobsRequest;
import io.baton.proto.v1.ListLeasesRequest;
import io.baton.proto.v1.ListLocksRequest;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.LoggingServiceGrpc;
import io.baton.proto.v1.PauseRequest;
import io.baton.proto.v1.ReleaseLockRequest;
import io.baton.proto.v1.ResumeJobRequest;
import io.baton.proto.v1.RevokeRequest;
import io.baton.proto.v1.RunJobRequest;
import io.baton.proto.v1.StartReplicaTaskRequest;
import io.baton.proto.v1.SuspendJobRequest;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.UpdateGroupRequest;
import io.baton.proto.v1.WatchGroupRequest;
import io.baton.proto.v1.WatchRequest;
import io.baton.proto.v1.WatchServiceGrpc;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Determines the groups that a request addresses, in order to authorize an account that is limited
 * to groups. A method or selector that is not listed here addresses the whole cluster, and is
 * therefore denied to such an account. All methods are pure functions.
 */
final class RequestedGroups {
  /** Stands for the whole cluster. It is also the value of a group field that is not set. */
  static final String WHOLE_CLUSTER = "";

  private static final Map<String, Function<Object, List<String>>> RULES =
      Map.ofEntries(
          oneGroup(AdminServiceGrpc.getGetGroupMethod(), GetGroupRequest::getName),
          oneGroup(AdminServiceGrpc.getCreateGroupMethod(), CreateGroupRequest::getName),
          oneGroup(AdminServiceGrpc.getUpdateGroupMethod(), UpdateGroupRequest::getName),
          oneGroup(AdminServiceGrpc.getDeleteGroupMethod(), DeleteGroupRequest::getName),
          oneGroup(AdminServiceGrpc.getExplainMethod(), ExplainRequest::getGroup),
          oneGroup(AdminServiceGrpc.getSwitchoverMethod(), SwitchoverRequest::getGroup),
          oneGroup(AdminServiceGrpc.getFailoverMethod(), FailoverRequest::getGroup),
          oneGroup(AdminServiceGrpc.getRevokeMethod(), RevokeRequest::getGroup),
          oneGroup(AdminServiceGrpc.getPauseMethod(), PauseRequest::getGroup),
          oneGroup(AdminServiceGrpc.getAcknowledgeMethod(), AcknowledgeRequest::getGroup),
          oneGroup(AdminServiceGrpc.getStartReplicaTaskMethod(), StartReplicaTaskRequest::getGroup),
          oneGroup(AdminServiceGrpc.getForgetReplicaMethod(), ForgetReplicaRequest::getGroup),
          oneGroup(AdminServiceGrpc.getReleaseLockMethod(), ReleaseLockRequest::getGroup),
          oneGroup(AdminServiceGrpc.getDeleteJobMethod(), DeleteJobRequest::getGroup),
          oneGroup(AdminServiceGrpc.getRunJobMethod(), RunJobRequest::getGroup),
          oneGroup(AdminServiceGrpc.getSuspendJobMethod(), SuspendJobRequest::getGroup),
          oneGroup(AdminServiceGrpc.getResumeJobMethod(), ResumeJobRequest::getGroup),
          oneGroup(WatchServiceGrpc.getWatchGroupMethod(), WatchGroupRequest::getGroup),
          filtered(AdminServiceGrpc.getListMembersMethod(), ListMembersRequest::getGroup),
          filtered(AdminServiceGrpc.getListLeasesMethod(), ListLeasesRequest::getGroup),
          filtered(AdminServiceGrpc.getListLocksMethod(), ListLocksRequest::getGroup),
          filtered(AdminServiceGrpc.getListJobsMethod(), ListJobsRequest::getGroup),
          filtered(AdminServiceGrpc.getListEventsMethod(), ListEventsRequest::getGroup),
          filtered(WatchServiceGrpc.getWatchMethod(), WatchRequest::getGroup),
          oneGroup(AdminServiceGrpc.getDrainMethod(), drain -> drain.getMember().getGroup()),
          oneGroup(AdminServiceGrpc.getPreviewDrainMethod(), drain -> drain.getMember().getGroup()),
          oneGroup(AdminServiceGrpc.getForgetAbsentMethod(), ForgetAbsentRequest::getGroup),
          oneGroup(
              AdminServiceGrpc.getForceHandoverMethod(), force -> groupOf(force.getSelector())),
          oneGroup(
              AdminServiceGrpc.getAbortHandoverMethod(), abort -> groupOf(abort.getSelector())),
          rule(
              AdminServiceGrpc.getApplyGroupsMethod(),
              apply -> apply.getGroupsList().stream().map(GroupToApply::getName).toList()),
          rule(
              AdminServiceGrpc.getGetStatusMethod(),
              status -> status.getWithStateHash() ? List.of(WHOLE_CLUSTER) : List.of()),
          filtered(AdminServiceGrpc.getListGroupsMethod(), list -> ""),
          noGroup(AdminServiceGrpc.getListCoordinatorsMethod()),
          rule(
              AdminServiceGrpc.getRaiseLevelMethod(),
              raise -> raise.getValidateOnly() ? List.of() : List.of(WHOLE_CLUSTER)),
          noGroup(LoggingServiceGrpc.getGetLogLevelsMethod()),
          noGroup(DoctorServiceGrpc.getReadClocksMethod()),
          noGroup(DoctorServiceGrpc.getExamineMethod()));

  private RequestedGroups() {}

  /** Returns the groups that the caller's account must cover. */
  static List<String> of(String method, Object request) {
    return RULES.getOrDefault(method, any -> List.of(WHOLE_CLUSTER)).apply(request);
  }

  private static String groupOf(HandoverSelector selector) {
    return selector.hasSlot() ? selector.getSlot().getGroup() : selector.getMember().getGroup();
  }

  private static <Q> Map.Entry<String, Function<Object, List<String>>> oneGroup(
      MethodDescriptor<Q, ?> method, Function<Q, String> group) {
    return rule(method, request -> List.of(group.apply(request)));
  }

  /** Declares a read whose endpoint applies the {@link GroupScope} if no group is named. */
  private static <Q> Map.Entry<String, Function<Object, List<String>>> filtered(
      MethodDescriptor<Q, ?> method, Function<Q, String> group) {
    return rule(method, group.andThen(name -> name.isEmpty() ? List.of() : List.of(name)));
  }

  /** Declares a read that describes only the coordinators. */
  private static Map.Entry<String, Function<Object, List<String>>> noGroup(
      MethodDescriptor<?, ?> method) {
    return rule(method, request -> List.of());
  }

  @SuppressWarnings("unchecked") // the method name determines the type of the request
  private static <Q> Map.Entry<String, Function<Object, List<String>>> rule(
      MethodDescriptor<Q, ?> method, Function<Q, List<String>> groups) {
    return Map.entry(method.getFullMethodName(), request -> groups.apply((Q) request));
  }
}
