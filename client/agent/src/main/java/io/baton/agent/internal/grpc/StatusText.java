package io.baton.agent.internal.grpc;

import io.grpc.Status;
import java.util.StringJoiner;

/**
 * Formats a gRPC status as one line. {@code Status.toString} would include the stack trace of the
 * cause.
 */
public final class StatusText {
  private StatusText() {}

  /** Returns the status code, the description, and the message of the root cause. */
  public static String of(Status status) {
    StringJoiner parts = new StringJoiner(" ");
    parts.add(status.getCode().name());
    if (status.getDescription() != null) {
      parts.add(status.getDescription());
    }
    Throwable root = status.getCause();
    while (root != null && root.getCause() != null) {
      root = root.getCause();
    }
    if (root != null && root.getMessage() != null) {
      parts.add("(" + root.getMessage() + ")");
    }
    return parts.toString().replaceAll("\\s+", " ");
  }

  /**
   * Formats the status of a call to a coordinator. Adds a hint to check the port if the response
   * did not come from a coordinator's API.
   */
  public static String ofCoordinator(Status status) {
    String text = of(status);
    return status.getCode() == Status.Code.UNIMPLEMENTED || isNotHttp2(text)
        ? text + "; is this the API port?"
        : text;
  }

  /**
   * Returns whether the error shows that the server responded with HTTP/1, or did not start HTTP/2.
   */
  private static boolean isNotHttp2(String text) {
    return text.contains("http2 exception") || text.contains("HTTP/2");
  }
}
