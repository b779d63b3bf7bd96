package io.baton.run.api.http;

import java.util.Locale;

/** The errors of the local API. Clients depend on their names and statuses. */
public enum ApiError {
  BAD_REQUEST(400),
  FORBIDDEN(403),
  NOT_FOUND(404),
  METHOD_NOT_ALLOWED(405),
  TIMEOUT(408),
  NOT_ACTIVE(409),
  LOCK_BUSY(409),
  ALREADY_RUN(409),
  NOT_DUE(409),
  GRANT_ENDED(410),
  BODY_NOT_ALLOWED(413),
  TOO_LARGE(431),
  UNAVAILABLE(503);

  private final int status;

  ApiError(int status) {
    this.status = status;
  }

  int status() {
    return status;
  }

  String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns this error with a message for people. */
  public Refusal because(String message) {
    return new Refusal(this, message);
  }
}
