import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/**
 * Mirrors the distribution in the first argument to the directory in the second. It uses hard
 * links, which take no space. A symbolic link would break scripts that install with {@code cp -r}.
 */
final class MirrorDistribution {
  public static void main(String[] args) throws IOException {
    Path from = Path.of(args[0]);
    try (Stream<Path> entries = Files.list(from)) {
      // An AppCDS archive is valid only for the path at which it was built.
      for (Path entry : entries.filter(path -> !path.endsWith("archive")).toList()) {
        try (Stream<Path> files = Files.walk(entry)) {
          for (Path file : files.filter(Files::isRegularFile).toList()) {
            linkOrCopy(file, Path.of(args[1]).resolve(from.relativize(file)));
          }
        }
      }
    }
  }

  private static void linkOrCopy(Path file, Path mirror) throws IOException {
    Files.createDirectories(mirror.getParent());
    Files.deleteIfExists(mirror);
    try {
      Files.createLink(mirror, file);
    } catch (IOException | UnsupportedOperationException noHardLinks) {
      Files.copy(file, mirror, StandardCopyOption.COPY_ATTRIBUTES);
    }
  }
}
