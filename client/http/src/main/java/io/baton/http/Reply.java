package io.baton.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** What a {@link Route} answers: a status, headers and bytes. Immutable. */
public final class Reply {
  private final int status;
  private final Map<String, String> headers;
  private final byte[] body;

  private Reply(int status, Map<String, String> headers, byte[] body) {
    this.status = status;
    this.headers = headers;
    this.body = body;
  }

  /** Of these bytes, which nobody may change afterwards. */
  public static Reply of(int status, String contentType, byte[] body) {
    return new Reply(status, Map.of("content-type", contentType), body);
  }

  /** Of a text that is JSON. */
  public static Reply json(int status, String json) {
    return of(status, "application/json", json.getBytes(UTF_8));
  }

  /** The same with that header, which replaces one of its name. */
  public Reply with(String name, String value) {
    Map<String, String> more = new HashMap<>(headers);
    more.put(name.toLowerCase(Locale.ROOT), value);
    return new Reply(status, Map.copyOf(more), body);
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

  byte[] body() {
    return body;
  }
}
