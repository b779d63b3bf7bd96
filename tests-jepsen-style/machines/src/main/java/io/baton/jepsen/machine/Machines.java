package io.baton.jepsen.machine;

import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.net.LoopbackNetwork;
import io.baton.jepsen.net.NamespaceNetwork;
import io.baton.jepsen.net.TestNetwork;
import io.baton.jepsen.shim.Shim;
import io.baton.jepsen.shim.ShimControl;
import io.baton.jepsen.shim.ShimUnavailableException;
import io.baton.testing.Need;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The {@link Machine}s of one test, and their network. Thread-safe. */
public final class Machines implements AutoCloseable {
  private final Path directory;
  private final TestNetwork network;
  private final Map<String, Machine> machines = new LinkedHashMap<>();
  private final List<FaultRepair> repairs = new ArrayList<>();
  private final Map<String, String> variables = new ConcurrentHashMap<>();
  private @Nullable Shim shim;
  private @Nullable PowerSupply powerSupply;
  private boolean ownsDirectory;

  /**
   * Takes over a network that has no hosts.
   *
   * @param directory the directory for the machines' disks and logs, which the caller deletes
   */
  public Machines(Path directory, TestNetwork network) {
    this.directory = directory;
    this.network = network;
    // Servers such as PostgreSQL run as other users.
    setPermissions(directory, "rwxr-xr-x");
  }

  /** Uses network namespaces if the test runs in the sandbox, and the loopback interface if not. */
  public static Machines in(Path directory) {
    return new Machines(
        directory, Need.NAMESPACES.isMet() ? new NamespaceNetwork() : new LoopbackNetwork());
  }

  /** Like {@link #in}, in a temporary directory that {@link #close} deletes. */
  public static Machines temporary() {
    Machines machines = in(TemporaryDirectories.create("baton-machines."));
    machines.ownsDirectory = true;
    return machines;
  }

  /** Returns the machine of that name, and creates it on the first call. */
  public Machine machine(String name) {
    return get(name, network::agent);
  }

  /** Like {@link #machine}, but the machine's location has the ports for a coordinator. */
  public Machine coordinator(String name) {
    return get(name, network::coordinator);
  }

  private synchronized Machine get(String name, Function<String, ProcessLocation> placement) {
    Machine machine = machines.get(name);
    if (machine == null) {
      try {
        Path disk = Files.createDirectories(directory.resolve(name));
        machine = new Machine(name, this, placement.apply(name), disk);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      machines.put(name, machine);
    }
    return machine;
  }

  /** Returns all machines, in the order of their creation. */
  public synchronized List<Machine> all() {
    return List.copyOf(machines.values());
  }

  /** Returns the network, for the faults that {@link Machine} has no method for. */
  public TestNetwork network() {
    return network;
  }

  /** Sets an environment variable for all processes that are placed on a machine from now on. */
  public void setVariable(String name, String value) {
    variables.put(name, value);
  }

  Map<String, String> variables() {
    return variables;
  }

  /** Repairs all faults. It does not restart processes. */
  public void heal() {
    List<FaultRepair> pending;
    synchronized (this) {
      pending = List.copyOf(repairs);
      repairs.clear();
    }
    FaultRepair.all(pending).repair();
    network.heal();
    for (Machine machine : all()) {
      machine.smallDisk().ifPresent(SmallDisk::empty);
      machine.optionalShim().ifPresent(ShimControl::reset);
    }
  }

  /** Kills the machine's processes, unmounts its disk, and removes it from the network. */
  public void remove(Machine machine) {
    machine.killAll();
    machine.unmountDisk();
    network.remove(machine.name());
    synchronized (this) {
      machines.remove(machine.name());
    }
  }

  synchronized FaultRepair untilHealed(Runnable action) {
    FaultRepair repair = FaultRepair.once(action);
    repairs.add(repair);
    return repair;
  }

  synchronized PowerSupply powerSupply() {
    if (powerSupply == null) {
      powerSupply = new PowerSupply(directory);
    }
    return powerSupply;
  }

  synchronized ShimControl shimFor(String name, Path disk) {
    try {
      if (shim == null) {
        shim = Shim.build(directory);
      }
    } catch (ShimUnavailableException e) {
      throw new IllegalStateException("clock and disk faults: " + e.getMessage(), e);
    }
    Path file = directory.resolve(name + ".shim");
    ShimControl control = shim.control(file, disk);
    setPermissions(file, "rw-rw-rw-");
    return control;
  }

  private static void setPermissions(Path path, String permissions) {
    try {
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Removes all machines, and closes the network. */
  @Override
  public void close() {
    all().forEach(this::remove);
    if (powerSupply != null) {
      powerSupply.close();
    }
    network.close();
    if (ownsDirectory) {
      TemporaryDirectories.delete(directory);
    }
  }
}
