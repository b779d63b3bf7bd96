package io.baton.jepsen.workload;

import io.baton.proto.v1.ErrorCode;

/** The outcome of a request to one coordinator. */
public sealed interface CallResult<T> {
  /** The request succeeded with this response. */
  record Done<T>(T response) implements CallResult<T> {}

  /** The cluster rejected the request. */
  record Refused<T>(ErrorCode code) implements CallResult<T> {}

  /** The request was definitely not executed, and can be retried. */
  record NotTried<T>(String reason) implements CallResult<T> {}

  /** The request may have taken effect, or may still do so. */
  record Unknown<T>(String reason) implements CallResult<T> {}
}
