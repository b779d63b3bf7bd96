package io.baton.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Objects;

/** A file that only its owner may read, and that is whole and durable when it has its name. */
public final class PrivateFile {
  private PrivateFile() {}

  /** What goes into it. */
  public interface Content {
    /** Writes all of it, or throws. */
    void writeTo(OutputStream out) throws IOException;
  }

  /**
   * Replaces the file, or leaves it as it was. One that was there hands its owner and permissions
   * on.
   */
  public static void write(Path file, Content content) throws IOException {
    Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw new IOException(file + " is no ordinary file");
    }
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
    }
    Path draft = Files.createTempFile(directory, ".baton-", ".tmp");
    try {
      try (FileOutputStream out = new FileOutputStream(draft.toFile())) {
        content.writeTo(out);
        out.getFD().sync();
      }
      inherit(draft, file);
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
      try (FileChannel names = FileChannel.open(directory)) {
        names.force(true);
      }
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /** The same for text. */
  public static void write(Path file, String text) throws IOException {
    write(file, out -> out.write(text.getBytes(UTF_8)));
  }

  private static void inherit(Path draft, Path file) throws IOException {
    PosixFileAttributeView view = Files.getFileAttributeView(draft, PosixFileAttributeView.class);
    if (view != null && Files.exists(file)) {
      PosixFileAttributes before = Files.readAttributes(file, PosixFileAttributes.class);
      view.setPermissions(before.permissions());
      view.setGroup(before.group());
      view.setOwner(before.owner());
    }
  }
}
