package io.baton.run.unit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Records the units whose stop commands have yet to undo something, such as an address or a mount.
 * Thread-safe.
 *
 * <p>Baton reports a stop that was cut short, and does not repeat it: systemd runs no stop command
 * for an inactive unit, and without a lease the command could harm what the next holder uses. A
 * unit's file is written before its start, because the supervisor may not survive until the kill.
 */
final class PendingStops {
  private final Path directory;
  private final Set<String> units;

  /** The units that have run since the last kill. If one of these ends, systemd has stopped it. */
  private final Set<String> undisturbed = ConcurrentHashMap.newKeySet();

  /** Creates the record for the units that {@link #needsStopCommands} has selected. */
  PendingStops(Path directory, Set<String> units) {
    this.directory = directory;
    this.units = units;
  }

  /** An ordinary service's {@code ExecStop=} ends its processes, which a kill does too. */
  static boolean needsStopCommands(UnitProperties unit) {
    return !unit.get("ExecStopPost").isEmpty()
        || (unit.is("RemainAfterExit", "yes") && !unit.get("ExecStop").isEmpty());
  }

  void beforeStart() throws IOException {
    for (String unit : units) {
      add(unit);
    }
  }

  void onKill() {
    undisturbed.clear();
  }

  /** Takes a sample with the {@link UnitWatch#PROPERTIES}. */
  void update(List<UnitProperties> sample) throws IOException {
    for (UnitProperties unit : sample) {
      // systemd runs ExecStopPost= after a failure too, but ExecStop= has failed or was skipped.
      boolean complete = unit.is("ActiveState", "inactive") || !unit.is("RemainAfterExit", "yes");
      if (!unit.hasEnded() && units.contains(unit.name())) {
        add(unit.name());
      } else if (undisturbed.remove(unit.name()) && complete) {
        Files.deleteIfExists(directory.resolve(unit.name()));
      }
    }
  }

  /** Returns one file for each pending stop. It has the unit's name. */
  List<Path> files() {
    return units.stream().map(directory::resolve).filter(Files::exists).toList();
  }

  private void add(String unit) throws IOException {
    if (undisturbed.add(unit)) {
      Files.write(Files.createDirectories(directory).resolve(unit), new byte[0]);
    }
  }
}
