package io.baton.jepsen.machine;

import java.nio.file.Path;
import java.util.List;

/** A file system for {@link Machine#withVolatileDisk}, with its default journaling. */
public enum FileSystemType {
  EXT4,
  XFS;

  List<String> formatCommand(Path image) {
    return switch (this) {
      case EXT4 -> List.of("mkfs.ext4", "-q", "-b4096", "-Elazy_itable_init=0", image.toString());
      case XFS -> List.of("mkfs.xfs", "-q", "-ssize=512", image.toString());
    };
  }
}
