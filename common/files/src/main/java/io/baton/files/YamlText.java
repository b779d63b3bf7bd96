package io.baton.files;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;

/**
 * The text of a YAML file, which is never rewritten.
 *
 * <p>Characters that a reader cannot tell from a space, or cannot see at all, are refused outside
 * comments, and so are typographic quotes around a value. They usually come from a web page. Taking
 * them literally would not be safe either: release 0.6.0 replaced or removed them, so a
 * coordinator's data can be in a directory whose name lacks them. An escape sequence is never
 * refused.
 */
public final class YamlText {
  private static final Pattern TYPOGRAPHIC_QUOTES =
      Pattern.compile("[\u201c\u201d\u201e\u00ab\u2018].*[\u201c\u201d\u00bb\u2019]");

  /** Ends the parsing of a file. */
  static final class RefusedCharacterException extends RuntimeException {
    private final String origin;

    RefusedCharacterException(String origin, String problem) {
      super(problem);
      this.origin = origin;
    }

    String origin() {
      return origin;
    }
  }

  private final String name;
  private final String text;

  // The most recently located mark, so that a file with many values is not scanned for each.
  private int markCodePoints;
  private int markOffset;

  YamlText(String name, String text) {
    this.name = name;
    this.text = text;
  }

  /**
   * Decodes a YAML or JSON file. It is UTF-8, unless a byte order mark says otherwise.
   *
   * @param name the file name to use in the error message
   * @throws InvalidSettingsException with the position of the first invalid byte
   */
  public static String decode(String name, byte[] bytes) throws InvalidSettingsException {
    YamlUnicodeReader reader = new YamlUnicodeReader(new ByteArrayInputStream(bytes));
    StringWriter text = new StringWriter(bytes.length);
    try (reader) {
      reader.transferTo(text);
      return text.toString();
    } catch (IOException invalid) {
      String marked = new String(bytes, reader.getEncoding());
      throw new InvalidSettingsException(
          List.of(
              "%s: contains a character that is not valid %s: save the file as UTF-8"
                  .formatted(
                      new YamlText(name, marked).position(Math.max(0, marked.indexOf('\ufffd'))),
                      reader.getEncoding())));
    }
  }

  /**
   * Returns whether the value has a character or quotes that a file may contain only on purpose.
   */
  public static boolean isEasilyMistaken(String value) {
    return value.chars().anyMatch(YamlText::isHidden)
        || TYPOGRAPHIC_QUOTES.matcher(value).matches();
  }

  /** Returns whether a value can contain the character only as an escape sequence. */
  public static boolean isHidden(int c) {
    return switch (c) {
      case 0xa0, 0x200e, 0x200f, 0x202f, 0x205f, 0x2060, 0x3000, 0xfeff -> true;
      default -> c >= 0x2000 && c <= 0x200b;
    };
  }

  /**
   * Refuses control characters, and the hidden characters that cannot be in a comment. Call it
   * before parsing, because the parser's error would not name the cause.
   */
  void checkCharacters() {
    boolean mayBeComment = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '#' || c == '\n' || c == '\r') {
        mayBeComment = c == '#';
      } else if (Character.isISOControl(c) && c != '\t' && c != 0x85) {
        String advice = c == 0 ? ": save the file as UTF-8" : "";
        throw refusal(i, "contains a control character (U+%04X)%s".formatted((int) c, advice));
      } else if (!mayBeComment && isHidden(c)) {
        throw hiddenCharacter(i);
      }
    }
  }

  /** Refuses typographic quotes, and hidden characters after a {@code #} that began no comment. */
  void checkValue(ScalarEvent value) {
    if (value.isPlain() && TYPOGRAPHIC_QUOTES.matcher(value.getValue()).matches()) {
      throw refusal(
          offsetOf(value.getStartMark().orElseThrow()),
          "the value is in typographic quotes: replace them with \", or put ' around them to keep"
              + " them");
    }
    if (value.getValue().chars().anyMatch(YamlText::isHidden)) {
      int start = offsetOf(value.getStartMark().orElseThrow());
      int end = offsetOf(value.getEndMark().orElseThrow());
      for (int i = start; i < end; i++) {
        if (isHidden(text.charAt(i))) {
          throw hiddenCharacter(i);
        }
      }
    }
  }

  private int offsetOf(Mark mark) {
    markOffset = text.offsetByCodePoints(markOffset, mark.getIndex() - markCodePoints);
    markCodePoints = mark.getIndex();
    return markOffset;
  }

  private RefusedCharacterException hiddenCharacter(int offset) {
    int c = text.charAt(offset);
    String advice = Character.isSpaceChar(c) ? "replace it with a plain space" : "delete it";
    return refusal(
        offset,
        "contains U+%04X (%s): %s, or write \\u%04x in double quotes to keep it"
            .formatted(c, Character.getName(c), advice, c));
  }

  private RefusedCharacterException refusal(int offset, String problem) {
    return new RefusedCharacterException(position(offset), problem);
  }

  private String position(int offset) {
    int line = 1;
    int lineStart = 0;
    for (int i = 0; i < offset; i++) {
      char c = text.charAt(i);
      if (c == '\n' || (c == '\r' && text.charAt(i + 1) != '\n')) {
        line++;
        lineStart = i + 1;
      }
    }
    return name + ":" + line + ":" + (text.codePointCount(lineStart, offset) + 1);
  }
}
