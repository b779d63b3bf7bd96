package io.baton.run.unit;

import java.io.Closeable;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Set;

/** Checks that this machine and this process can enforce a lease on units. */
final class SystemdHost {
  private static final int CAP_SYS_ADMIN = 21;

  private SystemdHost() {}

  /** Throws an exception that says what is missing, if anything is. */
  static void require(UnitLayout layout) throws IOException {
    Path root = layout.root();
    if (!Files.isDirectory(root.resolve("run/systemd/system"))) {
      throw new IOException(
          "--unit needs systemd, which is not running here; give the program itself after --");
    }
    if (!hasAdminCapability(root) || !Files.isWritable(layout.unitDirectory())) {
      throw new IOException(
          "--unit needs root, with CAP_SYS_ADMIN and write access to " + layout.unitDirectory());
    }
    if (!Files.readString(root.resolve("proc/1/comm")).strip().equals("systemd")) {
      throw new IOException("--unit needs to run in the PID namespace of systemd");
    }
  }

  /** Returns the cgroup of the group's slice, or throws if the kernel could not kill it. */
  static String sliceCgroup(UnitLayout layout, Systemctl systemctl)
      throws IOException, InterruptedException {
    String system = systemctl.show("ControlGroup", "system.slice").get("ControlGroup");
    Path kill = layout.cgroupDirectory(system).resolve("cgroup.kill");
    if (!Files.isWritable(kill)) {
      throw new IOException(
          "--unit needs cgroup v2 and Linux 5.14 or later, but cannot write to " + kill);
    }
    return layout.sliceCgroup(system);
  }

  /** Takes the lock that only one process for each group has. Closing the result releases it. */
  static Closeable lock(UnitLayout layout) throws IOException {
    Path file = layout.runtimeFile("lock");
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    FileChannel channel =
        FileChannel.open(
            file,
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    if (channel.tryLock() == null) {
      channel.close();
      throw new IOException(
          "another baton run manages the units of the group %s on this machine; stop it first"
              .formatted(layout.group()));
    }
    return channel;
  }

  private static boolean hasAdminCapability(Path root) throws IOException {
    return Files.readAllLines(root.resolve("proc/self/status"), StandardCharsets.ISO_8859_1)
        .stream()
        .filter(line -> line.startsWith("CapEff:"))
        .map(line -> new BigInteger(line.substring("CapEff:".length()).strip(), 16))
        .anyMatch(capabilities -> capabilities.testBit(CAP_SYS_ADMIN));
  }
}
