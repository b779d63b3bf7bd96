package io.baton.cli.install;

import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.run.unit.SystemdService;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The machine on which a bundle is installed.
 *
 * @param root the root of its file system
 * @param starts whether systemd is to start the service
 * @param startTimeout how long the service may take to start
 */
public record InstallTarget(Path root, boolean starts, Duration startTimeout) {
  /** Returns the location of an absolute path. */
  Path path(String absolute) {
    return root.resolve(absolute.substring(1));
  }

  /** Returns the variables in the environment file of a group's service. */
  public Map<String, String> variablesOf(String group) throws IOException {
    return EnvironmentFile.read(ServiceSetup.environmentFile(this, group)).variables();
  }

  /** Waits for any other installation to end. Closing the result lets the next one begin. */
  public Closeable lock() throws IOException {
    try {
      FileChannel channel =
          FileChannel.open(
              path("/run/baton-install.lock"),
              Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      var _ = channel.lock();
      return channel;
    } catch (AccessDeniedException e) {
      throw new CommandFailure(ExitCode.PERMISSION, "baton install needs root; use sudo");
    }
  }

  /** Fails if the service is to be started, and cannot be. */
  void requireStartable(SystemdService service) throws IOException, InterruptedException {
    if (starts && !SystemdService.isSystemdRunning()) {
      throw CommandFailure.precondition(
          "systemd is not running; to install only the files, add --no-start");
    }
    if (starts) {
      service.requireLoaded();
    }
  }

  UserPrincipal user(String name) throws IOException {
    try {
      return root.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(name);
    } catch (UserPrincipalNotFoundException e) {
      throw missing("user", name);
    }
  }

  GroupPrincipal group(String name) throws IOException {
    try {
      return root.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByGroupName(name);
    } catch (UserPrincipalNotFoundException e) {
      throw missing("group", name);
    }
  }

  private static CommandFailure missing(String kind, String name) {
    return new CommandFailure(
        ExitCode.NOT_FOUND,
        "this machine has no %s %2$s; create it with: useradd --system --user-group %2$s"
            .formatted(kind, name));
  }

  /** Creates a directory and its missing parents, which all users may enter whatever the umask. */
  static void createDirectories(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      createDirectories(Objects.requireNonNull(directory.getParent()));
      setMode(Files.createDirectory(directory), "rwxr-xr-x");
    }
  }

  /** Returns whether only root can read the file, which is so for one that was just created. */
  static boolean isPrivateToRoot(Path file) throws IOException {
    return Files.getAttribute(file, "unix:uid").equals(0)
        && PosixFilePermissions.toString(Files.getPosixFilePermissions(file)).equals("rw-------");
  }

  static void setMode(Path file, String mode) throws IOException {
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
  }

  static void setGroup(Path file, GroupPrincipal group, String mode) throws IOException {
    Files.getFileAttributeView(file, PosixFileAttributeView.class).setGroup(group);
    setMode(file, mode);
  }
}
