import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.Set;

/**
 * Removes the native libraries of unsupported platforms from the RocksDB jar named by the first
 * argument. The JDK's zip file system copies the other entries without recompressing them, which is
 * several times faster than repacking the jar with a Maven plugin.
 */
final class TrimRocksDbJar {
  private static final Set<String> SUPPORTED =
      Set.of(
          "librocksdbjni-linux64.so",
          "librocksdbjni-linux64-musl.so",
          "librocksdbjni-linux-aarch64.so",
          "librocksdbjni-linux-aarch64-musl.so",
          "librocksdbjni-osx-x86_64.jnilib",
          "librocksdbjni-osx-arm64.jnilib",
          "librocksdbjni-win64.dll");

  public static void main(String[] args) throws IOException {
    Path jar = Path.of(args[0]);
    FileTime modified = Files.getLastModifiedTime(jar);
    Set<String> missing = new HashSet<>(SUPPORTED);
    try (FileSystem zip = FileSystems.newFileSystem(jar);
        DirectoryStream<Path> libraries =
            Files.newDirectoryStream(zip.getPath("/"), "librocksdbjni-*")) {
      for (Path library : libraries) {
        if (!missing.remove(library.getFileName().toString())) {
          Files.delete(library);
        }
      }
    }
    if (!missing.isEmpty()) {
      throw new IOException(jar + " does not contain " + missing + "; update TrimRocksDbJar");
    }
    // The JVM rejects an AppCDS archive if the modification time of a jar has changed.
    Files.setLastModifiedTime(jar, modified);
  }
}
