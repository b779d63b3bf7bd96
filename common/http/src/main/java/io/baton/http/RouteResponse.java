package io.baton.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** What a {@link Route} answers: a status, headers and bytes. Immutable. */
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

  /** Of these bytes, which nobody may change afterwards. */
  public static RouteResponse of(int status, String contentType, byte[] body) {
    return new RouteResponse(status, Map.of("content-type", contentType), body, Optional.empty());
  }

  /** Of a text that is JSON. */
  public static RouteResponse json(int status, String json) {
    return of(status, "application/json", json.getBytes(UTF_8));
  }

  /**
   * A 200 whose body goes on until either side ends it; a 503 where the port has too many.
   *
   * @param opened called once, on the port's thread; after a 503 with an outlet that takes nothing
   */
  public static RouteResponse stream(String contentType, Consumer<ResponseStream> opened) {
    return new RouteResponse(
        200, Map.of("content-type", contentType), new byte[0], Optional.of(opened));
  }

  /** The same with that header, which replaces one of its name. */
  public RouteResponse with(String name, String value) {
    Map<String, String> more = new HashMap<>(headers);
    more.put(name.toLowerCase(Locale.ROOT), value);
    return new RouteResponse(status, Map.copyOf(more), body, stream);
  }

  /** Its HTTP status. */
  public int status() {
    return status;
  }

  /** By their names in lower case. */
  public Map<String, String> headers() {
    return headers;
  }

  /** The body, read as UTF-8. */
  public String text() {
    return new String(body, UTF_8);
  }

  Optional<Consumer<ResponseStream>> opened() {
    return stream;
  }

  byte[] body() {
    return body;
  }
}
