package io.baton.jepsen.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Renders a {@link RunTimeline} as a self-contained HTML page that needs no other files and no
 * network. The template is a class path resource. All text from the run is embedded as JSON, which
 * the page's script displays as text and never as HTML. Stateless.
 */
public final class HtmlReport {
  private static final List<String> SCRIPTS =
      List.of("text.js", "view.js", "picture.js", "page.js");

  private HtmlReport() {}

  /** Returns the page, which must be written as UTF-8. */
  public static String render(RunTimeline timeline) {
    String scripts = SCRIPTS.stream().map(HtmlReport::resource).collect(Collectors.joining("\n"));
    // Insert the data last, so that nothing in it is mistaken for a placeholder.
    return resource("report.html")
        .replace("{{style}}", resource("report.css"))
        .replace("{{script}}", scripts)
        .replace("{{data}}", TimelineJson.of(timeline));
  }

  private static String resource(String name) {
    try (InputStream in = HtmlReport.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException("missing resource " + name);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
