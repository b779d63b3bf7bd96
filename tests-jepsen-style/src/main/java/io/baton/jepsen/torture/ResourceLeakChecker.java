package io.baton.jepsen.torture;

import io.baton.jepsen.cluster.ProcessUsage;
import io.baton.jepsen.cluster.TemporaryDirectories;
import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.TestEnvironment;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Checks the processes for resource leaks between storms. Each resource has a fixed limit, and the
 * usage of a long-lived process must not keep growing. Not thread-safe.
 */
final class ResourceLeakChecker {
  /**
   * The limits for one kind of process.
   *
   * @param threads the limit on the sustained thread count
   * @param burst the limit on the thread count at any time; the largest burst observed in a
   *     coordinator was 288 threads
   */
  private record Limits(int threads, int burst, int descriptors, long megabytes) {}

  private static final Limits COORDINATOR = new Limits(250, 400, 800, 900);
  private static final Limits MEMBER = new Limits(80, 80, 200, 350);
  private static final long DISK_MEGABYTES = 120;

  /**
   * The limit for all coordinators together. A coordinator that is killed while it loads a native
   * library may leave one copy behind.
   */
  private static final long TEMPORARY_MEGABYTES = 60;

  private static final int MORE_THREADS = 40;
  private static final int MORE_DESCRIPTORS = 100;
  private static final long YOUTH_NANOS = TimeUnit.MINUTES.toNanos(3);

  /**
   * The peak usage of a process in its first minutes, during which it gradually creates threads and
   * connections.
   */
  private record Youth(long bornNanos, int threads, int descriptors) {
    Youth with(ProcessUsage usage) {
      return new Youth(
          bornNanos,
          Math.max(threads, usage.threads()),
          Math.max(descriptors, usage.descriptors()));
    }
  }

  private final TestEnvironment scene;
  private final Map<Long, Youth> youths = new HashMap<>();
  private final ThreadCounts threadCounts = new ThreadCounts();
  private long looks;
  private ProcessUsage most = new ProcessUsage(0, 0, 0, 0);
  private long mostDisk;

  ResourceLeakChecker(TestEnvironment scene) {
    this.scene = scene;
  }

  /** Returns the number of usage samples that were taken. */
  long looks() {
    return looks;
  }

  /** Describes the peak usage of any coordinator. */
  String most() {
    return "%d threads, %d descriptors, %d MB resident, %d MB on disk"
        .formatted(most.threads(), most.descriptors(), most.residentMegabytes(), mostDisk);
  }

  /** Samples all processes, and describes each limit that is exceeded. */
  List<String> look() {
    List<String> wrong = new ArrayList<>();
    for (int i : scene.coordinators().present()) {
      String id = scene.cluster().id(i);
      ProcessUsage usage = judge(id, scene.cluster().pid(i), COORDINATOR, wrong);
      long disk = TemporaryDirectories.size(scene.cluster().dataDirectory(i)) >> 20;
      most =
          new ProcessUsage(
              0,
              Math.max(most.residentMegabytes(), usage.residentMegabytes()),
              Math.max(most.threads(), usage.threads()),
              Math.max(most.descriptors(), usage.descriptors()));
      mostDisk = Math.max(mostDisk, disk);
      if (disk > DISK_MEGABYTES) {
        wrong.add(id + " uses " + disk + " MB of disk space");
      }
    }
    long temporary = TemporaryDirectories.size(scene.cluster().temporaryDirectory()) >> 20;
    if (temporary > TEMPORARY_MEGABYTES) {
      wrong.add("coordinators left " + temporary + " MB of temporary files");
    }
    for (MemberProcess member : scene.members()) {
      judge(member.id(), member.process().pid(), MEMBER, wrong);
    }
    return wrong;
  }

  private ProcessUsage judge(String who, long pid, Limits bounds, List<String> wrong) {
    ProcessUsage now;
    try {
      now = ProcessUsage.of(pid);
    } catch (UncheckedIOException justDied) {
      return most;
    }
    looks++;
    long time = System.nanoTime();
    Youth youth = youths.computeIfAbsent(pid, p -> new Youth(time, 0, 0));
    if (time - youth.bornNanos < YOUTH_NANOS) {
      youths.put(pid, youth.with(now));
    } else if (now.threads() > youth.threads + MORE_THREADS) {
      wrong.add(threads(who, now, pid) + ", up from " + youth.threads);
    } else if (now.descriptors() > youth.descriptors + MORE_DESCRIPTORS) {
      wrong.add(who + " has " + now.descriptors() + " descriptors, up from " + youth.descriptors);
    }
    if (tooMany(now.threads(), bounds, pid, time)) {
      wrong.add(threads(who, now, pid));
    }
    if (now.descriptors() > bounds.descriptors) {
      wrong.add(who + " has " + now.descriptors() + " descriptors");
    }
    if (now.residentMegabytes() > bounds.megabytes) {
      wrong.add(who + " uses " + now.residentMegabytes() + " MB of memory");
    }
    return now;
  }

  private boolean tooMany(int threads, Limits bounds, long pid, long now) {
    return threadCounts.lasts(pid, threads > bounds.threads, now) || threads > bounds.burst;
  }

  private static String threads(String who, ProcessUsage now, long pid) {
    return who + " has " + now.threads() + " threads (" + ProcessUsage.threadKinds(pid) + ")";
  }
}
