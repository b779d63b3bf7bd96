package io.baton.jepsen.programs;

import io.baton.jepsen.cluster.Distribution;
import io.baton.jepsen.machine.TemporaryDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;

/**
 * Private copies of the JDK and the distribution, which a test can upgrade while they are in use.
 */
final class Installation {
  /**
   * After a real upgrade the new {@code jspawnhelper} refuses a JVM of the previous version
   * (JDK-8325621). Only one JDK is at hand, so this one recognizes it by its deleted executable.
   */
  private static final String NEW_SPAWN_HELPER =
      """
      #!/bin/sh
      case $(readlink /proc/$PPID/exe) in
        *' (deleted)') echo 'Incorrect Java version' >&2; exit 1 ;;
      esac
      exec "$0.real" "$@"
      """;

  private final Path javaHome;
  private final Path batonHome;

  Installation(Scenario scenario) throws IOException, InterruptedException {
    javaHome = scenario.file("jdk");
    batonHome = scenario.file("baton");
    installJava();
    installBaton();
  }

  Path javaHome() {
    return javaHome;
  }

  Distribution distribution() {
    return new Distribution(batonHome);
  }

  /** Follows symbolic links, so that nothing in the copy refers to the machine's JDK. */
  private void installJava() throws IOException, InterruptedException {
    Files.createDirectory(javaHome);
    Tools.output(
        "sh",
        "-ec",
        "cd \"$1\"; find -L bin/java conf lib release -type f ! -name src.zip"
            + " -exec cp -L --parents -t \"$2\" {} +",
        "sh",
        System.getProperty("java.home"),
        javaHome.toString());
  }

  private void installBaton() throws IOException, InterruptedException {
    Path source = Scenario.DISTRIBUTION.home();
    Files.createDirectory(batonHome);
    Tools.output("cp", "-rL", source + "/bin", source + "/lib", batonHome.toString());
  }

  void removeJava() {
    TemporaryDirectories.delete(javaHome);
  }

  /** Replaces every file of the JDK. */
  void upgradeJava() throws IOException, InterruptedException {
    removeJava();
    installJava();
    Path helper = javaHome.resolve("lib/jspawnhelper");
    Files.move(helper, helper.resolveSibling("jspawnhelper.real"));
    Files.writeString(helper, NEW_SPAWN_HELPER);
    Files.setPosixFilePermissions(helper, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /** Replaces every file of the distribution. The jars get other names, as with a new version. */
  void upgradeBaton() throws IOException, InterruptedException {
    TemporaryDirectories.delete(batonHome);
    installBaton();
    try (Stream<Path> files = Files.list(batonHome.resolve("lib"))) {
      for (Path jar : files.filter(file -> file.toString().endsWith(".jar")).toList()) {
        Files.move(jar, Path.of(jar.toString().replaceFirst("\\.jar$", "-next.jar")));
      }
    }
  }
}
