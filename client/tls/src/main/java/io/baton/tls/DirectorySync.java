package io.baton.tls;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Makes the entries of a directory durable, on systems that offer a way to do so. */
public final class DirectorySync {
  private DirectorySync() {}

  /**
   * Syncs the directory. Does nothing on Windows, where Java cannot open a directory. On every
   * other system a failure is thrown, because it may mean lost data.
   */
  public static void sync(Path directory) throws IOException {
    if (directory.getFileSystem().getSeparator().equals("\\")) {
      return;
    }
    try (FileChannel channel = FileChannel.open(directory)) {
      channel.force(true);
    }
  }
}
