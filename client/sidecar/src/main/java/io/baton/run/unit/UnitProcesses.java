package io.baton.run.unit;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The processes in some cgroups, and those with the group's mark. Thread-safe.
 *
 * <p>PAM moves a process into a session scope, as it does for {@code su} in a cron job. The mark is
 * a timer slack, because all descendants inherit it, and PAM resets the environment and the limits.
 */
record UnitProcesses(Set<Path> cgroups, int mark) {
  private static final long POLL_MILLIS = 100;

  /** Returns the PIDs in the cgroups and below them. */
  Set<Long> inCgroups() {
    Set<Long> pids = new HashSet<>();
    cgroups.forEach(cgroup -> collect(cgroup.toFile(), pids));
    return pids;
  }

  private static void collect(File cgroup, Set<Long> pids) {
    read(cgroup.toPath().resolve("cgroup.procs")).lines().map(Long::valueOf).forEach(pids::add);
    for (File child :
        Objects.requireNonNullElse(cgroup.listFiles(File::isDirectory), new File[0])) {
      collect(child, pids);
    }
  }

  private Set<Long> all() {
    Set<Long> pids = inCgroups();
    for (String name : Objects.requireNonNull(new File("/proc").list())) {
      if (Character.isDigit(name.charAt(0))
          && read(Path.of("/proc", name, "timerslack_ns")).equals(Integer.toString(mark))) {
        pids.add(Long.valueOf(name));
      }
    }
    return pids;
  }

  boolean includeThisProcess() {
    return all().contains(ProcessHandle.current().pid());
  }

  /** Unlike a list of PIDs, the flag "populated" cannot miss a process that is forking. */
  boolean areGone() {
    return cgroups.stream()
            .noneMatch(cgroup -> read(cgroup.resolve("cgroup.events")).contains("populated 1"))
        && all().isEmpty();
  }

  /** Sends SIGTERM, and returns whether all processes have ended while time was left. */
  boolean terminate(BooleanSupplier timeIsLeft) throws InterruptedException {
    all().forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroy));
    while (!areGone()) {
      if (!timeIsLeft.getAsBoolean()) {
        return false;
      }
      Thread.sleep(POLL_MILLIS);
    }
    return true;
  }

  /** Sends SIGKILL, and does not wait. */
  void killOnce() {
    for (Path cgroup : cgroups) {
      try {
        Files.writeString(cgroup.resolve("cgroup.kill"), "1", StandardOpenOption.WRITE);
      } catch (IOException e) {
        // The cgroup does not exist. Otherwise the signals below reach its processes.
      }
    }
    all().forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
  }

  /** Sends SIGKILL, and returns when all processes are gone, even if interrupted. */
  void kill() {
    while (!areGone()) {
      killOnce();
      boolean interrupted = Thread.interrupted();
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Returns an empty string if the process or the cgroup is gone. An interrupt has no effect. */
  private static String read(Path file) {
    try (InputStream in = new FileInputStream(file.toFile())) {
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII).strip();
    } catch (IOException gone) {
      return "";
    }
  }
}
