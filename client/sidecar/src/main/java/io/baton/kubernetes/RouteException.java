package io.baton.kubernetes;

import io.baton.kubernetes.RouteStatus.Result;

/** Reports that a route cannot or must not be updated. The message is meant for the operator. */
final class RouteException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final Result result;

  RouteException(Result result, String message) {
    super(message);
    this.result = result;
  }

  Result result() {
    return result;
  }
}
