package io.baton.testing;

import java.nio.file.Files;
import java.nio.file.Path;

/** The directories that tests use outside of their own module. */
public final class Checkout {
  private Checkout() {}

  /** Returns the top of the source tree that contains the working directory. */
  public static Path root() {
    Path start = Path.of(System.getProperty("baton.root", "")).toAbsolutePath().normalize();
    for (Path directory = start; directory != null; directory = directory.getParent()) {
      if (Files.exists(directory.resolve("tests-jepsen-style/prove/pom.xml"))) {
        return directory;
      }
    }
    throw new IllegalStateException(start + " is not in Baton's source tree; set -Dbaton.root");
  }

  /** Returns the directory for downloaded programs and built releases, which all clones share. */
  public static Path cache() {
    String base = System.getenv("XDG_CACHE_HOME");
    return (base == null ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(base))
        .resolve("baton-tests");
  }

  /**
   * Returns the directory for downloaded programs that run as another user, who may not be able to
   * enter the home directory. Only root can write to it.
   */
  public static Path systemCache() {
    return Path.of("/var/cache/baton-tests");
  }
}
