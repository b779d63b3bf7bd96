package io.baton.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.tls.TerminalText;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The response of a {@link Route}: a status, headers and a body. Immutable. */
public final class RouteResponse {
  private final int status;
  private final Map<String, String> headers;
  private final byte[] body;
  private final Optional<Consumer<ResponseStream>> stream;

  private RouteResponse(
      int status,
      Map<String, String> headers,
      byte[] body,
      Optional<Consumer<ResponseStream>> stream) {
    this.status = status;
    this.headers = headers;
    this.body = body;
    this.stream = stream;
  }

  /** Creates a response. The array is not copied and must not be modified afterwards. */
  public static RouteResponse of(int status, String contentType, byte[] body) {
    return new RouteResponse(status, Map.of("content-type", contentType), body, Optional.empty());
  }

  /** Creates a response with a JSON body. */
  public static RouteResponse json(int status, String json) {
    return of(status, "application/json", TerminalText.escapeLines(json).getBytes(UTF_8));
  }

  /**
   * Creates a 200 response whose body streams until either side closes it. The client receives a
   * 503 instead if the port has too many open streams.
   *
   * @param onOpen called once on the port's thread; after a 503 it receives a stream on which all
   *     writes fail
   */
  public static RouteResponse stream(String contentType, Consumer<ResponseStream> onOpen) {
    return new RouteResponse(
        200, Map.of("content-type", contentType), new byte[0], Optional.of(onOpen));
  }

  /** Returns a copy with the given header, replacing any header of the same name. */
  public RouteResponse withHeader(String name, String value) {
    Map<String, String> copy = new HashMap<>(headers);
    copy.put(name.toLowerCase(Locale.ROOT), value);
    return new RouteResponse(status, Map.copyOf(copy), body, stream);
  }

  /** Returns the HTTP status code. */
  public int status() {
    return status;
  }

  /** Returns the headers by lower-case name. */
  public Map<String, String> headers() {
    return headers;
  }

  /** Returns the body, decoded as UTF-8. */
  public String text() {
    return new String(body, UTF_8);
  }

  Optional<Consumer<ResponseStream>> onOpen() {
    return stream;
  }

  byte[] body() {
    return body;
  }
}
