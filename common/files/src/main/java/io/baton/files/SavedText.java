package io.baton.files;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Text as editors, shells and web pages leave it: in UTF-8 or UTF-16, with or without a mark of
 * that, with blanks that only look like one.
 *
 * <p>A byte that is no UTF-8 becomes a character of its own, which means nothing: in a comment it
 * does no harm, and where it matters its place is known ({@link #isForeign}).
 */
public final class SavedText {
  /** Of Unicode's private use. */
  private static final char FOREIGN = '\uf700';

  private SavedText() {}

  /** The text of a file; its lines and columns are the file's. */
  public static String decode(byte[] bytes) {
    Charset wide = wide(bytes);
    return clean(wide == null ? utf8(bytes) : new String(bytes, wide));
  }

  /** Blanks as they are typed, and nothing that can't be seen. */
  static String clean(String text) {
    return text.replaceAll("[\ufeff\u200b\u200e\u200f\u2060]", "")
        .replaceAll("[\u00a0\u2000-\u200a\u202f\u205f\u3000]", " ")
        .replaceAll("\u001a+\\s*$", "");
  }

  /** Whether some of it was written in another encoding, which nothing names. */
  static boolean isForeign(String text) {
    return text.chars().anyMatch(c -> c > FOREIGN && c <= FOREIGN + 0xff);
  }

  /** PowerShell writes UTF-16; without a mark every other byte of plain text is 0. */
  private static @Nullable Charset wide(byte[] bytes) {
    int first = bytes.length > 0 ? bytes[0] & 0xff : 'a';
    int second = bytes.length > 1 ? bytes[1] & 0xff : 'a';
    if ((first == 0xff && second == 0xfe) || (second == 0 && first != 0)) {
      return StandardCharsets.UTF_16LE;
    }
    return (first == 0xfe && second == 0xff) || (first == 0 && second != 0)
        ? StandardCharsets.UTF_16BE
        : null;
  }

  private static String utf8(byte[] bytes) {
    CharsetDecoder decoder =
        StandardCharsets.UTF_8
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPORT)
            .onUnmappableCharacter(CodingErrorAction.REPORT);
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length);
    CoderResult result = decoder.decode(in, out, true);
    while (result.isError()) {
      for (int i = 0; i < result.length(); i++) {
        out.put((char) (FOREIGN + (in.get() & 0xff)));
      }
      result = decoder.decode(in, out, true);
    }
    return out.flip().toString();
  }
}
