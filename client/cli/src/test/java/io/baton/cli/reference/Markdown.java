package io.baton.cli.reference;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds a Markdown page from headings, paragraphs, tables and code blocks. */
final class Markdown {
  /** Matches a code span, a shell variable, or a character that Markdown would interpret. */
  private static final Pattern SPECIAL = Pattern.compile("(`[^`]+`)|(\\$[A-Z_]+)|[*<\\[]");

  private final StringBuilder page = new StringBuilder();

  /** Starts a page with its title, its introduction, and a note on how to regenerate it. */
  static Markdown page(String title, String introduction, String source) {
    return new Markdown()
        .heading(1, title)
        .paragraph(introduction)
        .paragraph(
            "This page is generated from %s. To change it, edit the source and run `scripts/update-reference`."
                .formatted(source));
  }

  Markdown heading(int level, String title) {
    return paragraph("#".repeat(level) + " " + title);
  }

  /** Appends text that is already Markdown. Blank text is skipped. */
  Markdown paragraph(String text) {
    if (!text.isBlank()) {
      page.append(page.isEmpty() ? "" : "\n").append(text.strip()).append('\n');
    }
    return this;
  }

  Markdown codeBlock(String text) {
    return paragraph("```text\n" + text.stripTrailing() + "\n```");
  }

  /** Appends a table, unless it has no rows. */
  Markdown table(List<String> header, List<List<String>> rows) {
    StringBuilder table = new StringBuilder(row(header));
    table.append("| --- ".repeat(header.size())).append("|\n");
    rows.forEach(cells -> table.append(row(cells)));
    return rows.isEmpty() ? this : paragraph(table.toString());
  }

  private static String row(List<String> cells) {
    StringBuilder row = new StringBuilder("|");
    for (String cell : cells) {
      String text = cell.replace("|", "\\|").replaceAll("\n+", "<br>");
      row.append(text.isEmpty() ? " |" : " " + text + " |");
    }
    return row.append('\n').toString();
  }

  /** Returns a code span, or an empty string if the text is empty. */
  static String code(String text) {
    return text.isEmpty() ? "" : "`" + text + "`";
  }

  /** Returns a link to a heading on the same page. */
  static String link(String heading) {
    String anchor = heading.toLowerCase(Locale.ROOT).replace(".", "").replace(' ', '-');
    return "[" + heading + "](#" + anchor + ")";
  }

  /** Escapes plain text so that it renders literally. Code spans are kept. */
  static String escape(String text) {
    return SPECIAL
        .matcher(text)
        .replaceAll(match -> {
          if (match.group(1) != null) {
            return Matcher.quoteReplacement(match.group());
          }
          return Matcher.quoteReplacement(
              match.group(2) != null ? code(match.group()) : "\\" + match.group());
        });
  }

  @Override
  public String toString() {
    return page.toString();
  }
}
