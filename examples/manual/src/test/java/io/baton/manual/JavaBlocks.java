package io.baton.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Page;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Compiles the Java code blocks of a manual against this module's class path. */
final class JavaBlocks {
  private JavaBlocks() {}

  /**
   * Returns a source file for each block. A block that begins with an import must be complete. Any
   * other block may use the declarations in {@code surroundings}.
   */
  static List<JavaFileObject> of(List<Page> pages, String surroundings) {
    List<JavaFileObject> sources = new ArrayList<>();
    for (Page page : pages) {
      for (String block : page.blocks("java")) {
        String name = "example" + sources.size();
        String code = block.startsWith("import ") ? block : surroundings + asClass(block);
        sources.add(
            source(page.path().getFileName() + "/" + name, "package " + name + "; " + code));
      }
    }
    return sources;
  }

  /** Asserts that the sources compile, and returns the compiler's warnings. */
  static String compile(List<JavaFileObject> sources, Path classes) {
    StringWriter diagnostics = new StringWriter();
    List<String> options =
        List.of(
            "-proc:none",
            "-Xlint:deprecation",
            "-d",
            classes.toString(),
            "-classpath",
            System.getProperty("java.class.path"));

    boolean compiled =
        ToolProvider.getSystemJavaCompiler()
            .getTask(diagnostics, null, null, options, null, sources)
            .call();

    assertThat(compiled).as("%s", diagnostics).isTrue();
    return diagnostics.toString();
  }

  /** Wraps declarations, statements, or calls that continue an agent's builder. */
  private static String asClass(String block) {
    String code = block.strip().replace("{ ... }", "{}");
    if (code.startsWith(".")) {
      code = "builder" + code + "\n;";
    }
    if (!code.startsWith("@") && !code.startsWith("public ")) {
      code = "void example() throws Exception {\n" + code + "\n}";
    }
    return "abstract class Example extends Surroundings {\n" + code + "\n}";
  }

  static JavaFileObject source(String name, String code) {
    return new SimpleJavaFileObject(URI.create("string:///" + name), JavaFileObject.Kind.SOURCE) {
      @Override
      public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return code;
      }

      @Override
      public boolean isNameCompatible(String simpleName, JavaFileObject.Kind expected) {
        // The file is named after its page, but may contain any public class.
        return !simpleName.endsWith("-info");
      }
    };
  }
}
