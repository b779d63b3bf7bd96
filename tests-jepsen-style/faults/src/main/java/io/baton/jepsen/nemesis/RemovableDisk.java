package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.machine.SmallDisk;
import io.baton.jepsen.machine.TemporaryDirectories;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * Exchanges a coordinator's disk with a spare one, which is empty at first. Each exchange kills the
 * coordinator and starts it again.
 */
final class RemovableDisk implements AutoCloseable {
  private final TestEnvironment env;
  private final int index;
  private final Path mounted;
  private Path spare = newDirectory();

  RemovableDisk(TestEnvironment env, int index) {
    this.env = env;
    this.index = index;
    this.mounted = env.cluster().dataDirectory(index);
  }

  private static Path newDirectory() {
    return TemporaryDirectories.create("baton-spare-disk.");
  }

  /** Restarts the coordinator on the spare disk. Its current disk becomes the spare. */
  void exchange() {
    env.coordinators()
        .changeFiles(() -> {
          env.coordinators().kill9(index);
          env.machine(env.cluster().id(index)).smallDisk().ifPresent(SmallDisk::empty);
          Path removed = newDirectory();
          TemporaryDirectories.moveContents(mounted, removed);
          TemporaryDirectories.moveContents(spare, mounted);
          TemporaryDirectories.delete(spare);
          spare = removed;
          env.coordinators().ensureRunning(index);
        });
  }

  /** Restarts the coordinator on an empty disk. Its current disk becomes the spare. */
  void wipe() {
    TemporaryDirectories.delete(spare);
    spare = newDirectory();
    exchange();
  }

  /** Returns the id of the mounted data directory, if a leader has admitted it as a replacement. */
  Optional<String> admittedDirectory() {
    Properties marker = new Properties();
    try (Reader reader = Files.newBufferedReader(mounted.resolve("baton.marker"))) {
      marker.load(reader);
    } catch (NoSuchFileException notStarted) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return marker.containsKey("generation")
        ? Optional.of(marker.getProperty("directory"))
        : Optional.empty();
  }

  /** Deletes the spare disk. */
  @Override
  public void close() {
    TemporaryDirectories.delete(spare);
  }
}
