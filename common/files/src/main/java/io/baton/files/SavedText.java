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
 * Decodes text as editors, shells and web pages produce it: UTF-8 or UTF-16, with or without a byte
 * order mark, and possibly with invisible characters or Unicode spaces.
 *
 * <p>Each byte that is not valid UTF-8 is mapped to a private-use character. It is harmless in a
 * comment, and in a value it can be reported with its position (see {@link #hasInvalidBytes}).
 */
public final class SavedText {
  /** The start of the range in Unicode's private use area to which invalid bytes are mapped. */
  private static final char INVALID_BYTE_BASE = '\uf700';

  private SavedText() {}

  /** Decodes the contents of a file, preserving line and column positions. */
  public static String decode(byte[] bytes) {
    Charset utf16Charset = utf16Charset(bytes);
    return clean(utf16Charset == null ? decodeUtf8(bytes) : new String(bytes, utf16Charset));
  }

  /** Replaces Unicode spaces with plain spaces and removes invisible characters. */
  static String clean(String text) {
    if (isPlainAscii(text)) {
      return text;
    }
    return text.replaceAll("[\ufeff\u200b\u200e\u200f\u2060]", "")
        .replaceAll("[\u00a0\u2000-\u200a\u202f\u205f\u3000]", " ")
        .replaceAll("(?<!\u001a)\u001a++\\s*+$", "");
  }

  /** Returns whether the text has only printable ASCII, tabs and line breaks, as most files do. */
  static boolean isPlainAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c > '~' || (c < ' ' && c != '\n' && c != '\r' && c != '\t')) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether the text contains bytes that were not valid UTF-8, and so came from an unknown
   * encoding.
   */
  static boolean hasInvalidBytes(String text) {
    return text.chars().anyMatch(c -> c > INVALID_BYTE_BASE && c <= INVALID_BYTE_BASE + 0xff);
  }

  /**
   * Detects UTF-16, which PowerShell writes, and returns null for anything else. Without a byte
   * order mark, every second byte of ASCII text in UTF-16 is 0.
   */
  private static @Nullable Charset utf16Charset(byte[] bytes) {
    int first = bytes.length > 0 ? bytes[0] & 0xff : 'a';
    int second = bytes.length > 1 ? bytes[1] & 0xff : 'a';
    if ((first == 0xff && second == 0xfe) || (second == 0 && first != 0)) {
      return StandardCharsets.UTF_16LE;
    }
    return (first == 0xfe && second == 0xff) || (first == 0 && second != 0)
        ? StandardCharsets.UTF_16BE
        : null;
  }

  private static String decodeUtf8(byte[] bytes) {
    String text = new String(bytes, StandardCharsets.UTF_8);
    return text.indexOf('\ufffd') < 0 ? text : decodeInvalidUtf8(bytes);
  }

  private static String decodeInvalidUtf8(byte[] bytes) {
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
        out.put((char) (INVALID_BYTE_BASE + (in.get() & 0xff)));
      }
      result = decoder.decode(in, out, true);
    }
    return out.flip().toString();
  }
}
