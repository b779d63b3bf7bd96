package io.baton.run.unit;

import io.baton.agent.Lease;
import io.baton.run.os.KernelTimer;
import io.baton.run.os.Signal;
import io.baton.run.os.UnixDatagrams;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The service through which systemd enforces a lease's deadline, and which holds the gate. Its main
 * process only sleeps, and the supervisor sets its watchdog on that process's behalf. Unlike an
 * extended {@code RuntimeMaxSec=}, the watchdog's timeout survives a reload of systemd.
 * Thread-safe.
 *
 * <p>The supervisor's own watchdog is off while it stops, and {@code BindsTo=} stops a unit only
 * gracefully. The timeout is not relayed through the main process, which could deliver an outdated
 * one.
 *
 * <p>Whenever this service ends, systemd runs a script that closes the gate and kills the slice and
 * the marked processes, including {@code ExecStop=} and {@code ExecStopPost=}. The guard runs the
 * same script at the deadline.
 */
final class LeaseService {
  private static final String NOTIFY_SOCKET = "/run/systemd/notify";

  /** Smaller changes of the deadline are measurement noise. */
  private static final long TOLERANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final UnitLayout layout;
  private final Systemctl systemctl;
  private final KernelTimer stepTimer = new KernelTimer(Signal.KILL);
  private @Nullable Lease lease;
  private int mainPid;
  private long deadlineNanos;

  LeaseService(UnitLayout layout, Systemctl systemctl) throws IOException {
    this.layout = layout;
    this.systemctl = systemctl;
  }

  /** Starts the service, and returns once systemd has confirmed the lease's deadline. */
  void begin(Lease granted) throws IOException, InterruptedException {
    String name = layout.leaseService();
    systemctl.requireWatchdogs();
    systemctl.call("start", name);
    int pid = Integer.parseInt(systemctl.show("MainPID", name).get("MainPID"));
    // The first message loads classes, which may take longer than the timer of send() allows.
    UnixDatagrams.sendAsRoot(pid, NOTIFY_SOCKET, "STATUS=starting");
    synchronized (this) {
      lease = granted;
      mainPid = pid;
      send(granted);
    }
    // systemd reads its notifications before it responds to a request.
    UnitProperties service = systemctl.show("ActiveState,StatusText", name);
    if (!service.is("ActiveState", "active") || !service.is("StatusText", status(granted))) {
      throw new IOException("systemd has not accepted the lease's deadline for " + name);
    }
  }

  /** Lets the units start. This fails if the service has ended, because its directory is gone. */
  void openGate(String sliceCgroup, Map<String, String> variables) throws IOException {
    StringBuilder environment = new StringBuilder();
    variables.forEach((name, value) -> environment.append(name + "=" + value + "\n"));
    Files.writeString(layout.environmentFile(), environment);
    Files.writeString(layout.gate(), sliceCgroup + "/\n");
  }

  /** Keeps the units from starting. The deadline stays in force, and renewals still extend it. */
  void closeGate() {
    var _ = layout.gate().toFile().delete();
  }

  /** Returns false once the kill script has run. */
  boolean isRunning() {
    return Files.isDirectory(layout.leaseDirectory());
  }

  /** Passes a renewal on to systemd, if there was one. */
  synchronized void refresh() {
    if (lease == null) {
      return;
    }
    // No time is left either while the agent reconfirms the lease after a suspension.
    long left = lease.remainingToStop().toNanos();
    long change = KernelTimer.nowNanos() + left - deadlineNanos;
    try {
      if (left > 0 && Math.abs(change) >= TOLERANCE_NANOS && isRunning()) {
        send(lease);
      }
    } catch (IOException e) {
      // The earlier deadline stays in force, and the next call tries again.
    }
  }

  /**
   * The timeout counts from its arrival, so a supervisor that was frozen after computing it must
   * not send it. The timer kills such a supervisor.
   */
  private void send(Lease held) throws IOException {
    String prefix = "STATUS=" + status(held) + "\nWATCHDOG_USEC=";
    long now = KernelTimer.nowNanos();
    stepTimer.arm(now + UnitDeadline.STEP.toNanos());
    try {
      Duration left = held.remainingToStop();
      long micros = TimeUnit.NANOSECONDS.toMicros(UnitDeadline.watchdogTimeout(left).toNanos());
      UnixDatagrams.sendAsRoot(mainPid, NOTIFY_SOCKET, prefix.concat(Long.toString(micros)));
      deadlineNanos = now + left.toNanos();
    } finally {
      stepTimer.disarm();
    }
  }

  private static String status(Lease held) {
    return "epoch " + held.epoch();
  }

  /** Stops the service, and returns when its kill script has made the units inactive. */
  void end() throws IOException, InterruptedException {
    synchronized (this) {
      lease = null;
    }
    String name = layout.leaseService();
    systemctl.call("stop", name);
    // An expired watchdog would leave the machine's state "degraded".
    if (systemctl.show("ActiveState", name).is("ActiveState", "failed")) {
      systemctl.call("reset-failed", name);
    }
  }
}
