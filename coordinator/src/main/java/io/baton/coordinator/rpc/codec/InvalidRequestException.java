package io.baton.coordinator.rpc.codec;

/**
 * A message that can't be taken as it stands. Thrown by the codecs, answered with a status that
 * names the field.
 */
public final class InvalidRequestException extends RuntimeException {
  private final String field;

  private InvalidRequestException(String field, String message) {
    super(message, null, false, false);
    this.field = field;
  }

  /** A field whose value can't be taken; {@code field} is its proto path. */
  public static InvalidRequestException field(String field, String message) {
    return new InvalidRequestException(field, message);
  }

  public String field() {
    return field;
  }

  public String text() {
    return String.valueOf(getMessage());
  }
}
