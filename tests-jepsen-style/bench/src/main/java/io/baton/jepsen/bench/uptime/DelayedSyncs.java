package io.baton.jepsen.bench.uptime;

import io.baton.jepsen.bench.LoadClients;
import io.baton.jepsen.bench.SystemUnderTest;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.jepsen.net.FaultRepair;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Delays the syncs of running processes with strace. The shim cannot do that for etcd, whose
 * runtime bypasses the C library.
 */
public final class DelayedSyncs {
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

  private DelayedSyncs() {}

  /**
   * Delays each sync of the given processes, and returns once one has been delayed. Meanwhile, a
   * client writes once per second, because etcd and ZooKeeper would otherwise not touch their
   * disks.
   */
  public static FaultRepair inject(SystemUnderTest system, List<Long> pids, Duration delay)
      throws InterruptedException {
    LoadClients writer = system.connect(1, WRITE_TIMEOUT);
    Path directory = TemporaryDirectories.create("baton-strace.");
    File trace = directory.resolve("trace").toFile();
    List<String> command =
        new ArrayList<>(
            List.of(
                "strace",
                "-fqq",
                "-o" + trace,
                "--signal=none",
                "--trace=fsync,fdatasync",
                "--inject=fsync,fdatasync:delay_exit=" + delay.toMillis() + "ms"));
    pids.forEach(pid -> command.add("-p" + pid));
    ChildProcess strace =
        ChildProcess.start(
            "strace", new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT));
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    var _ =
        timer.scheduleAtFixedRate(
            () -> {
              var unusedResponse = writer.write(0);
            },
            200,
            1_000,
            TimeUnit.MILLISECONDS);
    FaultRepair repair =
        FaultRepair.once(() -> {
          timer.shutdownNow();
          strace.stop();
          writer.close();
          TemporaryDirectories.delete(directory);
        });
    try {
      Await.until("strace to delay a sync", Duration.ofSeconds(30), () -> trace.length() > 0);
      return repair;
    } catch (IllegalStateException e) {
      repair.repair();
      throw e;
    }
  }
}
