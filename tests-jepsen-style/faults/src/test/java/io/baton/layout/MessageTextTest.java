package io.baton.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the product decides by types and error codes, and not by the text of a message. It
 * finds the usual forms: a search for a literal phrase, and any search in the result of {@code
 * getMessage()}.
 */
final class MessageTextTest {
  private static final Path ROOT = Path.of("../..");
  private static final String SEARCH =
      "\\.(contains|startsWith|endsWith|indexOf|matches|equals|split|replaceFirst|compile)\\(";
  private static final String PHRASE = "\"[^\"\\n]*[a-z][a-z0-9]:? [A-Za-z|][^\"\\n]*\"";
  private static final Pattern MATCHES_TEXT =
      Pattern.compile(
          String.join(
              "|",
              SEARCH + "\\s*" + PHRASE,
              PHRASE + "\\.equals\\(",
              "[mM]essage(\\(\\)\\)?)?\\s*\\.(contains|startsWith|endsWith|indexOf|matches)\\("));

  /** These read the text of other software, which has no codes. */
  private static final List<String> FOREIGN_TEXT =
      List.of(
          "CallFailure", // Netty
          "ConfigurationLine", // the errors of postgres -C, only to name their line
          "FaultHandler", // the stack dumps of Python
          "HaproxyMaster",
          "HaproxySocket",
          "Leftovers", // the header of the file that Patroni writes
          "MetricsPage", // the JVM's name of a missing class
          "PendingWrite", // the titles of PostgreSQL's processes
          "Relay", // the operating system
          "Rewind", // pg_rewind
          "StatusText", // Netty
          "WorkerProcess", // the command line of a Python helper
          "YamlFile");

  /** These only add quotes or units to a message, and print any other wording as it is. */
  private static final List<String> FORMATTING = List.of("ClusterSubcommand", "GroupFile");

  @Test
  void noDecisionDependsOnTheTextOfAMessage() throws IOException {
    Set<String> matching = new TreeSet<>();
    for (Path file : ModuleLayoutTest.mainSources()) {
      if (isProductSource(file) && MATCHES_TEXT.matcher(Files.readString(file)).find()) {
        matching.add(file.getFileName().toString().replace(".java", ""));
      }
    }

    assertThat(matching)
        .isNotEmpty()
        .isSubsetOf(Stream.concat(FOREIGN_TEXT.stream(), FORMATTING.stream()).toList());
  }

  private static boolean isProductSource(Path file) {
    return Stream.of("client", "common", "coordinator")
        .map(ROOT::resolve)
        .anyMatch(file::startsWith);
  }
}
