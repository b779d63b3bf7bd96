package io.baton.jepsen.environment;

import io.baton.jepsen.machine.SmallDisk;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.jepsen.shim.Shim;
import io.baton.jepsen.shim.ShimControl;
import io.baton.jepsen.shim.ShimUnavailableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Manages the disks and clocks of the test hosts, and the faults injected into them. Hosts are
 * identified by name. One thread controls the faults. Any thread may convert times.
 */
public final class HostFaults implements AutoCloseable {
  private static final int DISK_MEGABYTES = 200;

  private final boolean canMount;
  private final Path tools = TemporaryDirectories.create("baton-tools.");
  private final Map<String, SmallDisk> disks = new ConcurrentHashMap<>();
  private final Map<String, ShimControl> shims = new ConcurrentHashMap<>();
  private final Optional<Shim> shim;
  private String shimUnavailableReason = "";

  /**
   * Creates an instance with no hosts.
   *
   * @param canMount whether this process is allowed to mount small disks
   */
  public HostFaults(boolean canMount) {
    this.canMount = canMount;
    this.shim = build();
  }

  private Optional<Shim> build() {
    try {
      return Optional.of(Shim.build(tools));
    } catch (ShimUnavailableException e) {
      shimUnavailableReason = String.valueOf(e.getMessage());
      return Optional.empty();
    }
  }

  /**
   * Creates a coordinator's data directory, and returns the environment variables for its process.
   */
  Map<String, String> coordinator(String host, Path directory) {
    try {
      Files.createDirectories(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (canMount) {
      disks.computeIfAbsent(host, h -> SmallDisk.mount(directory, DISK_MEGABYTES));
    }
    return environment(host, directory);
  }

  /** Returns the environment variables for an agent's process. */
  Map<String, String> agent(String host) {
    return environment(host, null);
  }

  private Map<String, String> environment(String host, @Nullable Path disk) {
    return shim.map(s -> shims.computeIfAbsent(host, h -> s.control(tools.resolve(h), disk)))
        .map(ShimControl::environment)
        .orElse(Map.of());
  }

  /** Returns whether coordinators have small disks that can be filled. */
  public boolean hasSmallDisks() {
    return canMount;
  }

  /** Returns the coordinator's small disk, if it has one. */
  public Optional<SmallDisk> disk(String host) {
    return Optional.ofNullable(disks.get(host));
  }

  /**
   * Returns the control for the host's fault injection shim, or empty if the shim is unavailable
   * (see {@link #shimUnavailableReason}).
   */
  public Optional<ShimControl> shim(String host) {
    return Optional.ofNullable(shims.get(host));
  }

  /** Returns why the shim is unavailable, or an empty string if it is available. */
  public String shimUnavailableReason() {
    return shimUnavailableReason;
  }

  /** Converts a time on the host's clock to this process's clock. */
  long trueNanos(String host, long nanos) {
    return shim(host).map(s -> s.trueNanos(nanos)).orElse(nanos);
  }

  /** Removes a host permanently, and unmounts its disk. */
  void remove(String host) {
    SmallDisk disk = disks.remove(host);
    if (disk != null) {
      disk.close();
    }
  }

  /** Clears all disk and clock faults. */
  void heal() {
    disks.values().forEach(SmallDisk::empty);
    shims.values().forEach(ShimControl::reset);
  }

  /** Unmounts the disks and deletes the shim. The hosts' processes must have exited. */
  @Override
  public void close() {
    disks.values().forEach(SmallDisk::close);
    TemporaryDirectories.delete(tools);
  }
}
