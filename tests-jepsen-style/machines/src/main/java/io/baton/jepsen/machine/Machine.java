package io.baton.jepsen.machine;

import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.net.TestNetwork;
import io.baton.jepsen.shim.ShimControl;
import io.baton.testing.Need;
import io.baton.testing.Programs;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A test host, which runs processes and suffers faults. Each fault lasts until its {@link
 * FaultRepair} is called, or until {@link Machines#heal}.
 *
 * <p>With {@link Need#NAMESPACES}, a machine has its own network namespace and address. Otherwise
 * it shares the loopback interface. Faults reach every process that was started with the machine's
 * {@link #location}, and all of its descendants. Thread-safe once it is set up.
 */
public final class Machine {
  private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(10);

  private final String name;
  private final Machines machines;
  private final ProcessLocation host;
  private final Path directory;
  private final MachineProcesses processes;
  private @Nullable ShimControl shim;
  private @Nullable SmallDisk smallDisk;
  private @Nullable VolatileDisk volatileDisk;
  private @Nullable Path localMount;
  private volatile @Nullable Process unshare;

  Machine(String name, Machines machines, ProcessLocation host, Path directory) {
    this.name = name;
    this.machines = machines;
    this.host = host;
    this.directory = directory;
    this.processes = new MachineProcesses(machines.network().namespaceOf(name));
  }

  /** Returns the name, such as n1. */
  public String name() {
    return name;
  }

  /** Returns the address on which the machine's servers listen. */
  public String address() {
    return host.bindHost();
  }

  /** Returns the machine's disk, which is the working directory of its commands. */
  public Path directory() {
    return directory;
  }

  /** Returns how to start a process on this machine, for launchers of specific programs. */
  public ProcessLocation location() {
    ProcessLocation marked =
        host.withEnvironment(machines.variables()).withEnvironment(processes.environment());
    if (localMount != null) {
      List<String> prefix = new ArrayList<>(marked.prefix());
      prefix.addAll(List.of("unshare", "--mount", "--propagation=slave"));
      prefix.addAll(List.of("sh", "-ec", "mount -B \"$0\" \"$1\"; shift; exec \"$@\""));
      prefix.addAll(List.of(directory.resolve("local").toString(), localMount.toString()));
      marked = marked.withPrefix(prefix);
    }
    if (unshare != null) {
      long pid = init().orElseThrow(() -> new IllegalStateException(name + " is off")).pid();
      marked =
          marked.withPrefix(
              List.of(
                  "nsenter", "-t" + pid, "--net", "--mount", "--uts", "--ipc", "--pid", "--wd"));
    }
    return shim == null ? marked : marked.withEnvironment(shim.environment());
  }

  // ------------------------------------------------------------------ setup

  /**
   * Enables the clock and disk faults, which need {@link Need#C_COMPILER}. Call this before any
   * process is started or placed on the machine.
   */
  public Machine withShim() {
    if (shim == null) {
      shim = machines.shimFor(name, directory);
    }
    return this;
  }

  /** Replaces the disk by an empty one that {@link #fillDisk} can fill. Needs namespaces. */
  public Machine withSmallDisk(int megabytes) {
    if (smallDisk == null) {
      smallDisk = SmallDisk.mount(directory, megabytes);
    }
    return this;
  }

  /**
   * Replaces the disk by an empty one that loses unsynced data in {@link #powerOff}. Needs {@link
   * Need#NAMESPACES} and {@link Need#VOLATILE_DISKS}. No other machine may use {@link #boot},
   * because its mount namespace would keep the disk mounted.
   */
  public Machine withVolatileDisk(FileSystemType type) {
    if (volatileDisk == null) {
      volatileDisk = new VolatileDisk(machines.powerSupply(), directory, type);
      smallDisk = new SmallDisk(directory);
    }
    return this;
  }

  /**
   * Shows the disk's directory {@code local} to all later commands at the given path. Several
   * machines can then have their own files at one path, as a tablespace requires. Needs {@link
   * Need#NAMESPACES}, and does not apply after {@link #boot}.
   */
  public Machine withLocalMount(Path path) {
    run(List.of("mkdir", "-p", "-m777", "local", path.toString()));
    localMount = path;
    return this;
  }

  /**
   * Starts an init process as PID 1 of new PID, mount, UTS and IPC namespaces, which needs {@link
   * Need#NAMESPACES}. Its output goes to the log "init". It may change the host name, the mounts
   * and the root directory.
   *
   * <p>All later commands run in these namespaces and in the init process's working directory, as
   * children of {@code nsenter}, which does not forward signals. After {@link #killAll} or {@link
   * #powerOff}, no command can run until the machine is booted again.
   *
   * @param ready a script that succeeds on the machine once it has booted
   */
  public Machine boot(List<String> init, String ready) throws InterruptedException {
    if (init().isPresent()) {
      throw new IllegalStateException(name + " is already running");
    }
    unshare = null;
    Stream<String> namespaces =
        Stream.of("unshare", "--mount", "--uts", "--ipc", "--pid", "--mount-proc", "--kill-child");
    Process started = start("init", Stream.concat(namespaces, init.stream()).toList()).process();
    unshare = started;
    Await.until(
        name + " to boot",
        COMMAND_TIMEOUT,
        () -> {
          if (!started.isAlive()) {
            throw new IllegalStateException(name + " failed to boot: " + readLog("init"));
          }
          return init().isPresent() && tryRun(List.of("bash", "-ec", ready)).exitCode() == 0;
        });
    return this;
  }

  /** Returns the init process, if the machine has been booted and is still running. */
  public Optional<ProcessHandle> init() {
    return Optional.ofNullable(unshare)
        .filter(Process::isAlive)
        .flatMap(parent -> parent.children().findFirst());
  }

  // ------------------------------------------------------------------ commands and files

  /** Returns a builder for a command on this machine, which appends its output to the log. */
  public ProcessBuilder command(String logName, List<String> command) {
    ProcessLocation location = location();
    ProcessBuilder builder =
        new ProcessBuilder(Stream.concat(location.prefix().stream(), command.stream()).toList())
            .directory(directory.toFile())
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log(logName).toFile()));
    builder.environment().putAll(location.environment());
    return builder;
  }

  /** Returns the command for a small JVM on this machine, with this process's class path. */
  public List<String> java(List<String> options, Class<?> main, String... arguments) {
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    line.addAll(host.jvmOptions());
    line.addAll(options);
    // The command has another working directory.
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .map(entry -> new File(entry).getAbsolutePath())
            .collect(Collectors.joining(File.pathSeparator));
    line.addAll(List.of("-cp", classPath, main.getName()));
    line.addAll(List.of(arguments));
    return line;
  }

  /** Starts a command, and does not wait. */
  public ChildProcess start(String logName, List<String> command) {
    ChildProcess child = ChildProcess.start(logName + " on " + name, command(logName, command));
    processes.add(child.process().toHandle());
    return child;
  }

  /**
   * Runs a Bash script that stops at the first error, and returns its output.
   *
   * @throws IllegalStateException if the script fails
   */
  public String run(String script) {
    return run(List.of("bash", "-ec", script));
  }

  /** Like {@link #run(String)}, for a command that needs no shell. */
  public String run(List<String> command) {
    CommandResult result = tryRun(command);
    if (result.exitCode() != 0) {
      throw new IllegalStateException(String.join(" ", command) + " on " + name + ": " + result);
    }
    return result.output();
  }

  /** Runs a command to its end, whatever its exit code is. */
  public CommandResult tryRun(List<String> command) {
    try {
      // Unlike a pipe, a file does not make this call wait for the daemons that the command starts.
      Path output = Files.createTempFile("baton-command.", ".log");
      ProcessBuilder builder = command("", command).redirectOutput(output.toFile());
      Process process = ChildProcess.start(command.get(0), builder).process();
      boolean ended = process.waitFor(COMMAND_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      String text = new String(Files.readAllBytes(output), StandardCharsets.UTF_8).strip();
      Files.delete(output);
      if (!ended) {
        throw new IllegalStateException(command + " on " + name + " did not end:\n" + text);
      }
      return new CommandResult(process.exitValue(), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while running " + command, e);
    }
  }

  /** Returns a command that runs as the given user, which needs {@link Need#ROOT}. */
  public static List<String> asUser(String user, List<String> command) {
    List<String> line =
        new ArrayList<>(List.of("setpriv", "--reuid=" + user, "--regid=65534", "--clear-groups"));
    line.addAll(command);
    return line;
  }

  /** Writes a file on the machine's disk, and returns its path. */
  public Path write(String file, String text) {
    try {
      Path path = directory.resolve(file);
      Files.createDirectories(path.resolveSibling("."));
      return Files.writeString(path, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a log file. It is not on the machine's disk, so disk faults spare it. */
  public Path log(String logName) {
    return directory.resolveSibling(name + "." + logName + ".log");
  }

  /** Returns what a log contains so far. */
  public String readLog(String logName) {
    try {
      Path log = log(logName);
      return Files.exists(log) ? new String(Files.readAllBytes(log), StandardCharsets.UTF_8) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  // ------------------------------------------------------------------ process faults

  /** Returns the machine's running processes. */
  public List<ProcessHandle> processes() {
    return processes.list();
  }

  /** Sends SIGKILL to the oldest process of that name, and returns false if there is none. */
  public boolean kill(String processName) {
    logFault("kill " + processName);
    return processes().stream()
        .filter(process -> MachineProcesses.procFile(process, "comm").strip().equals(processName))
        .min(
            Comparator.comparing(
                    (ProcessHandle process) -> process.info().startInstant().orElse(Instant.MAX))
                .thenComparingLong(ProcessHandle::pid))
        .map(ProcessHandle::destroyForcibly)
        .orElse(false);
  }

  /** Kills all processes before any of them can react, and returns when they are gone. */
  public void killAll() {
    killStopped(processes.stopAll());
  }

  private void killStopped(Set<ProcessHandle> stopped) {
    stopped.forEach(ProcessHandle::destroyForcibly);
    if (volatileDisk != null) {
      volatileDisk.release();
    }
    long deadline = System.nanoTime() + COMMAND_TIMEOUT.toNanos();
    while (stopped.stream().anyMatch(MachineProcesses::isRunning)) {
      if (System.nanoTime() - deadline > 0) {
        throw new IllegalStateException("the processes of " + name + " survived SIGKILL");
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }
  }

  /** Stops all processes with SIGSTOP. The guard of {@code baton run} resumes at its deadline. */
  public FaultRepair freeze() {
    logFault("freeze");
    Set<ProcessHandle> frozen = processes.stopAll();
    return machines.untilHealed(() -> Signals.send("CONT", frozen));
  }

  /**
   * Kills all processes, and keeps the machine silent, so that its peers' connections are not even
   * reset. The repair reconnects the machine, but starts no process. A {@linkplain
   * #withVolatileDisk volatile disk} loses a random half of its unflushed sectors. On other disks,
   * unsynced writes survive.
   */
  public FaultRepair powerOff() {
    return powerOff(50);
  }

  /** Like {@link #powerOff()}, with the probability that an unflushed sector reaches the disk. */
  public FaultRepair powerOff(int survivingPercent) {
    logFault("power off");
    Optional<VolatileDisk> disk = Optional.ofNullable(volatileDisk);
    // After the cut, /proc blocks for a process that waits for the disk in a page fault.
    Set<ProcessHandle> stopped = processes.stopAll();
    disk.ifPresent(VolatileDisk::cut);
    FaultRepair reconnect = isolate();
    killStopped(stopped);
    killAll();
    disk.ifPresent(present -> present.restart(survivingPercent));
    return reconnect;
  }

  /**
   * Cuts the power of the victims at one instant, while a process waits for a sync on this
   * machine's disk. All of them need a volatile disk. Only one cut can be pending in a test.
   */
  public PowerCut cutPowerDuringSync(PowerCut.Plan plan, List<Machine> victims) {
    logFault("cut the power of " + victims + " at " + plan);
    return new PowerCut(machines.powerSupply(), this, plan, victims);
  }

  // ------------------------------------------------------------------ network faults

  /** Drops all traffic between this machine and the others. The test can still reach it. */
  public FaultRepair partitionFrom(List<Machine> others) {
    logFault("partition from " + others);
    TestNetwork network = machines.network();
    return network.partition(List.of(name), others.stream().map(Machine::name).toList());
  }

  /** Partitions this machine from all other machines that exist now. */
  public FaultRepair isolate() {
    return partitionFrom(machines.all().stream().filter(other -> other != this).toList());
  }

  /** Drops the packets that match an iptables rule, such as {@code INPUT -p tcp --sport 5432}. */
  public FaultRepair drop(String rule) {
    logFault("drop " + rule);
    if (machines.network().namespaceOf(name).isEmpty()) {
      throw new IllegalStateException("packet filters need @Requires(Need.NAMESPACES)");
    }
    // A booted machine may be off, or may not have iptables.
    String iptables = String.join(" ", host.prefix()) + " iptables -w -j DROP";
    Programs.run(directory, List.of("bash", "-c", iptables + " -A " + rule));
    return machines.untilHealed(
        () -> Programs.run(directory, List.of("bash", "-c", iptables + " -D " + rule)));
  }

  // ------------------------------------------------------------------ disk and clock faults

  /** Sets the wall clock ahead by that much, or behind if the offset is negative. */
  public FaultRepair shiftClock(Duration offset) {
    logFault("shift the clock by " + offset);
    shim().wallOffset(offset);
    return machines.untilHealed(() -> shim().wallOffset(Duration.ZERO));
  }

  /** Blocks every sync of a file on the machine's disk. */
  public FaultRepair stallDisk() {
    logFault("stall the disk");
    shim().fsyncDelay(Duration.ofDays(1));
    return machines.untilHealed(() -> shim().fsyncDelay(Duration.ZERO));
  }

  /** Makes each flush of the volatile disk take that long. Its callers wait in the kernel. */
  public FaultRepair slowDownDisk(Duration flushTime) {
    logFault("slow down the disk to " + flushTime + " per flush");
    volatileDisk().setFlushTime(flushTime);
    return machines.untilHealed(() -> volatileDisk().setFlushTime(Duration.ZERO));
  }

  /** Fills the small or volatile disk, until at most that many bytes are free. */
  public FaultRepair fillDisk(long freeBytes) {
    logFault("fill the disk");
    SmallDisk disk =
        smallDisk().orElseThrow(() -> new IllegalStateException("call withSmallDisk() on " + name));
    disk.fillTo(freeBytes);
    return machines.untilHealed(disk::empty);
  }

  /** Returns the control for all other clock and disk faults, such as drift or failed writes. */
  public ShimControl shim() {
    return optionalShim()
        .orElseThrow(() -> new IllegalStateException("call withShim() on " + name));
  }

  /** Returns the control for clock and disk faults, if the machine has one. */
  public Optional<ShimControl> optionalShim() {
    return Optional.ofNullable(shim);
  }

  /** Converts a {@link System#nanoTime} of the machine's processes to this process's clock. */
  public long trueNanos(long nanos) {
    return shim == null ? nanos : shim.trueNanos(nanos);
  }

  /** Returns the machine's small disk, if it has one. */
  public Optional<SmallDisk> smallDisk() {
    return Optional.ofNullable(smallDisk);
  }

  VolatileDisk volatileDisk() {
    if (volatileDisk == null) {
      throw new IllegalStateException("call withVolatileDisk() on " + name);
    }
    return volatileDisk;
  }

  void unmountDisk() {
    if (volatileDisk != null) {
      volatileDisk.close();
    } else {
      smallDisk().ifPresent(SmallDisk::close);
    }
  }

  private void logFault(String fault) {
    System.out.printf("%s fault on %s: %s%n", Instant.now(), name, fault);
  }

  @Override
  public String toString() {
    return name;
  }
}
