package io.baton.tls;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Directory operations that differ between Windows and other systems. */
public final class Directories {
  private Directories() {}

  /** Returns whether the path belongs to a Windows file system. */
  public static boolean isOnWindows(Path path) {
    return path.getFileSystem().getSeparator().equals("\\");
  }

  /**
   * Syncs the directory. Does nothing on Windows, where Java cannot open a directory. On every
   * other system a failure is thrown, because it may mean lost data.
   */
  public static void sync(Path directory) throws IOException {
    if (isOnWindows(directory)) {
      return;
    }
    try (FileChannel channel = FileChannel.open(directory)) {
      channel.force(true);
    }
  }
}
