package io.baton.coordinator.ui;

import io.baton.http.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The page's files, from the jar. They tell nothing of the cluster, and are for anybody. */
final class PageFiles {
  private static final Pattern FILE = Pattern.compile("/ui/([a-z-]+\\.([a-z]+))");
  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "svg", "image/svg+xml");

  private PageFiles() {}

  /** Blocks for the disk. */
  static Reply answer(String method, String path) {
    if (!method.equals("GET") && !method.equals("HEAD")) {
      return Refusals.only("GET, HEAD");
    }
    if (path.equals("/ui")) {
      // Relative, as all of the page's links are: a proxy may have put it below a path of its own.
      return Reply.of(302, "text/plain", new byte[0]).with("location", "ui/");
    }
    Matcher file = FILE.matcher(path.equals("/ui/") ? "/ui/index.html" : path);
    String type = file.matches() ? TYPES.get(file.group(2)) : null;
    if (type == null) {
      return missing();
    }
    try (InputStream bytes = PageFiles.class.getResourceAsStream(file.group(1))) {
      return bytes == null ? missing() : Reply.of(200, type, bytes.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Reply missing() {
    return Refusals.of(404, "no such file");
  }
}
