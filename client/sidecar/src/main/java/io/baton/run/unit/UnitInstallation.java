package io.baton.run.unit;

import io.baton.files.InputLimit;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Sets up {@code baton-run@GROUP} for existing units, and gives the units back. The supervisor in
 * that service adopts them, exactly as one in the foreground does.
 */
public final class UnitInstallation {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private final UnitLayout layout;
  private final Systemctl systemctl = SystemdService.SYSTEMCTL;
  private final SystemdService service;
  private final Path file;

  public UnitInstallation(String group) {
    layout = UnitLayout.of(group);
    service = SystemdService.ofGroup(group);
    file = Path.of("/etc/baton", group + ".env");
  }

  /**
   * Enables and starts the service, and returns once it has adopted the units. If it does not, the
   * earlier setup is restored.
   *
   * @param options the options of {@code baton run}
   * @param variables further environment variables for the service
   * @param progress receives what the service is waiting for
   * @return a sentence for the user
   * @throws IllegalArgumentException if the units cannot be made safe
   */
  public String install(
      List<String> names,
      List<String> options,
      Map<String, String> variables,
      Duration timeout,
      Consumer<String> progress)
      throws IOException, InterruptedException {
    String text = ServiceEnvironment.text(options, variables);
    UnitSet units = ManagedUnits.examine(layout, names, systemctl);
    var _ = SystemdHost.sliceCgroup(layout, systemctl);
    service.requireLoaded();
    Optional<byte[]> earlier = read();
    if (earlier.isPresent() && !ServiceEnvironment.isGenerated(earlier.get())) {
      throw new IOException(file + " was not written by --install; edit it, or delete it first");
    }
    boolean wasAdopted = !new DropIns(layout).units().isEmpty();
    service.call("stop");
    SystemdHost.lock(layout).close();
    Files.deleteIfExists(layout.adoptedFile());
    DropIns.replace(file, text, "rw-------");
    Instant started = Instant.now();
    try {
      service.enableAndStart();
      AdoptionWait.await(
          new StartedService(service.pid(), started), timeout, POLL_INTERVAL, progress);
    } catch (IOException e) {
      String log = service.lastLogLines(started);
      restore(earlier, wasAdopted);
      throw new IOException(
          "%s has not adopted the units (%s), so --install was undone; its log ends with: %s"
              .formatted(service, e.getMessage(), log),
          e);
    }
    return "%s is enabled, and runs %s only while this member is active."
        .formatted(service, String.join(", ", units.all()));
  }

  private void restore(Optional<byte[]> earlier, boolean wasAdopted)
      throws IOException, InterruptedException {
    if (earlier.isPresent()) {
      DropIns.replace(file, earlier.get(), "rw-------");
      service.call("restart --no-block");
      return;
    }
    service.call("stop");
    service.call("disable");
    Files.delete(file);
    if (!wasAdopted) {
      new DropIns(layout).delete();
      systemctl.call("daemon-reload");
    }
  }

  /**
   * Hands the lease over, disables the service, and deletes what Baton has added. The units are not
   * started, because another member may be running them.
   *
   * @return a sentence for the user
   */
  public String uninstall() throws IOException, InterruptedException {
    SystemdHost.require(layout);
    DropIns dropIns = new DropIns(layout);
    List<String> units = dropIns.units();
    boolean generated = read().filter(ServiceEnvironment::isGenerated).isPresent();
    if (units.isEmpty() && !generated) {
      throw new IOException("the group " + layout.group() + " has no units on this machine");
    }
    if (Files.exists(file)) {
      service.call("disable --now");
    }
    Closeable lock = SystemdHost.lock(layout);
    try (lock) {
      if (Files.exists(layout.leaseServiceFile())) {
        systemctl.call("stop", layout.leaseService());
        Files.delete(layout.leaseServiceFile());
      }
      dropIns.delete();
      if (generated) {
        Files.deleteIfExists(Path.of(ServiceEnvironment.userDropIn(layout.group())));
        Files.deleteIfExists(Path.of(ServiceEnvironment.serviceFile(layout.group())));
        Files.delete(file);
      }
      systemctl.call("daemon-reload");
    }
    return units.isEmpty()
        ? service + " is disabled."
        : ("Baton no longer manages %1$s. Enabled units start at the next boot, even if another"
                + " machine runs them. To start them now: systemctl start %1$s")
            .formatted(String.join(" ", units));
  }

  private Optional<byte[]> read() throws IOException {
    return Files.exists(file) ? Optional.of(InputLimit.SMALL_FILE.read(file)) : Optional.empty();
  }

  private final class StartedService implements AdoptionWait.Service {
    private final long pid;
    private final Instant started;

    StartedService(long pid, Instant started) {
      this.pid = pid;
      this.started = started;
    }

    @Override
    public boolean hasAdopted() {
      return Files.exists(layout.adoptedFile());
    }

    @Override
    public boolean isRunning() {
      return Files.exists(Path.of("/proc", Long.toString(pid)));
    }

    @Override
    public String lastLogLines() throws InterruptedException {
      return service.lastLogLines(started);
    }
  }
}
