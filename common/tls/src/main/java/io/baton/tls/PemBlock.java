package io.baton.tls;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One block of a PEM file.
 *
 * @param label the type, such as {@code CERTIFICATE}
 * @param line the number of the BEGIN line
 * @param body the text up to the END line, or an empty string if another block begins first
 */
record PemBlock(String label, int line, String body) {
  /** Matches the end of a line, a comment, or the boundary of a block. */
  private static final Pattern TOKEN =
      Pattern.compile("(\\r\\n?|\\n)|#[^\\r\\n]*+|-----(BEGIN|END) ([A-Z0-9 ]++)-----");

  /**
   * Returns the blocks of a file. Ignores the text around them, blocks that are commented out, and
   * an unfinished last block.
   */
  static List<PemBlock> parse(String text) {
    List<PemBlock> blocks = new ArrayList<>();
    PemBlock open = null;
    int bodyStart = 0;
    int line = 1;
    Matcher token = TOKEN.matcher(text);
    while (token.find()) {
      if (token.group(1) != null) {
        line++;
      } else if ("BEGIN".equals(token.group(2))) {
        if (open != null) {
          blocks.add(open);
        }
        open = new PemBlock(token.group(3), line, "");
        bodyStart = token.end();
      } else if (open != null && "END".equals(token.group(2))) {
        blocks.add(new PemBlock(open.label, open.line, text.substring(bodyStart, token.start())));
        open = null;
      }
    }
    return blocks;
  }

  /**
   * Returns whether the label, or a header of the older key formats, says that a password is
   * needed.
   */
  boolean isEncrypted() {
    return label.startsWith("ENCRYPTED") || body.contains("Proc-Type:");
  }

  /** Decodes the body, or throws an {@link IllegalArgumentException}. */
  byte[] der() {
    return Base64.getMimeDecoder().decode(body);
  }
}
