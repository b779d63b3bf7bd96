package io.baton.operator.internal;

import com.google.protobuf.InvalidProtocolBufferException;
import io.baton.operator.ExitCode;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ErrorDetail;
import io.baton.tls.HostPort;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import java.util.Map;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Classifies a failed gRPC call: what went wrong, whether a retry is safe, and which error to show
 * to the user. This record does no I/O.
 *
 * @param endpoint the endpoint that was called
 * @param status the gRPC status code
 * @param detail the coordinator's error detail, or the default instance if it sent none
 * @param text a one-line description of the gRPC status
 * @param sent whether the request was passed to a connection, so that a server may have received it
 * @param isCertificateRejected whether this client rejected the server's certificate
 */
public record CallFailure(
    HostPort endpoint,
    Status.Code status,
    ErrorDetail detail,
    String text,
    boolean sent,
    boolean isCertificateRejected) {
  private static final Metadata.Key<byte[]> TRAILER =
      Metadata.Key.of("baton-error-bin", Metadata.BINARY_BYTE_MARSHALLER);

  private static final Map<String, String> FLAG_BY_FIELD =
      Map.ofEntries(
          Map.entry("spec.ttl_millis", "--ttl (in ms)"),
          Map.entry("spec.promote_millis", "--promote-deadline (in ms)"),
          Map.entry("spec.demote_millis", "--demote-deadline (in ms)"),
          Map.entry("wait_millis", "--deadline (in ms)"),
          Map.entry("raft_address", "--raft"),
          Map.entry("api_address", "--api"),
          Map.entry("http_address", "--http"),
          Map.entry("grant.groups", "--groups"),
          Map.entry("grant.members", "--members"),
          Map.entry("grant.name", "NAME"),
          Map.entry("token.name", "NAME"),
          Map.entry("token.keep_old_millis", "--keep-old"),
          Map.entry("spec.replication", "--replication"),
          Map.entry("spec.position_wait_millis", "--position-wait (in ms)"),
          Map.entry("spec.catch_up_deadline_millis", "--catch-up-deadline (in ms)"),
          Map.entry("spec.sync_timeout_millis", "--sync-timeout (in ms)"),
          Map.entry("spec.last_standby_timeout_millis", "--last-standby-timeout (in ms)"),
          Map.entry("spec.gather_millis", "--gather (in ms)"),
          Map.entry("spec.stall_timeout_millis", "--stall-timeout (in ms)"),
          Map.entry("spec.min_in_sync", "--min-in-sync"),
          Map.entry("spec.max_in_sync", "--max-in-sync"),
          Map.entry("spec.retain_absent_millis", "--retain-absent (in ms)"));

  public static CallFailure of(HostPort endpoint, StatusRuntimeException failure, boolean sent) {
    return of(endpoint, failure.getStatus(), failure.getTrailers(), sent);
  }

  public static CallFailure of(
      HostPort endpoint, Status status, @Nullable Metadata trailers, boolean sent) {
    byte[] bytes = trailers == null ? null : trailers.get(TRAILER);
    return new CallFailure(
        endpoint, status.getCode(), parse(bytes), text(status), sent, rejectsCertificate(status));
  }

  /**
   * Returns whether the request id is older than the ids that the cluster retains for
   * deduplication.
   */
  static boolean isStale(StatusRuntimeException failure) {
    Metadata trailers = failure.getTrailers();
    return trailers != null
        && parse(trailers.get(TRAILER)).getCode() == ErrorCode.ERROR_CODE_STALE_REQUEST;
  }

  private static ErrorDetail parse(byte @Nullable [] bytes) {
    try {
      return bytes == null ? ErrorDetail.getDefaultInstance() : ErrorDetail.parseFrom(bytes);
    } catch (InvalidProtocolBufferException malformed) {
      return ErrorDetail.getDefaultInstance();
    }
  }

  /**
   * Returns a one-line description without a stack trace. It prefers the innermost cause, which is
   * the most specific (for example, "Connection refused").
   */
  private static String text(Status status) {
    if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
      return "request timed out";
    }
    Throwable cause = rootCause(status);
    String text = cause == null ? status.getDescription() : cause.getMessage();
    if (status.getCause() instanceof SSLException) {
      text =
          rejectsCertificate(status)
              ? "the server's certificate was rejected: " + text
              : "the server does not use TLS";
    }
    if (text != null && text.startsWith("First received frame was not SETTINGS")) {
      return "the server does not speak gRPC; use a coordinator's API port, not its HTTP port";
    }
    return text == null ? status.getCode().name() : text.lines().findFirst().orElse("");
  }

  private static boolean rejectsCertificate(Status status) {
    return status.getCause() instanceof SSLException
        && !(rootCause(status) instanceof NotSslRecordException);
  }

  private static @Nullable Throwable rootCause(Status status) {
    Throwable cause = status.getCause();
    while (cause != null && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  /**
   * Returns whether the error came from a Baton coordinator, and not from the transport or another
   * server.
   */
  public boolean isFromCoordinator() {
    return detail.getCode() != ErrorCode.ERROR_CODE_UNSPECIFIED;
  }

  public boolean isNotLeader() {
    return detail.getCode() == ErrorCode.ERROR_CODE_NOT_LEADER;
  }

  /**
   * Returns whether the request was certainly not executed, and may succeed later or on another
   * coordinator.
   */
  public boolean wasNotExecuted() {
    return isNotLeader()
        || detail.getCode() == ErrorCode.ERROR_CODE_OVERLOADED
        || (hasNoResponse() && !sent);
  }

  /** Returns whether the request may have been executed, or may still be. */
  public boolean isOutcomeUnknown() {
    return detail.getCode() == ErrorCode.ERROR_CODE_OUTCOME_UNKNOWN || (hasNoResponse() && sent);
  }

  private boolean hasNoResponse() {
    return !isFromCoordinator()
        && (status == Status.Code.UNAVAILABLE
            || status == Status.Code.UNKNOWN
            || status == Status.Code.DEADLINE_EXCEEDED
            || status == Status.Code.CANCELLED);
  }

  boolean timedOut() {
    return !isFromCoordinator() && status == Status.Code.DEADLINE_EXCEEDED;
  }

  /** Returns whether the request was sent, but timed out without a response. */
  boolean timedOutAfterSend() {
    return sent && timedOut();
  }

  /** Converts this failure to the error that the caller gets if there is no further retry. */
  public CommandFailure toFailure() {
    return switch (detail.getCode()) {
      case ERROR_CODE_INVALID -> new CommandFailure(ExitCode.USAGE, messageWithField(), refusal());
      case ERROR_CODE_NOT_FOUND -> notFound(refusal(), listCommands());
      case ERROR_CODE_ALREADY_EXISTS, ERROR_CODE_PRECONDITION ->
          new CommandFailure(
              ExitCode.PRECONDITION, message() + "; for details, run: baton status", refusal());
      case ERROR_CODE_CONFLICT ->
          new CommandFailure(ExitCode.PRECONDITION, message() + conflictAdvice(), refusal());
      case ERROR_CODE_WRONG_CLUSTER ->
          CommandFailure.precondition(message() + "; check -e / BATON_ENDPOINTS");
      case ERROR_CODE_OVERLOADED ->
          new CommandFailure(
              ExitCode.FAILED,
              endpoint + " is overloaded and did not execute the request; retry later");
      case ERROR_CODE_NOT_LEADER ->
          new CommandFailure(
              ExitCode.NO_LEADER,
              detail.getAwaitsCluster()
                  ? endpoint + ": " + message()
                  : endpoint + " has no known leader; for details, run: baton status --local");
      case ERROR_CODE_OUTCOME_UNKNOWN -> unknownOutcome();
      case ERROR_CODE_COMPACTED ->
          new CommandFailure(
              ExitCode.FAILED,
              "COMPACTED: " + message() + "; to see the retained events, run: baton history");
      case ERROR_CODE_STALE_REQUEST ->
          new CommandFailure(
              ExitCode.FAILED,
              "the request is too old for the cluster to determine whether it was executed; before"
                  + " retrying, check: baton history");
      case ERROR_CODE_READ_ONLY ->
          new CommandFailure(
              ExitCode.FAILED,
              "the cluster is read-only because a disk is nearly full ("
                  + endpoint
                  + "); it hands over within seconds if another coordinator has room, so retry, or free up disk space");
      case ERROR_CODE_LIMIT -> new CommandFailure(ExitCode.FAILED, messageWithField());
      case ERROR_CODE_UNAUTHENTICATED, ERROR_CODE_DENIED, ERROR_CODE_UNSPECIFIED, UNRECOGNIZED ->
          failureFromStatus();
    };
  }

  private CommandFailure failureFromStatus() {
    return switch (status) {
      case UNAVAILABLE, DEADLINE_EXCEEDED, UNKNOWN, CANCELLED -> unknownOutcome();
      case PERMISSION_DENIED ->
          new CommandFailure(
              ExitCode.PERMISSION, "permission denied by " + endpoint + ": " + message());
      case UNAUTHENTICATED ->
          new CommandFailure(
              ExitCode.PERMISSION, "authentication failed at " + endpoint + ": " + message());
      case UNIMPLEMENTED ->
          new CommandFailure(
              ExitCode.FAILED,
              endpoint
                  + " does not support this request; check that it is a coordinator of the same"
                  + " version as this client");
      case INVALID_ARGUMENT -> CommandFailure.usage(message());
      case NOT_FOUND -> new CommandFailure(ExitCode.NOT_FOUND, message());
      case FAILED_PRECONDITION, ABORTED, ALREADY_EXISTS -> CommandFailure.precondition(message());
      default ->
          new CommandFailure(ExitCode.FAILED, endpoint + ": " + message() + " (" + status + ")");
    };
  }

  /**
   * Returns the subcommands that list the kind of object that was not found. Only coordinators are
   * identified by a field named {@code id}.
   */
  private String listCommands() {
    if (detail.getField().equals("revoke") || detail.getField().equals("token.name")) {
      return "baton access list";
    }

    return detail.getField().equals("id")
        ? "baton coordinator list"
        : "baton groups or baton members";
  }

  /**
   * Makes a call whose field {@code name} identifies an object within a group, and advises the
   * given command if there is no such object.
   */
  static <T> T listedBy(String listCommand, Supplier<T> call) {
    try {
      return call.get();
    } catch (CommandFailure failure) {
      throw failure
          .refusal()
          .filter(refusal -> failure.code() == ExitCode.NOT_FOUND && refusal.field().equals("name"))
          .map(refusal -> notFound(refusal, listCommand))
          .orElse(failure);
    }
  }

  private static CommandFailure notFound(CommandFailure.Refusal refusal, String listCommands) {
    return new CommandFailure(
        ExitCode.NOT_FOUND,
        refusal.message() + "; to list what exists, run: " + listCommands,
        refusal);
  }

  /**
   * Returns advice for a revision conflict. The messages of other conflicts already include advice.
   */
  private String conflictAdvice() {
    return detail.getField().equals("if_revision")
        ? "; read the group again (baton group describe) and retry with its current revision"
        : "";
  }

  /**
   * Returns the error for a command that a coordinator may have received, but whose outcome is
   * unknown.
   */
  CommandFailure unknownOutcome() {
    return new CommandFailure(
        ExitCode.OUTCOME_OPEN,
        "the request may have been executed ("
            + endpoint
            + ": "
            + unknownOutcomeReason()
            + "); before retrying, check: baton status, baton history");
  }

  /**
   * Returns why the outcome is unknown. The coordinator's own message is omitted, because its
   * advice to retry with the same request id is meant for programs.
   */
  private String unknownOutcomeReason() {
    return detail.getCode() == ErrorCode.ERROR_CODE_OUTCOME_UNKNOWN ? "outcome unknown" : message();
  }

  private CommandFailure.Refusal refusal() {
    return new CommandFailure.Refusal(detail.getField(), message());
  }

  private String messageWithField() {
    String field = detail.getField();
    return field.isEmpty()
        ? message()
        : FLAG_BY_FIELD.getOrDefault(field, field) + ": " + message();
  }

  /**
   * Returns a human-readable line: the coordinator's message, or else the description of the gRPC
   * status.
   */
  public String message() {
    return detail.getMessage().isEmpty() ? text : detail.getMessage();
  }
}
