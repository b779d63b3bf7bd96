package io.baton.jepsen.machine;

import io.baton.jepsen.net.FaultRepair;
import io.baton.testing.Need;
import io.baton.testing.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A file system on a loop device that can be frozen, as for a volume snapshot. Every write then
 * blocks, even one to a mapped page. Needs {@link Need#NAMESPACES} and {@link Need#VOLATILE_DISKS}.
 * A test can have one at a time.
 *
 * <p>A blocked process cannot be killed, so the sandbox thaws the disk if the test dies. If the
 * sandbox itself is killed, mount the loop device, and run {@code fsfreeze --unfreeze} on it.
 */
public final class FreezableDisk implements AutoCloseable {
  /** The mount point, which sandbox.sh also names. */
  private static final String ROOT = "/run/freezable";

  private final Map<Path, String> covered = new LinkedHashMap<>();
  private int copies;
  private FaultRepair thaw = FaultRepair.once(() -> {});

  /** Formats and mounts a sparse image of 2 GB in the directory. */
  public FreezableDisk(Path directory) {
    if (!Need.NAMESPACES.isMet()) {
      throw new IllegalStateException("a freezable disk needs @Requires(Need.NAMESPACES)");
    }
    String image = directory.resolve("freezable.img").toString();
    run("truncate", "--size=2G", image);
    Programs.run(directory, FileSystemType.EXT4.formatCommand(Path.of(image)));
    run("mkdir", "-p", ROOT);
    run("mount", "-o", "loop", image, ROOT);
  }

  /** Replaces an existing file or directory by a copy on this disk. */
  public void cover(Path path) {
    String copy = ROOT + "/" + ++copies;
    run("cp", "-a", path.toString(), copy);
    run("mount", "--bind", copy, path.toString());
    covered.put(path, copy);
  }

  /** Ends {@link #cover}, except for open files. A regular file keeps its latest content. */
  public void uncover(Path path) {
    String copy = covered.remove(path);
    if (copy != null) {
      run("umount", "--lazy", path.toString());
      if (Files.isRegularFile(path)) {
        run("cp", copy, path.toString());
      }
    }
  }

  /** Blocks all writes until the repair. */
  public FaultRepair freeze() {
    run("fsfreeze", "--freeze", ROOT);
    thaw = FaultRepair.once(() -> run("fsfreeze", "--unfreeze", ROOT));
    return thaw;
  }

  @Override
  public void close() {
    thaw.repair();
    List.copyOf(covered.keySet()).forEach(this::uncover);
    run("umount", "--lazy", ROOT);
  }

  private static void run(String... command) {
    Programs.run(Path.of("/"), List.of(command));
  }
}
