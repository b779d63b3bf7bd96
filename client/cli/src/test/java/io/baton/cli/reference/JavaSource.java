package io.baton.cli.reference;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** A Java source file, parsed by the JDK's compiler so that its formatting does not matter. */
final class JavaSource {
  private final CompilationUnitTree unit;
  private final Map<String, String> comments = new HashMap<>();
  private final List<String> strings = new ArrayList<>();

  private JavaSource(CompilationUnitTree unit, Trees trees) {
    this.unit = unit;
    new Collector(trees).scan(unit, null);
  }

  static JavaSource parse(Path file) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(null, Locale.ROOT, UTF_8)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(
                  null, files, null, List.of("-proc:none"), null, files.getJavaFileObjects(file));
      return new JavaSource(task.parse().iterator().next(), Trees.instance(task));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  CompilationUnitTree tree() {
    return unit;
  }

  /** Returns the values of all string literals. */
  List<String> strings() {
    return List.copyOf(strings);
  }

  /** Returns the first paragraph of an enum constant's Javadoc, as Markdown. */
  String summary(Enum<?> constant) {
    return summary(constant.getDeclaringClass().getSimpleName() + "." + constant.name());
  }

  /**
   * Returns the first paragraph of a Javadoc comment, as Markdown.
   *
   * @param name the simple name of a class, or {@code Class.field}
   * @throws IllegalStateException if there is no such comment
   */
  String summary(String name) {
    String comment = comments.get(name);
    if (comment == null) {
      throw new IllegalStateException(name + " needs a Javadoc comment for the reference pages");
    }
    return Markdown.escape(
        comment
            .replaceAll("\\s+", " ")
            .split("<p>| @(param|see|deprecated) ", 2)[0]
            .replaceAll("\\{@(?:code|link) #?([^}]*)}", "`$1`")
            .strip());
  }

  private final class Collector extends TreePathScanner<Void, Void> {
    private final Trees trees;

    Collector(Trees trees) {
      this.trees = trees;
    }

    @Override
    public Void visitClass(ClassTree type, Void unused) {
      collect(type.getSimpleName().toString(), getCurrentPath());
      return super.visitClass(type, null);
    }

    @Override
    public Void visitVariable(VariableTree field, Void unused) {
      if (getCurrentPath().getParentPath().getLeaf() instanceof ClassTree owner) {
        collect(owner.getSimpleName() + "." + field.getName(), getCurrentPath());
      }
      return super.visitVariable(field, null);
    }

    @Override
    public Void visitLiteral(LiteralTree literal, Void unused) {
      if (literal.getValue() instanceof String text) {
        strings.add(text);
      }
      return null;
    }

    private void collect(String name, TreePath path) {
      String comment = trees.getDocComment(path);
      if (comment != null) {
        comments.put(name, comment);
      }
    }
  }
}
