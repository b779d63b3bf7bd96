package io.baton.jepsen.operations;

import io.baton.jepsen.machine.Machine;
import io.baton.testing.Programs;
import java.nio.file.Path;
import java.util.List;

/**
 * The Node.js scripts in the resource directory {@code browser}, which use the status page in
 * Chromium. They need Node.js 26, and download playwright-core and axe-core with npm.
 */
public final class BrowserScripts {
  private static final Path SOURCES =
      Path.of("src/test/resources/io/baton/jepsen/operations/browser");

  private BrowserScripts() {}

  /** Installs the scripts on the machine, and returns the start of a command that runs one. */
  public static List<String> install(Machine machine) {
    machine.run("cp '" + SOURCES.toAbsolutePath() + "'/* .");
    machine.run("npm ci --prefer-offline --no-audit --no-fund --ignore-scripts");
    return List.of("env", "BATON_CHROMIUM=" + Programs.get("chromium"));
  }
}
