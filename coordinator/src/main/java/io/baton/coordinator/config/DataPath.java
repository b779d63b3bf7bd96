package io.baton.coordinator.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

/**
 * A resolved path from the configuration. {@code ~} is the user's home directory, and a relative path in the file is resolved against the file's directory, regardless of where the process was started. Earlier versions resolved both against the working directory, so that location is still used if only it contains data.
 * @param path the absolute path
 * @param warning a warning for the operator, or an empty string
 */
public record DataPath(Path path, String warning) {
  /**
   * The file that marks a coordinator's data directory.
   */
  private static final String MARKER = "baton.marker";

  /**
   * The directories against which paths are resolved.
   * @param file the directory of the configuration file
   * @param working the working directory
   * @param hasData tests whether a directory contains a coordinator's data
   */
  public record Places(Path home, Path file, Path working, Predicate<Path> hasData) {
    /**
     * Returns the directories of this process, for the given configuration file.
     */
    public static Places ofThisProcess(Path file) {
      Path working = Path.of("").toAbsolutePath();
      Path parent = working.resolve(file).normalize().getParent();
      return new Places(
          Path.of(System.getProperty("user.home")),
          parent == null ? working : parent,
          working,
          directory -> Files.exists(directory.resolve(MARKER)));
    }
  }

  static DataPath of(String text, boolean inFile, Places places) {
    Path before = places.working().resolve(text).normalize();
    Path now = text.matches("~(/.*)?") ? fromHome(text, places) : before;
    if (inFile && now.equals(before)) {
      now = places.file().resolve(text).normalize();
    }
    if (now.equals(before) || places.hasData().test(now) || !places.hasData().test(before)) {
      return new DataPath(now, "");
    }
    return new DataPath(
        before,
        "node.data-dir: '" + text + "' resolves to " + now + ", but the existing data is in " + before + ", which is used instead: configure that absolute path");
  }

  private static Path fromHome(String text, Places places) {
    return places.home().resolve(text.replaceFirst("~/*", "")).normalize();
  }
}
