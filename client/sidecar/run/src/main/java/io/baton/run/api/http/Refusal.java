package io.baton.run.api.http;

/** Ends a request with an error response. It has no stack trace, because refusals are routine. */
public final class Refusal extends Exception {
  private final ApiError error;

  Refusal(ApiError error, String message) {
    super(message, null, false, false);
    this.error = error;
  }

  int status() {
    return error.status();
  }

  Json body() {
    return new Json().put("error", error.code()).put("message", String.valueOf(getMessage()));
  }
}
