package io.baton.run.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;

/** Formats responses. */
final class Responses {
  private Responses() {}

  static String noContent(boolean keepAlive) {
    return head(204, keepAlive) + "\r\n";
  }

  static String json(int status, JsonObject body, boolean keepAlive) {
    String text = body + "\n";
    return head(status, keepAlive)
        + "Content-Type: application/json\r\nContent-Length: "
        + text.getBytes(UTF_8).length
        + "\r\n\r\n"
        + text;
  }

  /**
   * Returns the start of a stream. It is not chunked, so that a client that has read the first line
   * has read every byte; see {@link Exchange#wasFirstLineUnread}.
   */
  static String stream(String firstLine) {
    return head(200, false) + "Content-Type: application/x-ndjson\r\n\r\n" + firstLine + "\n";
  }

  private static String head(int status, boolean keepAlive) {
    return "HTTP/1.1 "
        + HttpResponseStatus.valueOf(status)
        + (keepAlive ? "\r\n" : "\r\nConnection: close\r\n");
  }
}
