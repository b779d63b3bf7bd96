package io.baton.run.api.http;

import com.google.gson.JsonObject;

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

  JsonObject body() {
    JsonObject body = new JsonObject();
    body.addProperty("error", error.code());
    body.addProperty("message", getMessage());
    return body;
  }
}
