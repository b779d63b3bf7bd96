package io.baton.run.unit;

import io.baton.run.DelegatedWork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The units that run under one lease: those that the user has named, their parts ({@code PartOf=}),
 * the sockets, timers and paths that trigger them, and the units that these trigger.
 *
 * @param named the main names of the units that the user has named
 * @param started the units to start: the named ones, and the enabled triggers
 * @param withCleanup the units that a kill does not stop completely
 */
record UnitSet(Set<String> named, Set<String> started, Set<String> all, Set<String> withCleanup) {
  static final String PROPERTIES =
      "Id,LoadState,UnitFileState,ConsistsOf,Triggers,TriggeredBy,Wants,Requires,BindsTo,Type,"
          + "RemainAfterExit,Accept,RefuseManualStart,RefuseManualStop,"
          + "ExecStartPre,ExecStart,ExecStartPost,ExecStop,ExecStopPost,"
          + "RootDirectory,RootImage,RootDirectoryStartOnly,BindPaths,BindReadOnlyPaths";

  private static final String TRIGGER = ".+\\.(socket|timer|path)";
  private static final String WORKING = ".+\\.(service|socket|timer|path)";
  private static final String CONTAINER_DAEMON = "(\\S*/)?(dockerd|containerd|crio)( .*)?";

  /** An init script passes a request on to systemd, unless systemd itself has executed it. */
  private static final String INIT_SCRIPT = "/etc/init\\.d/(?!docker |lxc |lxd )\\S+ start";

  /** Reads the {@link #PROPERTIES} of a unit. */
  interface Lookup {
    UnitProperties get(String name) throws IOException, InterruptedException;
  }

  /**
   * Finds the units that belong to the given ones.
   *
   * @throws IllegalArgumentException if the units cannot be made safe
   */
  static UnitSet of(List<String> names, Lookup lookup) throws IOException, InterruptedException {
    Map<String, UnitProperties> found = new TreeMap<>();
    for (String name : names) {
      require(name.matches("\\w[\\w:.@\\\\-]*"), name, "is not the name of a unit");
      UnitProperties unit = lookup.get(name);
      require(
          !unit.is("Type", "oneshot") || unit.is("RemainAfterExit", "yes"),
          unit.name(),
          "runs once and ends; name the timer that starts it, or use baton once");
      found.put(unit.name(), unit);
    }
    Set<String> named = new TreeSet<>(found.keySet());
    Deque<UnitProperties> pending = new ArrayDeque<>(found.values());
    while (!pending.isEmpty()) {
      UnitProperties unit = pending.remove();
      requireSafe(unit);
      for (String name : unit.units("ConsistsOf", "Triggers", "TriggeredBy")) {
        if (!found.containsKey(name)) {
          UnitProperties related = lookup.get(name);
          found.put(name, related);
          pending.add(related);
        }
      }
    }
    Set<String> started = new TreeSet<>(named);
    Set<String> withCleanup = new TreeSet<>();
    for (UnitProperties unit : found.values()) {
      requireOwnsItsWork(unit, found.keySet());
      if (PendingStops.needsStopCommands(unit)) {
        withCleanup.add(unit.name());
      }
      if (unit.name().matches(TRIGGER) && unit.get("UnitFileState").startsWith("enabled")) {
        started.add(unit.name());
      }
    }
    return new UnitSet(named, started, new TreeSet<>(found.keySet()), withCleanup);
  }

  private static void requireSafe(UnitProperties unit) {
    String name = unit.name();
    require(
        unit.is("LoadState", "loaded"),
        name,
        "is not loaded (%s); see: systemctl status %s".formatted(unit.get("LoadState"), name));
    require(
        name.matches(WORKING) || name.endsWith(".target"),
        name,
        "is not a service, target, socket, timer or path");
    require(!name.matches("baton-(run@|lease-).*"), name, "is part of the supervisor");
    require(
        !unit.is("RefuseManualStart", "yes") && !unit.is("RefuseManualStop", "yes"),
        name,
        "cannot be started and stopped on request");
    require(
        !unit.is("Accept", "yes"),
        name,
        "starts a service for each connection (Accept=yes), which is not supported");
    require(
        seesGate(unit),
        name,
        "has RootDirectory= or RootImage=, in which Baton's ExecCondition= cannot see the lease;"
            + " set RootDirectoryStartOnly=yes, which runs all commands but ExecStart= outside of"
            + " that root");
    for (String line : unit.commandLines("ExecStartPre", "ExecStart", "ExecStartPost")) {
      String script = line.replaceFirst("^\\S*sh -[a-z]*c ", "");
      require(
          !line.matches(CONTAINER_DAEMON)
              && (line.matches(INIT_SCRIPT)
                  || DelegatedWork.find(List.of("sh", "-c", script), true).isEmpty()),
          name,
          "hands its work to a daemon, a container or another host, which killing the unit would not stop"
              + " (%s); name the unit that does the work, or use baton run inside the container"
                  .formatted(line));
    }
  }

  /** The prefix "+" does not leave a unit's root directory, so that must have the host's /run. */
  private static boolean seesGate(UnitProperties unit) {
    String root = unit.get("RootDirectory");
    String mounts = unit.get("BindPaths") + " " + unit.get("BindReadOnlyPaths");
    return unit.is("RootDirectoryStartOnly", "yes")
        || mounts.matches("(.* )?-?/run(/baton-units[^: ]*)?/?([: ].*)?")
        || (root.isEmpty()
            ? unit.get("RootImage").isEmpty()
            : Files.isDirectory(Path.of(root, "run/systemd/system")));
  }

  /** A target has no processes, so anything else that it starts would run without the lease. */
  private static void requireOwnsItsWork(UnitProperties unit, Set<String> all) {
    if (unit.name().endsWith(".target")) {
      for (String other : unit.units("Wants", "Requires", "BindsTo")) {
        require(
            all.contains(other) || !other.matches(WORKING),
            unit.name(),
            "starts %1$s, which is not PartOf= it; add --unit %1$s".formatted(other));
      }
      require(
          all.stream().anyMatch(name -> name.matches(WORKING)),
          unit.name(),
          "has no service that is PartOf= it; name the services with --unit");
    }
  }

  private static void require(boolean condition, String unit, String problem) {
    if (!condition) {
      throw new IllegalArgumentException("--unit: " + unit + " " + problem);
    }
  }
}
