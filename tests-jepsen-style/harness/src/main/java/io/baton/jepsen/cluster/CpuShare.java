package io.baton.jepsen.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * Limits processes to a fraction of one core with a Linux control group (version 1 or 2). The group
 * has a high weight, so its processes get close to that fraction even on a busy machine. Requires
 * root.
 */
public final class CpuShare implements AutoCloseable {
  private static final Path GROUPS = Path.of("/sys/fs/cgroup");
  private static final int PERIOD_MICROS = 100_000;

  private final Path group;

  private CpuShare(Path group) {
    this.group = group;
  }

  /**
   * Creates a control group. Returns empty if this process lacks permission or control groups are
   * unavailable.
   */
  public static Optional<CpuShare> of(int percent) {
    boolean version1 = Files.exists(GROUPS.resolve("cpu/cpu.cfs_quota_us"));
    Path parent = version1 ? GROUPS.resolve("cpu") : GROUPS;
    CpuShare share = new CpuShare(parent.resolve("baton-" + UUID.randomUUID()));
    int quota = PERIOD_MICROS / 100 * percent;
    try {
      Files.createDirectory(share.group);
    } catch (IOException refused) {
      return Optional.empty();
    }
    try {
      if (version1) {
        share.write("cpu.cfs_period_us", "" + PERIOD_MICROS);
        share.write("cpu.cfs_quota_us", "" + quota);
        share.write("cpu.shares", "10240");
      } else {
        share.write("cpu.max", quota + " " + PERIOD_MICROS);
        share.write("cpu.weight", "1000");
      }
      return Optional.of(share);
    } catch (IOException refused) {
      share.close();
      return Optional.empty();
    }
  }

  /** Moves a process into the control group. Children that it starts later inherit the limit. */
  public void addProcess(long pid) {
    try {
      write("cgroup.procs", "" + pid);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void write(String file, String value) throws IOException {
    Files.writeString(group.resolve(file), value);
  }

  /** Deletes the control group. Its processes must have exited. */
  @Override
  public void close() {
    try {
      Files.delete(group);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
