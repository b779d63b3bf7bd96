package io.baton.compat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * Copies Java sources without the bodies of their methods. Tests can be compiled against such a
 * copy quickly, and with this version's generated classes, which the bodies may no longer fit.
 */
final class Declarations {
  private Declarations() {}

  /** Copies the sources from one source directory to another. */
  static void copy(Path from, Path to) throws IOException {
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files =
        javac.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      var sources = files.getJavaFileObjectsFromPaths(MavenModule.sourcesIn(from).values());
      JavacTask task =
          (JavacTask) javac.getTask(null, files, null, List.of("-proc:none"), null, sources);
      for (CompilationUnitTree unit : task.parse()) {
        Path copy = to.resolve(from.relativize(files.asPath(unit.getSourceFile())));
        Files.createDirectories(Objects.requireNonNull(copy.getParent()));
        Files.writeString(copy, withoutBodies(unit, Trees.instance(task).getSourcePositions()));
      }
    }
  }

  private static String withoutBodies(CompilationUnitTree unit, SourcePositions positions)
      throws IOException {
    TreeMap<Long, Long> bodies = new TreeMap<>();
    new TreeScanner<@Nullable Void, @Nullable Void>() {
      @Override
      public @Nullable Void visitMethod(MethodTree method, @Nullable Void unused) {
        // A constructor has no return type, and keeps its body for the call of super.
        if (method.getBody() != null && method.getReturnType() != null) {
          bodies.put(
              positions.getStartPosition(unit, method.getBody()),
              positions.getEndPosition(unit, method.getBody()));
        }
        return null;
      }
    }.scan(unit, null);
    StringBuilder text = new StringBuilder(unit.getSourceFile().getCharContent(true));
    bodies
        .descendingMap()
        .forEach((start, end) -> text.replace(start.intValue(), end.intValue(), "{ throw null; }"));
    return text.toString();
  }
}
