package io.baton.cli.reference;

import java.util.List;

/**
 * A statement or a block in a {@code .proto} file.
 *
 * @param declaration the text before the semicolon or brace, or an empty string for a comment that
 *     stands alone
 * @param comment the element's comment, as Markdown
 * @param children the contents of a block
 */
record ProtoElement(String declaration, String comment, List<ProtoElement> children) {
  /** Returns whether the declaration starts with the keyword, such as {@code message}. */
  boolean is(String keyword) {
    return declaration.startsWith(keyword + " ");
  }

  /** Returns the name of a service, message, enum or oneof. */
  String name() {
    return declaration.substring(declaration.indexOf(' ') + 1);
  }
}
