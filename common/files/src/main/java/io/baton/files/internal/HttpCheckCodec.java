package io.baton.files.internal;

import io.baton.proto.v1.Check;
import io.baton.proto.v1.HttpCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Converts an {@code http} check to and from its target: the URL, then its {@link HttpOptions}. */
public final class HttpCheckCodec {
  private static final List<GroupKey> KEYS =
      GroupKey.in(GroupKey.Section.CHECK).stream()
          .filter(key -> key.field().startsWith("http.") && key != GroupKey.HTTP)
          .toList();

  private HttpCheckCodec() {}

  public static List<String> target(HttpCheck http) {
    Check check = Check.newBuilder().setHttp(http).build();
    List<String> target = new ArrayList<>(List.of(http.getUrl()));
    for (GroupKey key : KEYS) {
      WireField.of(key).plainText(check).ifPresent(text -> target.add(key.key() + "=" + text));
    }
    // A name with = stays invalid, instead of giving its end to the value.
    new TreeMap<>(http.getHeadersMap())
        .forEach(
            (name, text) -> target.add(HttpOptions.HEADERS + name.replace('=', '?') + "=" + text));
    return target;
  }

  public static HttpCheck encode(List<String> target) {
    HttpOptions options = HttpOptions.in(target);
    Check.Builder check = Check.newBuilder();
    KEYS.forEach(key -> WireField.of(key).read(check, options.get(key)));
    return check
        .getHttpBuilder()
        .setUrl(target.getFirst())
        .putAllHeaders(options.headers())
        .build();
  }
}
