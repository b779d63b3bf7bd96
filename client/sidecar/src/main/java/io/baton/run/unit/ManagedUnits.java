package io.baton.run.unit;

import io.baton.agent.Lease;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The units of one group on this machine. One thread at a time may call the methods, and any thread
 * may call {@link #refreshDeadline}, {@link #killNow}, {@link #findStartProblem} and {@link
 * #hasProcesses}.
 */
public final class ManagedUnits implements Closeable {
  private static final Duration STOP_POLL = Duration.ofMillis(100);

  private final UnitLayout layout;
  private final Systemctl systemctl;
  private final Systemctl.Runner runner;
  private final UnitSet units;
  private final PendingStops pendingStops;
  private final DropIns dropIns;
  private final String sliceCgroup;
  private final int mark;
  private final LeaseService leaseService;
  private final Closeable lock;
  private volatile UnitProcesses processes;
  private UnitWatch watch;
  private boolean leased;

  /**
   * Examines the units, and kills those that a dead supervisor has left under its lease. Units that
   * Baton has not adopted yet are left alone.
   *
   * @throws IOException if this machine or this process cannot manage units
   * @throws IllegalArgumentException if the units cannot be made safe
   */
  public ManagedUnits(String group, List<String> names, Systemctl.Runner runner)
      throws IOException, InterruptedException {
    layout = UnitLayout.of(group);
    systemctl = new Systemctl(runner);
    this.runner = runner;
    units = examine(layout, names, systemctl);
    pendingStops = new PendingStops(layout.runtimeFile("pending-stops"), units.withCleanup());
    sliceCgroup = SystemdHost.sliceCgroup(layout, systemctl);
    dropIns = new DropIns(layout);
    mark = dropIns.mark();
    processes = new UnitProcesses(Set.of(layout.cgroupDirectory(sliceCgroup)), mark);
    if (processes.includeThisProcess()) {
      throw new IOException(
          "--unit: one of the group's units has started this process; use --install");
    }
    watch = new UnitWatch(units.named());
    leaseService = new LeaseService(layout, systemctl);
    lock = SystemdHost.lock(layout);
    Files.deleteIfExists(layout.adoptedFile());
    if (leaseService.isRunning()) {
      killNow();
    }
  }

  /** Returns the units that belong to the named ones, or throws as the constructor does. */
  static UnitSet examine(UnitLayout layout, List<String> names, Systemctl systemctl)
      throws IOException, InterruptedException {
    SystemdHost.require(layout);
    systemctl.requireWatchdogs();
    UnitSet units = UnitSet.of(names, name -> systemctl.show(UnitSet.PROPERTIES, name));
    new DropIns(layout).requireAvailable(units.all());
    return units;
  }

  /** Returns the names of all units, for the log. */
  public String names() {
    return String.join(", ", units.all());
  }

  /** Returns the command that kills the units without the supervisor's help. */
  public List<String> killCommand() {
    return List.of("/bin/sh", layout.killScript().toString());
  }

  /**
   * Keeps the units from starting without a lease, also after a reboot, and stops those that run.
   *
   * @param grace the time for the processes that a unit's own stop leaves behind
   */
  public void adopt(Duration grace, Consumer<String> log) throws IOException, InterruptedException {
    try (InputStream script = ManagedUnits.class.getResourceAsStream("kill.sh")) {
      String text =
          new String(Objects.requireNonNull(script).readAllBytes(), StandardCharsets.UTF_8);
      String variables = layout.killScriptVariables(sliceCgroup, mark, units.all());
      DropIns.replace(layout.killScript(), variables + text, "rw-r--r--");
    }
    DropIns.replace(layout.leaseServiceFile(), layout.leaseServiceText(), "rw-r--r--");
    dropIns.write(units.all(), mark);
    systemctl.call("daemon-reload");
    leaseService.end();
    List<UnitProperties> sample = sample();
    Set<String> running = UnitWatch.namesIn(sample, "active");
    if (!running.isEmpty()) {
      log.accept("stopping " + String.join(", ", running) + ", which runs without a lease");
    }
    systemctl.call("stop", units.all(), Systemctl.NO_TIMEOUT);
    long deadline = System.nanoTime() + grace.toNanos();
    if (!processes.terminate(() -> deadline - System.nanoTime() > 0)) {
      log.accept("killing the processes that the units have left behind");
      processes.kill();
    }
    for (UnitProperties unit : resetFailures()) {
      if (unit.name().endsWith(".service") && !unit.is("Slice", layout.slice())) {
        throw new IOException(unit.name() + " has a drop-in that overrides Baton's Slice=");
      }
    }
    Files.writeString(layout.adoptedFile(), "");
  }

  /** Returns whether the drop-ins that {@link #adopt} has written are still in place. */
  public boolean areAdopted() {
    return dropIns.areIntact(units.all(), mark);
  }

  /** Makes systemd enforce the lease, and lets the units start. Always follow with {@link #end}. */
  public void begin(Lease lease, Map<String, String> variables)
      throws IOException, InterruptedException {
    leaseService.begin(lease);
    leased = true;
    leaseService.openGate(sliceCgroup, variables);
  }

  /** Starts the units, and throws if they do not run afterwards. The caller limits the time. */
  void start(UnitTransitions.Limits limits) throws IOException, InterruptedException {
    startWith("start", limits);
  }

  /** Starts the units that have failed. It does not wait, so that {@link #check} sees a hang. */
  void restart(UnitTransitions.Limits limits) throws IOException, InterruptedException {
    startWith("start --no-block", limits);
  }

  /**
   * Stops the units for a restart under the same lease, and kills them after the grace.
   *
   * @param timeout how long systemd may take after that
   */
  void stopForRestart(Duration grace, Duration timeout) throws IOException, InterruptedException {
    systemctl.call("stop --no-block", units.all(), Systemctl.NO_TIMEOUT);
    long deadline = System.nanoTime() + grace.toNanos();
    while (!processes.areGone() && deadline - System.nanoTime() > 0) {
      Thread.sleep(STOP_POLL.toMillis());
    }
    processes.killOnce();
    systemctl.call("stop", units.all(), timeout);
  }

  private void startWith(String subcommand, UnitTransitions.Limits limits)
      throws IOException, InterruptedException {
    Set<String> starting = new TreeSet<>(units.started());
    starting.addAll(UnitWatch.namesIn(resetFailures(), "failed"));
    pendingStops.beforeStart();
    systemctl.call(subcommand, starting, Systemctl.NO_TIMEOUT);
    watch = new UnitWatch(units.named());
    UnitWatch.Finding finding = check(limits);
    if (finding.condition().compareTo(UnitWatch.Condition.STOPPED) >= 0) {
      throw new IOException("after its start, " + finding.description());
    }
  }

  /** Asks systemd for the units' condition. */
  UnitWatch.Finding check(UnitTransitions.Limits limits) throws IOException, InterruptedException {
    return watch.next(sample(), System.nanoTime(), limits);
  }

  /** Returns why systemd could not start the units now, if that is evident. */
  Optional<String> findStartProblem() throws IOException, InterruptedException {
    return systemctl.show(UnitStartCheck.PROPERTIES, units.all()).stream()
        .flatMap(unit -> UnitStartCheck.findProblem(unit).stream())
        .findFirst();
  }

  /** Returns the PIDs in the units' cgroups. Unlike {@link #check}, this starts no process. */
  public Set<Long> pids() {
    return processes.inCgroups();
  }

  /** Returns whether the units' cgroups have any process. */
  public boolean hasProcesses() {
    return !pids().isEmpty();
  }

  /** Returns whether the deadline has passed since {@link #begin}, so that the units are killed. */
  public boolean hasExpired() {
    return !leaseService.isRunning();
  }

  /** Passes a renewal on to systemd, if there was one. */
  public void refreshDeadline() {
    leaseService.refresh();
  }

  /**
   * Stops the units, and then sends SIGTERM to the processes that they leave behind.
   *
   * @param remaining returns the time that is left for this
   * @throws IOException if the units did not stop cleanly in that time
   */
  public void stop(Supplier<Duration> remaining) throws IOException, InterruptedException {
    leaseService.closeGate();
    Set<String> failedBefore = UnitWatch.namesIn(sample(), "failed");
    systemctl.call("stop", units.all(), remaining.get());
    if (!processes.terminate(() -> !remaining.get().isZero())) {
      throw new IOException("processes were still running at the end of the grace period");
    }
    for (UnitProperties unit : sample()) {
      if (unit.is("ActiveState", "failed") && !failedBefore.contains(unit.name())) {
        throw new IOException(UnitWatch.describeFailure(unit));
      }
    }
  }

  /** Asks systemd whether any unit is running, or has left a process in its cgroup. */
  public boolean isAnyRunning() throws IOException, InterruptedException {
    return !sample().stream().allMatch(UnitProperties::hasEnded) || hasProcesses();
  }

  /** Stops units that run on a standby, and kills them if that fails or exceeds the grace. */
  public void stopWithoutLease(Supplier<Duration> remaining, Consumer<String> log)
      throws IOException, InterruptedException {
    try {
      stop(remaining);
    } catch (IOException e) {
      log.accept("killing the units: " + e.getMessage());
      killNow();
      var _ = runner.run(killCommand(), Systemctl.NO_TIMEOUT);
      end();
    }
  }

  /** Returns a file for each unit whose stop commands have not completed since its last start. */
  public List<Path> pendingStops() {
    return pendingStops.files();
  }

  /** Keeps the units from starting, and kills their processes. Does not wait. */
  public void killNow() {
    leaseService.closeGate();
    pendingStops.onKill();
    processes.killOnce();
  }

  /**
   * Kills what is left, and returns or throws only when no process is left, even if interrupted.
   */
  public void end() throws IOException {
    try {
      while (true) {
        try {
          leaseService.end();
          var _ = resetFailures();
          return;
        } catch (InterruptedException handoverWasForced) {
          killNow();
        }
      }
    } finally {
      leased = false;
      processes.kill();
    }
  }

  /** A unit that started without its drop-in is outside the slice, so this notes its cgroup. */
  private List<UnitProperties> sample() throws IOException, InterruptedException {
    List<UnitProperties> sample = systemctl.show(UnitWatch.PROPERTIES, units.all());
    Set<Path> cgroups = new HashSet<>(Set.of(layout.cgroupDirectory(sliceCgroup)));
    sample.stream()
        .map(unit -> unit.get("ControlGroup"))
        .filter(cgroup -> !cgroup.isEmpty() && !cgroup.startsWith(sliceCgroup + "/"))
        .forEach(cgroup -> cgroups.add(layout.cgroupDirectory(cgroup)));
    processes = new UnitProcesses(cgroups, mark);
    if (leased && hasExpired()) {
      pendingStops.onKill();
    }
    pendingStops.update(sample);
    return sample;
  }

  /** Clears failures, which count toward a start limit, and returns the sample before that. */
  private List<UnitProperties> resetFailures() throws IOException, InterruptedException {
    List<UnitProperties> sample = sample();
    Set<String> failed = UnitWatch.namesIn(sample, "failed");
    if (!failed.isEmpty()) {
      systemctl.call("reset-failed", failed, Systemctl.NO_TIMEOUT);
    }
    return sample;
  }

  /** Lets another supervisor manage the units. They stay adopted. */
  @Override
  public void close() throws IOException {
    Files.deleteIfExists(layout.adoptedFile());
    lock.close();
  }
}
