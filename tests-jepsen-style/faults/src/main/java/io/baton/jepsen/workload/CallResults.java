package io.baton.jepsen.workload;

import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ErrorDetail;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import java.net.ConnectException;
import java.util.function.Supplier;

/** Classifies the outcome of a gRPC call as a {@link CallResult}. */
public final class CallResults {
  private static final Metadata.Key<ErrorDetail> DETAIL =
      Metadata.Key.of(
          "baton-error" + Metadata.BINARY_HEADER_SUFFIX,
          ProtoUtils.metadataMarshaller(ErrorDetail.getDefaultInstance()));

  private CallResults() {}

  /** Executes a blocking call and classifies its outcome. */
  public static <T> CallResult<T> call(Supplier<T> request) {
    try {
      return new CallResult.Done<>(request.get());
    } catch (StatusRuntimeException failure) {
      return classify(failure);
    }
  }

  private static <T> CallResult<T> classify(StatusRuntimeException failure) {
    ErrorDetail detail = detail(failure);
    return switch (detail.getCode()) {
      case ERROR_CODE_UNSPECIFIED, UNRECOGNIZED -> classifyWithoutDetail(failure);
      case ERROR_CODE_NOT_LEADER, ERROR_CODE_OVERLOADED, ERROR_CODE_READ_ONLY ->
          new CallResult.NotTried<>(detail.getCode().name());
      case ERROR_CODE_OUTCOME_UNKNOWN -> new CallResult.Unknown<>(detail.getCode().name());
      default -> new CallResult.Refused<>(detail.getCode());
    };
  }

  /**
   * Returns the error detail from the trailers, or the default instance if the coordinator sent
   * none.
   */
  static ErrorDetail detail(StatusRuntimeException failure) {
    Metadata trailers = failure.getTrailers();
    ErrorDetail detail = trailers == null ? null : trailers.get(DETAIL);
    return detail == null ? ErrorDetail.getDefaultInstance() : detail;
  }

  static boolean isCompacted(StatusRuntimeException failure) {
    return detail(failure).getCode() == ErrorCode.ERROR_CODE_COMPACTED;
  }

  private static <T> CallResult<T> classifyWithoutDetail(StatusRuntimeException failure) {
    Status status = failure.getStatus();
    for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
      if (cause instanceof ConnectException) {
        return new CallResult.NotTried<>("connection refused");
      }
    }
    return new CallResult.Unknown<>(status.getCode().name());
  }
}
