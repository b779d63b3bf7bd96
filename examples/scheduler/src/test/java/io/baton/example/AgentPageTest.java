package io.baton.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies that the Java examples in {@code docs/guides/java.md} compile exactly as they are shown.
 */
class AgentPageTest {
  // Tests run in the module's directory.
  private static final Path PAGE = Path.of("../../docs/guides/java.md");
  private static final Pattern JAVA = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

  /** The class template into which a code snippet is inserted for compilation. */
  private static final String SNIPPET_TEMPLATE =
      """
      import io.baton.agent.*;

      class Piece {
        interface Service { void start(long epoch); void stop(); }

        static void sendReminders(long epoch) {}

        static void of(Agent agent, AgentBuilder builder, Service service) {
          %s
        }
      }
      """;

  @TempDir private Path classes;

  @Test
  void theCompleteProgramCompiles() throws IOException {
    assertCompiles("Scheduler", findCodeBlock("public class Scheduler"));
  }

  @Test
  void theSnippetsCompile() throws IOException {
    assertCompiles(
        "Piece", SNIPPET_TEMPLATE.formatted("builder" + findCodeBlock("new RoleListener()") + ";"));
    assertCompiles("Piece", SNIPPET_TEMPLATE.formatted(findCodeBlock("agent.runIfActive(")));
  }

  /** Returns the page's only Java code block that contains the given text. */
  private static String findCodeBlock(String text) throws IOException {
    return JAVA.matcher(Files.readString(PAGE))
        .results()
        .map((MatchResult block) -> block.group(1))
        .filter(block -> block.contains(text))
        .reduce(
            (one, another) -> {
              throw new AssertionError("more than one code block contains " + text);
            })
        .orElseThrow(() -> new AssertionError("no code block contains " + text));
  }

  private void assertCompiles(String name, String source) {
    JavaFileObject file =
        new SimpleJavaFileObject(
            URI.create("string:///" + name + ".java"), JavaFileObject.Kind.SOURCE) {
          @Override
          public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return source;
          }
        };
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter diagnostics = new StringWriter();
    List<String> options =
        List.of(
            "-proc:none",
            "-d",
            classes.toString(),
            "-classpath",
            System.getProperty("java.class.path"));
    boolean compiled =
        compiler.getTask(diagnostics, null, null, options, null, List.of(file)).call();

    assertThat(compiled).as(diagnostics + "\n" + source).isTrue();
  }
}
