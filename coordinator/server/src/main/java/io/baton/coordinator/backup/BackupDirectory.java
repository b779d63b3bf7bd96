package io.baton.coordinator.backup;

import io.baton.coordinator.config.ServerConfig;
import io.baton.tls.PrivateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The directory of the scheduled backups. */
public final class BackupDirectory {
  private static final String TIME = "\\d{8}T\\d{6}Z\\.backup";

  private BackupDirectory() {}

  /** Returns how the names of this coordinator's backups begin. */
  public static String prefix(ServerConfig config) {
    return config.cluster() + "-" + config.node().id() + "-";
  }

  /** Returns this coordinator's newest backup of any cluster that had the configured name. */
  public static Optional<Path> newest(Path directory, ServerConfig config) throws IOException {
    return list(directory, Pattern.quote(prefix(config)) + "[^-]+-").stream().findFirst();
  }

  /** Returns the backups whose names match the pattern up to their time, newest first. */
  static List<Path> list(Path directory, String stemPattern) throws IOException {
    if (!Files.exists(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> String.valueOf(file.getFileName()).matches(stemPattern + TIME))
          .sorted(Comparator.comparing(BackupDirectory::timeOf).reversed())
          .toList();
    }
  }

  /** Makes an existing directory private, unless it has more than backups and their drafts. */
  static void restrict(Path directory) throws IOException {
    if (Files.isDirectory(directory)) {
      PrivateDirectory.restrictUnlessShared(
          directory, name -> name.matches(".*\\.backup|\\.baton-.*\\.tmp"));
    }
  }

  private static String timeOf(Path backup) {
    return backup.toString().substring(backup.toString().lastIndexOf('-'));
  }

  /** Returns why this process can neither write to the directory nor create it. */
  public static Optional<String> obstacle(Path directory) {
    Path existing = nearestExisting(directory);
    if (!Files.isDirectory(existing)) {
      return Optional.of(existing + " is not a directory");
    }
    return Files.isWritable(existing) && Files.isExecutable(existing)
        ? Optional.empty()
        : Optional.of(denial(directory, existing, System.getProperty("user.name")));
  }

  /**
   * Like {@link #obstacle(Path)}, but judges by the permissions for the owner of another file. Root
   * uses it to check on behalf of the coordinator's user.
   */
  public static Optional<String> obstacle(Path directory, PosixFileAttributes user)
      throws IOException {
    Path existing = nearestExisting(directory);
    PosixFileAttributes found = Files.readAttributes(existing, PosixFileAttributes.class);
    boolean mayWrite =
        found.owner().equals(user.owner())
            || found.permissions().contains(PosixFilePermission.GROUP_WRITE)
            || found.permissions().contains(PosixFilePermission.OTHERS_WRITE);
    return mayWrite
        ? obstacle(directory)
        : Optional.of(denial(directory, existing, user.owner().getName()));
  }

  private static String denial(Path directory, Path existing, String user) {
    return existing.equals(directory.toAbsolutePath())
        ? "%s is not writable for the user %s".formatted(directory, user)
        : "%s does not exist, and the user %s cannot create it".formatted(directory, user);
  }

  private static Path nearestExisting(Path directory) {
    Path existing = directory.toAbsolutePath();
    while (!Files.exists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    return existing;
  }
}
