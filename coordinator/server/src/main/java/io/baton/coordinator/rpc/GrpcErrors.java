package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.codec.InvalidRequestException;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.state.command.Outcome;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.LeaderAddress;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;

/**
 * Converts Baton's errors to gRPC errors. Each error code maps to one gRPC status code, and the
 * {@link ErrorDetail} is sent in a trailer.
 */
public final class GrpcErrors {
  /** The key of the {@code baton-error-bin} trailer. */
  public static final Metadata.Key<ErrorDetail> DETAIL =
      Metadata.Key.of(
          "baton-error" + Metadata.BINARY_HEADER_SUFFIX,
          ProtoUtils.metadataMarshaller(ErrorDetail.getDefaultInstance()));

  /**
   * Limits the message so that the Base64-encoded detail and the status description together fit
   * into the 8 KB of headers that a client accepts.
   */
  private static final int MAX_MESSAGE_BYTES = 3_600;

  private static final int MAX_FIELD_BYTES = 300;

  private GrpcErrors() {}

  /** Returns the gRPC status code for an error code, as documented in types.proto. */
  public static Status.Code status(ErrorCode code) {
    return switch (code) {
      case ERROR_CODE_INVALID -> Status.Code.INVALID_ARGUMENT;
      case ERROR_CODE_NOT_FOUND -> Status.Code.NOT_FOUND;
      case ERROR_CODE_ALREADY_EXISTS -> Status.Code.ALREADY_EXISTS;
      case ERROR_CODE_PRECONDITION, ERROR_CODE_STALE_REQUEST, ERROR_CODE_WRONG_CLUSTER ->
          Status.Code.FAILED_PRECONDITION;
      case ERROR_CODE_CONFLICT -> Status.Code.ABORTED;
      case ERROR_CODE_UNAUTHENTICATED -> Status.Code.UNAUTHENTICATED;
      case ERROR_CODE_DENIED -> Status.Code.PERMISSION_DENIED;
      case ERROR_CODE_OVERLOADED, ERROR_CODE_LIMIT -> Status.Code.RESOURCE_EXHAUSTED;
      case ERROR_CODE_NOT_LEADER, ERROR_CODE_READ_ONLY -> Status.Code.UNAVAILABLE;
      case ERROR_CODE_OUTCOME_UNKNOWN -> Status.Code.UNKNOWN;
      case ERROR_CODE_COMPACTED -> Status.Code.OUT_OF_RANGE;
      case ERROR_CODE_UNSPECIFIED, UNRECOGNIZED -> Status.Code.INTERNAL;
    };
  }

  public static StatusRuntimeException of(ErrorDetail untruncated) {
    ErrorDetail detail =
        untruncated.toBuilder()
            .setField(StatusTruncator.truncate(untruncated.getField(), MAX_FIELD_BYTES))
            .setMessage(StatusTruncator.truncate(untruncated.getMessage(), MAX_MESSAGE_BYTES))
            .build();
    Metadata trailers = new Metadata();
    trailers.put(DETAIL, detail);
    String fieldPrefix = detail.getField().isEmpty() ? "" : detail.getField() + ": ";
    return status(detail.getCode())
        .toStatus()
        .withDescription(fieldPrefix + detail.getMessage())
        .asRuntimeException(trailers);
  }

  public static StatusRuntimeException of(InvalidRequestException invalid) {
    return of(detail(invalid));
  }

  public static ErrorDetail detail(InvalidRequestException invalid) {
    return detail(ErrorCode.ERROR_CODE_INVALID, invalid.field(), invalid.text());
  }

  public static StatusRuntimeException of(Outcome.Rejected rejected) {
    return of(detail(rejected));
  }

  public static ErrorDetail detail(Outcome.Rejected rejected) {
    return detail(code(rejected.code()), rejected.field(), rejected.message());
  }

  public static StatusRuntimeException of(RequestFailure failure) {
    return of(detail(failure));
  }

  public static void close(ServerCall<?, ?> call, StatusRuntimeException error) {
    Metadata trailers = error.getTrailers();
    call.close(error.getStatus(), trailers == null ? new Metadata() : trailers);
  }

  static StatusRuntimeException rolledBack(long seenRevision) {
    return of(
        detail(
            ErrorCode.ERROR_CODE_PRECONDITION,
            "open.seen_revision",
            "the agent has seen revision "
                + seenRevision
                + ", which the cluster has not reached, so the cluster is running on an older copy"
                + " of its data; see baton recover --help"));
  }

  public static StatusRuntimeException overloaded() {
    return of(new RequestFailure.Overloaded());
  }

  /** Returns an overload error with its reason, a clause whose subject is the coordinator. */
  public static StatusRuntimeException overloaded(String reason) {
    return of(
        detail(
            ErrorCode.ERROR_CODE_OVERLOADED,
            "",
            "the coordinator " + reason + "; retry with backoff"));
  }

  static StatusRuntimeException compacted(String field, long compactedRevision) {
    return of(
        detail(
            ErrorCode.ERROR_CODE_COMPACTED,
            field,
            "events up to revision "
                + compactedRevision
                + " have been compacted; read the current state, then watch from its revision"));
  }

  public static ErrorCode code(Outcome.Code code) {
    return switch (code) {
      case INVALID -> ErrorCode.ERROR_CODE_INVALID;
      case NOT_FOUND -> ErrorCode.ERROR_CODE_NOT_FOUND;
      case ALREADY_EXISTS -> ErrorCode.ERROR_CODE_ALREADY_EXISTS;
      case PRECONDITION -> ErrorCode.ERROR_CODE_PRECONDITION;
      case CONFLICT -> ErrorCode.ERROR_CODE_CONFLICT;
      case DENIED -> ErrorCode.ERROR_CODE_DENIED;
      case LIMIT -> ErrorCode.ERROR_CODE_LIMIT;
      case STALE_REQUEST -> ErrorCode.ERROR_CODE_STALE_REQUEST;
    };
  }

  public static ErrorDetail detail(ErrorCode code, String field, String message) {
    return ErrorDetail.newBuilder().setCode(code).setField(field).setMessage(message).build();
  }

  public static ErrorDetail detail(RequestFailure failure) {
    return switch (failure) {
      case RequestFailure.NotLeader notLeader -> notLeader(notLeader.hint());
      case RequestFailure.Overloaded _ ->
          detail(
              ErrorCode.ERROR_CODE_OVERLOADED,
              "",
              "the coordinator is overloaded and did not execute the request; retry with backoff");
      case RequestFailure.ReadOnly _ ->
          detail(
              ErrorCode.ERROR_CODE_READ_ONLY,
              "",
              "the coordinator leader is low on disk space, and rejects changes and new sessions until it has handed over to a coordinator with room; if none has any, free some space (see baton status)");
      case RequestFailure.OutcomeUnknown _ ->
          detail(
              ErrorCode.ERROR_CODE_OUTCOME_UNKNOWN,
              "",
              "the outcome is unknown: the request may have been applied, or may be applied later;"
                  + " retry with the same request id");
      case RequestFailure.WrongCluster other ->
          detail(
              ErrorCode.ERROR_CODE_WRONG_CLUSTER,
              "open.cluster_id",
              "wrong cluster: this coordinator belongs to cluster "
                  + other.clusterId()
                  + "; check the endpoints");
      case RequestFailure.Replaced replaced ->
          detail(ErrorCode.ERROR_CODE_CONFLICT, "open.stream_number", replaced.reason());
    };
  }

  private static ErrorDetail notLeader(LeaderHint hint) {
    String message =
        hint.apiAddress().isEmpty()
            ? "no coordinator leader is currently known, so the request was not executed; try again"
            : "this coordinator is not the leader and did not execute the request; send it to"
                + " coordinator "
                + hint.leaderId()
                + " at "
                + hint.apiAddress();
    return detail(ErrorCode.ERROR_CODE_NOT_LEADER, "", message).toBuilder()
        .setLeader(leader(hint))
        .build();
  }

  public static LeaderAddress leader(LeaderHint hint) {
    return LeaderAddress.newBuilder()
        .setTerm(hint.term())
        .setId(hint.leaderId())
        .setAddress(hint.apiAddress())
        .build();
  }
}
