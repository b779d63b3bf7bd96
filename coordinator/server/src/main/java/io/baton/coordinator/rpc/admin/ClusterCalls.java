package io.baton.coordinator.rpc.admin;

import static io.baton.coordinator.rpc.auth.AuthInterceptor.scope;

import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.rpc.UnaryResponse;
import io.baton.coordinator.rpc.auth.AccessRule;
import io.baton.coordinator.rpc.query.EventQueries;
import io.baton.coordinator.rpc.query.IncidentQueries;
import io.baton.coordinator.rpc.query.ProblemScan;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.model.Account.Role;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListIncidentsRequest;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The admin calls about the coordinators, and about the cluster as a whole. */
final class ClusterCalls {
  static final List<AdminCall<?, ?>> ALL =
      List.of(
          new AdminCall<>(
              AdminServiceGrpc.getHelloMethod(),
              AccessRule.anyRole(),
              (backend, request, out) -> backend.read(true, backend.cluster()::hello, out)),
          new AdminCall<>(
              AdminServiceGrpc.getGetStatusMethod(),
              AccessRule.groups(Role.VIEWER, request -> wholeClusterIf(request.getWithStateHash())),
              ClusterCalls::serveStatus),
          new AdminCall<>(
              AdminServiceGrpc.getListEventsMethod(),
              AccessRule.filtered(Role.VIEWER, ListEventsRequest::getGroup),
              (backend, request, out) ->
                  backend.read(request.getLocal(), EventQueries.list(request, scope()), out)),
          new AdminCall<>(
              AdminServiceGrpc.getListIncidentsMethod(),
              AccessRule.filtered(Role.VIEWER, ListIncidentsRequest::getGroup),
              (backend, request, out) ->
                  backend.read(request.getLocal(), IncidentQueries.list(request, scope()), out)),
          new AdminCall<>(
              AdminServiceGrpc.getListCoordinatorsMethod(),
              AccessRule.noGroup(Role.VIEWER),
              (backend, request, out) ->
                  backend.read(request.getLocal(), backend.cluster()::listCoordinators, out)),
          new AdminCall<>(
              AdminServiceGrpc.getAddCoordinatorMethod(),
              AccessRule.wholeCluster(Role.ADMIN),
              (backend, request, out) -> backend.coordinators().add(request, out)),
          new AdminCall<>(
              AdminServiceGrpc.getRemoveCoordinatorMethod(),
              AccessRule.wholeCluster(Role.ADMIN),
              (backend, request, out) -> backend.coordinators().remove(request, out)),
          new AdminCall<>(
              AdminServiceGrpc.getPreviewCoordinatorRemovalMethod(),
              AccessRule.wholeCluster(Role.ADMIN),
              (backend, request, out) -> backend.coordinators().previewRemoval(request, out)),
          new AdminCall<>(
              AdminServiceGrpc.getRejoinCoordinatorMethod(),
              AccessRule.wholeCluster(Role.ADMIN),
              (backend, request, out) -> backend.coordinators().rejoin(request, out)),
          new AdminCall<>(
              AdminServiceGrpc.getTransferLeadershipMethod(),
              AccessRule.wholeCluster(Role.ADMIN),
              (backend, request, out) -> backend.coordinators().transfer(request, out)),
          new AdminCall<>(
              AdminServiceGrpc.getRaiseLevelMethod(),
              new AccessRule<>(
                  request -> request.getValidateOnly() ? Role.VIEWER : Role.ADMIN,
                  request -> wholeClusterIf(!request.getValidateOnly())),
              (backend, request, out) -> backend.levelUpgrade().raise(request, out)));

  private static final ErrorDetail STATUS_TOO_LARGE =
      GrpcErrors.detail(
          ErrorCode.ERROR_CODE_LIMIT,
          "",
          "the status with its groups would exceed 4 MB; set without_groups, and read the groups"
              + " with ListGroups");

  private ClusterCalls() {}

  private static List<String> wholeClusterIf(boolean condition) {
    return condition ? List.of(AccessRule.WHOLE_CLUSTER) : List.of();
  }

  private static void serveStatus(
      AdminBackend backend, GetStatusRequest request, StreamObserver<GetStatusResponse> out) {
    if (request.getWithStateHash()) {
      backend.stateHashes().serve(out, (capture, to) -> readStatus(backend, request, capture, to));
    } else {
      readStatus(backend, request, UnaryOperator.identity(), out);
    }
  }

  /** Serves a status. {@code onRead} sees the state whose revision the status has. */
  private static void readStatus(
      AdminBackend backend,
      GetStatusRequest request,
      UnaryOperator<StateView> onRead,
      StreamObserver<GetStatusResponse> out) {
    if (backend.cluster().appliesFilter(request)) {
      backend.read(
          request.getLocal(),
          backend.cluster().filteredStatus(request, scope()).compose(onRead),
          out,
          UnaryResponse.then(out, scan -> advance(backend, scan, out)));
    } else {
      backend.read(
          request.getLocal(),
          backend.cluster().status(request, scope()).compose(onRead),
          out,
          UnaryResponse.then(
              out,
              status ->
                  status.ifPresentOrElse(
                      response -> UnaryResponse.send(out, response),
                      () -> out.onError(GrpcErrors.of(STATUS_TOO_LARGE)))));
    }
  }

  /** Queues the scan's next step, so that the sessions are served in between. */
  private static void advance(
      AdminBackend backend, ProblemScan scan, StreamObserver<GetStatusResponse> out) {
    Consumer<Boolean> next =
        complete -> {
          if (complete) {
            UnaryResponse.send(out, scan.response());
          } else {
            advance(backend, scan, out);
          }
        };
    backend
        .api()
        .continueWith(() -> backend.api().read(false, scan::step, UnaryResponse.then(out, next)));
  }
}
