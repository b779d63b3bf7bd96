package io.baton.coordinator.ui;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.baton.coordinator.rpc.InProcessApi;
import io.baton.coordinator.rpc.InProcessApi.Client;
import io.baton.http.RouteRequest;
import io.baton.http.RouteResponse;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListIncidentsRequest;
import io.baton.proto.v1.ListJobsRequest;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.Page;
import io.grpc.MethodDescriptor;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Serves the API calls that the status page makes. Each is a POST with a proto3 JSON body.
 * Thread-safe; calls block.
 *
 * <p>Requiring JSON prevents cross-site request forgery: a form cannot send that content type, and
 * a script on another site would need CORS permission, which is never granted.
 */
final class PageApiHandler {
  private final InProcessApi api;
  private final LeaderForwarder leader;

  PageApiHandler(InProcessApi api, LeaderForwarder leader) {
    this.api = api;
    this.leader = leader;
  }

  RouteResponse handle(String name, RouteRequest request, Client caller, long arrivedNanos) {
    if (!request.method().equals("POST")) {
      return HttpErrors.methodNotAllowed("POST");
    }
    if (!request.header("content-type").matches("application/json *(;.*)?")) {
      return HttpErrors.of(415, "the content type must be application/json");
    }
    return switch (name) {
      case "ListMembers" ->
          read(
              AdminServiceGrpc.getListMembersMethod(),
              request,
              caller,
              PageApiHandler::limitMembers);
      case "GetGroup" ->
          read(AdminServiceGrpc.getGetGroupMethod(), request, caller, apiRequest -> apiRequest);
      case "ListLeases" ->
          read(AdminServiceGrpc.getListLeasesMethod(), request, caller, apiRequest -> apiRequest);
      case "ListJobs" ->
          read(AdminServiceGrpc.getListJobsMethod(), request, caller, PageApiHandler::limitJobs);
      case "ListEvents" ->
          read(
              AdminServiceGrpc.getListEventsMethod(), request, caller, PageApiHandler::limitEvents);
      case "ListIncidents" ->
          read(
              AdminServiceGrpc.getListIncidentsMethod(),
              request,
              caller,
              PageApiHandler::limitIncidents);
      case "Explain" ->
          read(AdminServiceGrpc.getExplainMethod(), request, caller, apiRequest -> apiRequest);
      case "Switchover" ->
          atLeader(AdminServiceGrpc.getSwitchoverMethod(), request, caller, arrivedNanos);
      case "Drain" -> atLeader(AdminServiceGrpc.getDrainMethod(), request, caller, arrivedNanos);
      case "GetMove" ->
          atLeader(AdminServiceGrpc.getGetMoveMethod(), request, caller, arrivedNanos);
      case "GetDrain" ->
          atLeader(AdminServiceGrpc.getGetDrainMethod(), request, caller, arrivedNanos);
      default -> HttpErrors.of(404, "unknown API call");
    };
  }

  private <Q extends Message, A extends Message> RouteResponse read(
      MethodDescriptor<Q, A> method,
      RouteRequest request,
      Client caller,
      UnaryOperator<Q> applyLimit) {
    return callWithJson(
        method,
        request,
        apiRequest -> ApiTimeouts.await(api.call(caller, method, applyLimit.apply(apiRequest))));
  }

  private static ListMembersRequest limitMembers(ListMembersRequest apiRequest) {
    Page page = apiRequest.getPage();
    return apiRequest.toBuilder()
        .setPage(page.toBuilder().setLimit(capLimit(page.getLimit())))
        .build();
  }

  private static ListJobsRequest limitJobs(ListJobsRequest apiRequest) {
    Page page = apiRequest.getPage();
    return apiRequest.toBuilder()
        .setPage(page.toBuilder().setLimit(capLimit(page.getLimit())))
        .build();
  }

  private static ListEventsRequest limitEvents(ListEventsRequest apiRequest) {
    return apiRequest.toBuilder().setLimit(capLimit(apiRequest.getLimit())).build();
  }

  private static ListIncidentsRequest limitIncidents(ListIncidentsRequest apiRequest) {
    return apiRequest.toBuilder().setLimit(capLimit(apiRequest.getLimit())).build();
  }

  /**
   * Caps a page size, because rounds wait while a list is read. A truncated response indicates
   * where to continue.
   */
  private static int capLimit(int unsignedLimit) {
    return unsignedLimit > 0
        ? Math.min(unsignedLimit, LocalStateReader.PAGE_SIZE)
        : LocalStateReader.PAGE_SIZE;
  }

  /**
   * Executes a change, or reads its outcome. The gRPC port may serve unauthenticated clients, but
   * the status page never makes changes for them.
   */
  private <Q extends Message, A extends Message> RouteResponse atLeader(
      MethodDescriptor<Q, A> method, RouteRequest request, Client caller, long arrivedNanos) {
    if (!request.tls()
        || (request.authenticatedName().isEmpty() && caller.authorization().isEmpty())) {
      return HttpErrors.of(
          403, "the page is read-only unless you sign in over TLS with a token or a certificate");
    }
    return callWithJson(
        method, request, apiRequest -> leader.execute(caller, method, apiRequest, arrivedNanos));
  }

  @SuppressWarnings("unchecked") // a message's builder builds the same message type
  private static <Q extends Message, A extends Message> RouteResponse callWithJson(
      MethodDescriptor<Q, A> method, RouteRequest request, Function<Q, A> call) {
    Q empty =
        ((MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller())
            .getMessagePrototype();
    Message.Builder apiRequest = Objects.requireNonNull(empty).newBuilderForType();
    try {
      JsonFormat.parser().merge(request.body(), apiRequest);
      A response = call.apply((Q) apiRequest.build());
      return RouteResponse.json(
          200, JsonFormat.printer().omittingInsignificantWhitespace().print(response));
    } catch (InvalidProtocolBufferException e) {
      return HttpErrors.of(400, String.valueOf(e.getMessage()));
    }
  }
}
