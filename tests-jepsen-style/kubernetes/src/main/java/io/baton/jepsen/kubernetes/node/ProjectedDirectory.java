package io.baton.jepsen.kubernetes.node;

import com.google.protobuf.ByteString;
import io.baton.jepsen.machine.TemporaryDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directory of a ConfigMap, Secret or projected volume. It has a kubelet's layout: each entry
 * is a symbolic link through "..data", which an update replaces atomically.
 */
final class ProjectedDirectory {
  /** The content and permissions of a file. */
  record Entry(ByteString content, int mode) {}

  private final Path directory;
  private final @Nullable Long fsGroup;
  private Map<String, Entry> current = Map.of();
  private int version;

  ProjectedDirectory(Path directory, @Nullable Long fsGroup) {
    this.directory = directory;
    this.fsGroup = fsGroup;
  }

  void update(Map<String, Entry> entries) throws IOException {
    if (version > 0 && entries.equals(current)) {
      return;
    }
    Path previous = directory.resolve(".." + version++);
    Path data = Files.createDirectories(directory.resolve(".." + version));
    for (var entry : entries.entrySet()) {
      Path file = data.resolve(entry.getKey());
      Files.createDirectories(file.getParent());
      Files.write(file, entry.getValue().content().toByteArray());
      Files.setAttribute(file, "unix:mode", entry.getValue().mode() | (fsGroup == null ? 0 : 0440));
      Files.setAttribute(file, "unix:gid", fsGroup == null ? 0 : fsGroup.intValue());
    }
    Path link = Files.createSymbolicLink(directory.resolve("..data_tmp"), data.getFileName());
    Files.move(link, directory.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
    for (String path :
        Stream.concat(current.keySet().stream(), entries.keySet().stream()).toList()) {
      Path name = Path.of(path).getName(0);
      if (!Files.exists(data.resolve(name))) {
        Files.deleteIfExists(directory.resolve(name));
      } else if (!Files.isSymbolicLink(directory.resolve(name))) {
        Files.createSymbolicLink(directory.resolve(name), Path.of("..data").resolve(name));
      }
    }
    TemporaryDirectories.delete(previous);
    current = entries;
  }
}
