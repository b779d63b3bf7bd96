package io.baton.coordinator.ui;

import com.google.gson.JsonObject;
import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.http.RouteResponse;
import io.baton.proto.v1.ErrorCode;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Objects;

/** Builds HTTP error responses with a human-readable reason. Performs no I/O. */
final class HttpErrors {
  private HttpErrors() {}

  static RouteResponse of(int status, String reason) {
    RouteResponse reply = RouteResponse.json(status, json(status, reason) + "\n");
    return status == 401 ? reply.withHeader("www-authenticate", "Bearer") : reply;
  }

  /**
   * Returns the response for a failed call. A coordinator reports UNAVAILABLE only for a request
   * that it has not executed. A broken connection to the leader has that status too, but no detail.
   */
  static RouteResponse of(StatusRuntimeException failure) {
    Status status = failure.getStatus();
    Metadata trailers = failure.getTrailers();
    if (status.getCode() != Status.Code.UNAVAILABLE) {
      return of(httpStatus(status), reason(status));
    }
    if (trailers == null || !trailers.containsKey(GrpcErrors.DETAIL)) {
      return of(503, "this coordinator has no connection to the leader");
    }
    JsonObject body = json(status);
    body.addProperty("notExecuted", true);
    return RouteResponse.json(503, body + "\n");
  }

  /** Returns the failure of a request that this coordinator gives up before it is executed. */
  static StatusRuntimeException notExecuted(String reason) {
    Metadata trailers = new Metadata();
    trailers.put(GrpcErrors.DETAIL, GrpcErrors.detail(ErrorCode.ERROR_CODE_OVERLOADED, "", reason));
    return Status.UNAVAILABLE.withDescription(reason).asRuntimeException(trailers);
  }

  static RouteResponse methodNotAllowed(String methods) {
    return of(405, "method not allowed; use " + methods).withHeader("allow", methods);
  }

  static JsonObject json(Status status) {
    return json(httpStatus(status), reason(status));
  }

  private static JsonObject json(int status, String reason) {
    JsonObject body = new JsonObject();
    body.addProperty("status", status);
    body.addProperty("reason", reason);
    return body;
  }

  private static String reason(Status status) {
    return Objects.requireNonNullElse(status.getDescription(), status.getCode().name());
  }

  /**
   * Maps a gRPC status to an HTTP status. With a status of 500 or above, a change may have been
   * applied nevertheless.
   */
  private static int httpStatus(Status status) {
    return switch (status.getCode()) {
      case INVALID_ARGUMENT, OUT_OF_RANGE -> 400;
      case UNAUTHENTICATED -> 401;
      case PERMISSION_DENIED -> 403;
      case NOT_FOUND -> 404;
      case ALREADY_EXISTS, FAILED_PRECONDITION, ABORTED -> 409;
      case RESOURCE_EXHAUSTED -> 429;
      case UNAVAILABLE -> 503;
      case DEADLINE_EXCEEDED -> 504;
      default -> 500;
    };
  }
}
