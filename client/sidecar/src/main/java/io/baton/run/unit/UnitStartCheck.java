package io.baton.run.unit;

import java.io.File;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out why systemd could not start a unit. A program is not examined if the unit sees other
 * files than this process does, or if the program is on a mount that starts with the unit.
 */
final class UnitStartCheck {
  private static final String OWN_VIEW =
      "RootDirectory,RootImage,BindPaths,BindReadOnlyPaths,MountImages,ExtensionImages,ExtensionDirectories,ExecSearchPath";
  static final String PROPERTIES =
      "Id,LoadState,After,ExecStartPre,ExecStart,ExecStartPost," + OWN_VIEW;

  private UnitStartCheck() {}

  static Optional<String> findProblem(UnitProperties unit) {
    if (!unit.is("LoadState", "loaded")) {
      return Optional.of("%s is not loaded (%s)".formatted(unit.name(), unit.get("LoadState")));
    }
    if (Stream.of(OWN_VIEW.split(",", -1)).anyMatch(property -> !unit.get(property).isEmpty())) {
      return Optional.empty();
    }
    return unit.requiredPrograms("ExecStartPre", "ExecStart", "ExecStartPost").stream()
        .filter(program -> !isExecutable(program) && !awaitsMount(unit, program))
        .findFirst()
        .map(program -> "%s cannot execute %s".formatted(unit.name(), program));
  }

  /** A name that is not ASCII passes, because this JVM's locale may be unable to express it. */
  private static boolean isExecutable(String program) {
    Stream<String> directories =
        program.startsWith("/")
            ? Stream.of("/")
            : Stream.of(
                "/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin");
    return !program.matches("\\p{ASCII}+")
        || directories
            .map(directory -> new File(directory, program))
            .anyMatch(file -> file.isFile() && file.canExecute());
  }

  private static boolean awaitsMount(UnitProperties unit, String program) {
    String escaped = program.replace("-", "\\x2d").replace('/', '-');
    return unit.units("After").stream()
        .anyMatch(name ->
            name.endsWith(".mount")
                && escaped.startsWith("-" + name.replaceFirst("\\.mount$", "-")));
  }
}
