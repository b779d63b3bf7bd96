package io.baton.run.unit;

import java.nio.file.Path;
import java.util.Set;

/**
 * The names and the contents of the files and units that Baton adds for a group. Drop-ins stay on
 * disk, so a later version must keep these names.
 *
 * @param root the root of the file system
 */
record UnitLayout(Path root, String group) {
  static final String DROP_IN = "zz-baton.conf";
  static final String OWNER_KEY = "X-BatonGroup=";
  static final String MARK_KEY = "TimerSlackNSec=";

  UnitLayout {
    if (!group.matches("[a-z0-9][a-z0-9._-]{0,62}")) {
      throw new IllegalArgumentException("'" + group + "' is not the name of a group");
    }
  }

  static UnitLayout of(String group) {
    return new UnitLayout(Path.of("/"), group);
  }

  /** In the name of a slice, a dash would begin another level of the hierarchy. */
  String slice() {
    return "system-baton-" + group.replace("-", "\\x2d") + ".slice";
  }

  /** Returns the slice's cgroup, given that of {@code system.slice}. */
  String sliceCgroup(String systemCgroup) {
    return systemCgroup + "/system-baton.slice/" + slice();
  }

  Path cgroupDirectory(String cgroup) {
    return root.resolve("sys/fs/cgroup" + cgroup);
  }

  String leaseService() {
    return "baton-lease-" + group + ".service";
  }

  Path leaseServiceFile() {
    return root.resolve("run/systemd/system").resolve(leaseService());
  }

  Path unitDirectory() {
    return root.resolve("etc/systemd/system");
  }

  Path dropInFile(String unit) {
    return unitDirectory().resolve(unit + ".d").resolve(DROP_IN);
  }

  /** Returns one of the group's files that last until the next boot. */
  Path runtimeFile(String name) {
    return root.resolve("run/baton-units").resolve(group).resolve(name);
  }

  /** Returns the file that exists once the running supervisor has adopted the units. */
  Path adoptedFile() {
    return runtimeFile("adopted");
  }

  Path killScript() {
    return runtimeFile("kill.sh");
  }

  /** Returns the directory that exists only while the lease service is running. */
  Path leaseDirectory() {
    return runtimeFile("lease");
  }

  /** Returns the file that holds the slice's cgroup while the units may start. */
  Path gate() {
    return leaseDirectory().resolve("gate");
  }

  Path environmentFile() {
    return leaseDirectory().resolve("environment");
  }

  /**
   * Returns a unit's drop-in. It uses conditions, because a failed assertion or dependency would
   * fail a package's installation. Newer versions of systemd skip {@code Condition...=} for {@code
   * Restart=}, but not {@code ExecCondition=}, which also keeps a service from running outside the
   * slice.
   */
  String dropIn(String unit, int mark) {
    String text =
        """
        # This unit runs only on the active member of the Baton group "%1$s".
        # To give it back, run: baton run %1$s --uninstall
        [Unit]
        %2$s%1$s
        ConditionFileNotEmpty=%3$s
        """
            .formatted(group, OWNER_KEY, gate());
    if (unit.endsWith(".timer")) {
      return text
          + """

          [Timer]
          # What was due while this machine stood by has run on another machine.
          Persistent=false
          """;
    }
    return !unit.endsWith(".service")
        ? text
        : text
            + """

            [Service]
            ExecCondition=+grep -qFf %s /proc/self/cgroup
            EnvironmentFile=-%s
            Slice=%s
            # This value identifies the processes that have left the slice, for example through PAM.
            %s%d
            """
                .formatted(gate(), environmentFile(), slice(), MARK_KEY, mark);
  }

  /**
   * Returns the lease service. It depends on no other unit, because the watchdog of a service that
   * is stopping is off. The supervisor replaces the timeout before it opens the gate.
   */
  String leaseServiceText() {
    return """
    [Unit]
    Description=Deadline of the lease in the Baton group %1$s
    DefaultDependencies=no
    IgnoreOnIsolate=yes
    StartLimitIntervalSec=0

    [Service]
    Type=exec
    ExecStart=sleep infinity
    NotifyAccess=main
    WatchdogSec=1h
    WatchdogSignal=SIGKILL
    RuntimeDirectory=baton-units/%1$s/lease
    ExecStopPost=/bin/sh %2$s
    TimeoutStopSec=infinity
    OOMScoreAdjust=-1000
    Nice=-10
    """
        .formatted(group, killScript());
  }

  /** Returns the variables that precede the text of the kill script. */
  String killScriptVariables(String sliceCgroup, int mark, Set<String> units) {
    return "lease='%s'\ncgroup='%s'\nmark=%d\nunits='%s %s'\n"
        .formatted(
            leaseDirectory(), cgroupDirectory(sliceCgroup), mark, String.join(" ", units), slice());
  }
}
