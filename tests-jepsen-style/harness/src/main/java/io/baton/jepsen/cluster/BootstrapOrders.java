package io.baton.jepsen.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipFile;

/** Orders a bootstrap as {@code baton install} does, with a file in the data directory. */
final class BootstrapOrders {
  private static final String DISK_PACKAGE = "io/baton/coordinator/disk/";

  private BootstrapOrders() {}

  /** Gives the order, unless the directory has been used, or the distribution takes none. */
  static void give(Path home, Path dataDirectory) {
    try {
      if (!Files.exists(dataDirectory.resolve("baton.marker")) && !predatesOrders(home)) {
        Files.writeString(Files.createDirectories(dataDirectory).resolve("baton.bootstrap"), "");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Such a coordinator bootstraps by itself, and refuses a new directory that has the file. */
  private static boolean predatesOrders(Path home) throws IOException {
    Path lib = home.resolve("lib");
    if (!Files.isDirectory(lib)) {
      return false; // A test's wrapper around the current launcher.
    }
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(lib, "*baton*.jar")) {
      for (Path file : jars) {
        try (ZipFile jar = new ZipFile(file.toFile())) {
          if (jar.getEntry(DISK_PACKAGE + "DataDirectory.class") != null) {
            return jar.getEntry(DISK_PACKAGE + "BootstrapOrder.class") == null;
          }
        }
      }
      return false;
    }
  }
}
