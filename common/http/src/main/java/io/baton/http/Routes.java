package io.baton.http;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The routes of a port, indexed by the first segment of the path. Thread-safe. */
final class Routes {
  private final Map<String, Route> byPath = new ConcurrentHashMap<>();

  void add(String path, Route route) {
    if (!path.matches("/[^/]*") || byPath.putIfAbsent(path, route) != null) {
      throw new IllegalArgumentException(
          path + " is not a single path segment, or already has a route");
    }
  }

  Optional<Route> find(URI page) {
    String path = String.valueOf(page.getPath());
    int end = path.indexOf('/', 1);
    return Optional.ofNullable(byPath.get(end < 0 ? path : path.substring(0, end)));
  }
}
