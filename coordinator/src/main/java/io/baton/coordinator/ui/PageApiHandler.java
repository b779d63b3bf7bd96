package io.baton.coordinator.ui;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.baton.coordinator.rpc.InProcessApi;
import io.baton.coordinator.rpc.InProcessApi.Visitor;
import io.baton.http.RouteRequest;
import io.baton.http.RouteResponse;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.Page;
import io.grpc.MethodDescriptor;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Serves the API calls that the status page makes. Each is a POST with a proto3 JSON body. Thread-safe; calls block. <p>Requiring JSON prevents cross-site request forgery: a form cannot send that content type, and a script on another site would need CORS permission, which is never granted.
 */
final class PageApiHandler {
  private final InProcessApi api;
  private final LeaderForwarder leader;

  PageApiHandler(InProcessApi api, LeaderForwarder leader) {
    this.api = api;
    this.leader = leader;
  }

  RouteResponse answer(String name, RouteRequest request, Visitor visitor, long arrivedNanos) {
    if (!request.method().equals("POST")) {
      return HttpErrors.only("POST");
    }
    if (!request.header("content-type").matches("application/json *(;.*)?")) {
      return HttpErrors.of(415, "the content type must be application/json");
    }
    return switch (name) {
      case "ListMembers" ->
          read(
              AdminServiceGrpc.getListMembersMethod(),
              request,
              visitor,
              PageApiHandler::fewMembers);
      case "ListLeases" ->
          read(AdminServiceGrpc.getListLeasesMethod(), request, visitor, asked -> asked);
      case "ListEvents" ->
          read(AdminServiceGrpc.getListEventsMethod(), request, visitor, PageApiHandler::fewEvents);
      case "Explain" -> read(AdminServiceGrpc.getExplainMethod(), request, visitor, asked -> asked);
      case "Switchover" ->
          change(AdminServiceGrpc.getSwitchoverMethod(), request, visitor, arrivedNanos);
      case "Drain" -> change(AdminServiceGrpc.getDrainMethod(), request, visitor, arrivedNanos);
      default -> HttpErrors.of(404, "unknown API call");
    };
  }

  private <Q extends Message, A extends Message> RouteResponse read(
      MethodDescriptor<Q, A> method,
      RouteRequest request,
      Visitor visitor,
      UnaryOperator<Q> bound) {
    return inJson(
        method, request, asked -> ApiTimeouts.await(api.call(visitor, method, bound.apply(asked))));
  }

  private static ListMembersRequest fewMembers(ListMembersRequest asked) {
    Page page = asked.getPage();
    return asked.toBuilder().setPage(page.toBuilder().setLimit(few(page.getLimit()))).build();
  }

  private static ListEventsRequest fewEvents(ListEventsRequest asked) {
    return asked.toBuilder().setLimit(few(asked.getLimit())).build();
  }

  /**
   * Caps a page size, because rounds wait while a list is read. A truncated response indicates where to continue.
   */
  private static int few(int unsignedLimit) {
    return unsignedLimit > 0
        ? Math.min(unsignedLimit, LocalStateReader.PAGE)
        : LocalStateReader.PAGE;
  }

  /**
   * Executes a change. The gRPC port may serve unauthenticated clients, but the status page never makes changes for them.
   */
  private <Q extends Message, A extends Message> RouteResponse change(
      MethodDescriptor<Q, A> method, RouteRequest request, Visitor visitor, long arrivedNanos) {
    if (!request.tls() || (request.provenName().isEmpty() && visitor.authorization().isEmpty())) {
      return HttpErrors.of(
          403, "the page is read-only unless you sign in over TLS with a token or a certificate");
    }
    return inJson(method, request, asked -> leader.change(visitor, method, asked, arrivedNanos));
  }

  @SuppressWarnings("unchecked") // a message's builder builds the same message type
  private static <Q extends Message, A extends Message> RouteResponse inJson(
      MethodDescriptor<Q, A> method, RouteRequest request, Function<Q, A> call) {
    Q empty =
        ((MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller())
            .getMessagePrototype();
    Message.Builder asked = Objects.requireNonNull(empty).newBuilderForType();
    try {
      JsonFormat.parser().merge(request.body(), asked);
      A answer = call.apply((Q) asked.build());
      return RouteResponse.json(
          200, JsonFormat.printer().omittingInsignificantWhitespace().print(answer));
    } catch (InvalidProtocolBufferException e) {
      return HttpErrors.of(400, String.valueOf(e.getMessage()));
    }
  }
}
