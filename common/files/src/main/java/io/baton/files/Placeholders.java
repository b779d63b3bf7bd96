package io.baton.files;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes placeholders that were meant to be replaced, but that Baton would take literally:
 * unsupported forms of variables, and the remains of templates.
 */
public enum Placeholders {
  /** The placeholders in a value that only Baton interprets. */
  IN_SETTING("\\$\\{|\\$\\([A-Z_]|^\\$[A-Z_][A-Z0-9_]*+(?![a-z])|\\{(?=\\{|% )|<no value>"),

  /**
   * The placeholders in a command. A shell or a program such as docker may interpret variables and
   * braces, so only the remains of Helm and Go templates are recognized.
   */
  IN_COMMAND("\\{\\{-? *+\\.(?:Values|Release|Chart)\\.|(?<![^=])<no value>$");

  static final String TEMPLATE_ERROR =
      "contains a template placeholder ({{ ... }} or <no value>): render the template with all of its values first";

  private final Pattern pattern;
  private final Pattern toEscape;

  Placeholders(String regex) {
    this.pattern = Pattern.compile(regex);
    this.toEscape = Pattern.compile("(?=\\$\\{|" + regex + ").");
  }

  /** Rejects a placeholder in the text. The message omits the text, which may be a secret. */
  void check(CharSequence text) {
    Matcher found = pattern.matcher(text);
    if (found.find()) {
      throw new IllegalArgumentException(
          found.group().startsWith("$")
              ? "contains an unsupported form of variable: write ${NAME} or ${NAME:-default}"
              : TEMPLATE_ERROR);
    }
  }

  /** Returns the text in a form that is read back literally, by all versions. */
  public String escape(String text) {
    return toEscape
        .matcher(text)
        .replaceAll(found -> {
          char first = found.group().charAt(0);
          String unsetVariable = first == '$' ? "DOLLAR" : "BRACKET";
          return Matcher.quoteReplacement("${" + unsetVariable + ":-" + first + "}");
        });
  }
}
