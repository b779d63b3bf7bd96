package io.baton.agent.internal.identity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/**
 * Computes an identity, {@code machine:boot:device:inode}, that distinguishes a file from every
 * other file, including its copies.
 */
final class FileIdentity {
  /**
   * The file systems whose sockets and inode numbers are reliable, because a single kernel manages
   * them.
   */
  private static final Set<String> LOCAL =
      Set.of(
          "ext2",
          "ext3",
          "ext4",
          "xfs",
          "btrfs",
          "zfs",
          "tmpfs",
          "f2fs",
          "jfs",
          "reiserfs",
          "bcachefs",
          "overlay");

  private static final Path MACHINE_ID = Path.of("/etc/machine-id");
  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  private FileIdentity() {}

  /**
   * Returns the identity of an existing file, or an empty string if it cannot be determined or the
   * file system is not local.
   */
  static String of(Path file) throws IOException {
    if (!Files.isReadable(BOOT_ID) || !isLocal(Files.getFileStore(file).type())) {
      return "";
    }
    String machine = Files.isReadable(MACHINE_ID) ? readTrimmed(MACHINE_ID) : "";
    return machine
        + ":"
        + readTrimmed(BOOT_ID)
        + ":"
        + Files.getAttribute(file, "unix:dev")
        + ":"
        + Files.getAttribute(file, "unix:ino");
  }

  static boolean isLocal(String fileSystemType) {
    return LOCAL.contains(fileSystemType);
  }

  private static String readTrimmed(Path file) throws IOException {
    return Files.readString(file).strip();
  }
}
