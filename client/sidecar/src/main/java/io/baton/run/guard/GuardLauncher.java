package io.baton.run.guard;

import com.sun.jna.Native;
import io.baton.agent.internal.concurrent.QueuedOutput;
import io.baton.run.os.ClassLocation;
import io.baton.run.os.Descriptor;
import io.baton.run.os.InheritedEnvironment;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.Signal;
import io.baton.run.os.Spawner;
import io.baton.run.os.ThisProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the guard's command line and environment, and starts it as a child of the supervisor. */
final class GuardLauncher {
  /** The signal that the guard's JVM uses to suspend threads, instead of its default, SIGUSR2. */
  static final Signal JVM_SIGNAL = new Signal(60);

  private static final int CAP_SYS_ADMIN = 21;

  /**
   * The signals that are blocked in the guard. It reads SIGCHLD and SIGCONT from a signalfd, and
   * must not be terminated by the other signals.
   */
  private static final long BLOCKED =
      Signal.mask(
          Signal.CHLD,
          Signal.CONT,
          Signal.HUP,
          Signal.INT,
          Signal.QUIT,
          Signal.TERM,
          Signal.USR1,
          Signal.USR2);

  private static final List<String> JVM_OPTIONS =
      List.of(
          "-Xrs",
          "-Xms4m",
          "-Xmx32m",
          "-Xmn1m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:CompileThresholdScaling=10",
          // Relocating the class data archive would make a private copy of it.
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:ArchiveRelocationMode=0",
          // Standard output belongs to the command, so the JVM's warnings go to standard error.
          "-Xlog:all=off",
          // After an upgrade the archive may be stale, and the JVM then starts without it.
          "-Xlog:all=warning,cds*=off:stderr",
          "-XX:+ExitOnOutOfMemoryError",
          "-XX:-UsePerfData",
          "-XX:+DisableAttachMechanism",
          // The JVM would raise the limit on open files, and the command would inherit that.
          "-XX:-MaxFDLimit",
          "--enable-native-access=ALL-UNNAMED");

  /** The system property with a JVM option that selects or records the guard's AppCDS archive. */
  private static final String ARCHIVE_OPTION = "baton.guard.option";

  private GuardLauncher() {}

  /**
   * Starts a guard, and returns the PID of the supervisor's new child. In a PID namespace that
   * child is {@code unshare}, and the guard is its only child.
   *
   * @param commandDescriptors passed through to the guard, for the command
   */
  static int launch(Containment containment, Descriptor socket, List<Integer> commandDescriptors)
      throws IOException {
    List<Integer> descriptors = new ArrayList<>(commandDescriptors);
    descriptors.add(socket.number());
    InheritedEnvironment inheritance =
        new InheritedEnvironment(InheritedEnvironment.ownEnvironment(), BLOCKED, 0, descriptors)
            .without(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"))
            .with(Map.of("_JAVA_SR_SIGNUM", Integer.toString(JVM_SIGNAL.number())));
    List<String> arguments = new ArrayList<>();
    if (containment == Containment.PID_NAMESPACE) {
      arguments.addAll(unshare());
    }
    arguments.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    arguments.addAll(JVM_OPTIONS);
    Optional.ofNullable(System.getProperty(ARCHIVE_OPTION)).ifPresent(arguments::add);
    arguments.add("-cp");
    arguments.add(
        ClassLocation.of(GuardMain.class)
            + ":"
            + ClassLocation.of(Native.class)
            + ":"
            + ClassLocation.of(QueuedOutput.class));
    arguments.add(GuardMain.class.getName());
    arguments.add(Integer.toString(socket.number()));
    return Spawner.spawn(arguments, inheritance, Descriptor.STDOUT, Descriptor.STDERR);
  }

  private static List<String> unshare() {
    List<String> arguments = new ArrayList<>(List.of("unshare"));
    if ((ProcessInfo.statusMask(ThisProcess.PID, "CapEff") & (1L << CAP_SYS_ADMIN)) == 0) {
      arguments.addAll(List.of("--user", "--map-current-user"));
    }
    // The namespace needs a /proc of its own. With slave mount propagation, it still sees file
    // systems mounted later.
    arguments.addAll(
        List.of("--pid", "--fork", "--kill-child", "--mount-proc", "--propagation", "slave"));
    return arguments;
  }
}
