package io.baton.cli.reference;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a {@code .proto} file into statements and blocks with their comments. The compiled
 * descriptors cannot be used instead, because they contain no comments.
 */
final class ProtoParser {
  static final Path API = Repository.ROOT.resolve("proto/src/main/protobuf/baton/v1");

  /** Matches a comment line, a blank line, the end of a block, or a declaration. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "//(?<comment>.*)|(?<blank>\\n *(?=\\n))|(?<close>})"
              + "|(?<declaration>\\w(?:\"[^\"]*\"|[^;{\"])*+)(?<end>[;{])(?: *//(?<trailing>.*))?");

  private final Matcher tokens;

  private ProtoParser(String text) {
    tokens = TOKEN.matcher(text);
  }

  static List<ProtoElement> parse(Path file) {
    return new ProtoParser(Repository.read(file)).block();
  }

  private List<ProtoElement> block() {
    List<ProtoElement> elements = new ArrayList<>();
    List<String> comment = new ArrayList<>();
    while (tokens.find() && tokens.group("close") == null) {
      if (tokens.group("comment") != null) {
        comment.add(tokens.group("comment"));
      } else if (tokens.group("declaration") != null) {
        elements.add(declaration(comment));
        comment.clear();
      } else if (!comment.isEmpty()) {
        elements.add(new ProtoElement("", unwrap(comment), List.of()));
        comment.clear();
      }
    }
    return List.copyOf(elements);
  }

  private ProtoElement declaration(List<String> leading) {
    List<String> comment = new ArrayList<>(leading);
    if (tokens.group("trailing") != null) {
      comment.add(tokens.group("trailing"));
    }
    String declaration = tokens.group("declaration").replaceAll("\\s+", " ").strip();
    List<ProtoElement> children = tokens.group("end").equals("{") ? block() : List.of();
    return new ProtoElement(declaration, unwrap(comment), children);
  }

  /** Joins wrapped comment lines. Paragraphs and list items keep their line breaks. */
  private static String unwrap(List<String> lines) {
    String text = String.join("\n", lines.stream().map(String::strip).toList());
    return Markdown.escape(text.replaceAll("(?<!\\n)\\n(?!\\n|- |\\d+\\. )", " "));
  }
}
