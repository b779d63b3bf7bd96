package io.baton.run.recipe;

import io.baton.run.os.ClassLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Resolves the value of {@code --recipe} to an executable file. */
public final class RecipeLocator {
  private RecipeLocator() {}

  /**
   * Returns the file at a path that contains a slash, or else the shipped recipe with that name.
   *
   * @throws IllegalArgumentException if there is no such executable
   */
  public static Path locate(String nameOrPath) throws IOException {
    return locate(nameOrPath, shipped());
  }

  /** Returns the directory of the shipped recipes. */
  static Path shipped() {
    // This class is in a jar in the distribution's lib directory.
    return ClassLocation.of(RecipeLocator.class).resolveSibling("../recipes").normalize();
  }

  static Path locate(String nameOrPath, Path shipped) throws IOException {
    if (nameOrPath.contains("/")) {
      Path file = Path.of(nameOrPath);
      if (!isExecutableFile(file)) {
        String problem = Files.exists(file) ? " is not an executable file" : " does not exist";
        throw new IllegalArgumentException("--recipe: " + nameOrPath + problem);
      }
      return file.toAbsolutePath();
    }
    List<String> names = names(shipped);
    if (!names.contains(nameOrPath)) {
      throw new IllegalArgumentException(
          "--recipe: unknown recipe '"
              + nameOrPath
              + "'; use "
              + (names.isEmpty() ? "" : String.join(", ", names) + ", or ")
              + "a path with a slash, such as ./my-recipe");
    }
    return shipped.resolve(nameOrPath);
  }

  private static List<String> names(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(RecipeLocator::isExecutableFile)
          .map(file -> String.valueOf(file.getFileName()))
          .sorted()
          .toList();
    }
  }

  private static boolean isExecutableFile(Path file) {
    return Files.isRegularFile(file) && Files.isExecutable(file);
  }
}
