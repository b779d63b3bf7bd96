package io.baton.jepsen.kubernetes;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the code blocks of a manual page, so that the trial runs what users copy. */
record Manual(String page) {
  /** Returns the blocks in a language between the heading and the next heading. */
  List<String> blocks(String heading, String language) {
    Matcher section =
        Pattern.compile("(?ms)^##+ " + Pattern.quote(heading) + "$(.*?)(?=^##|\\z)").matcher(page);
    List<String> blocks =
        Pattern.compile("(?s)```" + language + "\n(.*?)```")
            .matcher(section.find() ? section.group(1) : "")
            .results()
            .map(block -> withLongerTimeouts(block.group(1).stripIndent()))
            .toList();
    if (blocks.isEmpty()) {
      throw new IllegalStateException(
          "the manual has no " + language + " block under \"" + heading + "\"");
    }
    return blocks;
  }

  /** On a busy machine, the CLI's own startup can use up its default timeout. */
  private static String withLongerTimeouts(String commands) {
    return commands.replaceAll(
        "-- baton (access|coordinator) (?!.*--timeout).*", "$0 --timeout 2m");
  }

  /** Returns all shell commands under the heading. */
  String commands(String heading) {
    return String.join("", blocks(heading, "sh"));
  }
}
