package io.baton.jepsen.programs;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Member;
import java.nio.file.Path;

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

  /** Follows symbolic links, so that nothing in the copy refers to the machine's JDK. */
  private static final String INSTALL_JAVA =
      """
      rm -rf jdk && mkdir jdk && copy=$PWD/jdk
      (cd '%s' && find -L bin/java conf lib release -type f ! -name src.zip -exec cp -L --parents -t "$copy" {} +)
      """
          .formatted(System.getProperty("java.home"));

  private static final String INSTALL_BATON =
      "rm -rf baton && mkdir baton && cp -rL '%1$s/bin' '%1$s/lib' baton\n"
          .formatted(ClusterPlan.of(1).home());

  private final Machine host;

  Installation(Machine host) {
    this.host = host;
    host.run(INSTALL_JAVA + INSTALL_BATON);
  }

  /** Lets the member run from these copies. */
  Member use(Member member) {
    return member
        .from(host.directory().resolve("baton"))
        .variable("JAVA_HOME", host.directory() + "/jdk");
  }

  /** Returns a distribution whose coordinator uses this JDK, and builds no class-data archive. */
  Path coordinatorHome() {
    host.write(
        "coordinator/bin/baton",
        """
        #!/bin/sh
        JAVA_HOME='%s/jdk' BATON_JAVA_OPTS="$BATON_JAVA_OPTS -Xshare:auto" exec '%s/bin/baton' "$@"
        """
            .formatted(host.directory(), ClusterPlan.of(1).home()));
    host.run("chmod +x coordinator/bin/baton");
    return host.directory().resolve("coordinator");
  }

  void removeJava() {
    host.run("rm -r jdk");
  }

  /** Replaces every file of the JDK. */
  void upgradeJava() {
    host.run(INSTALL_JAVA + "mv jdk/lib/jspawnhelper{,.real}");
    host.write("jdk/lib/jspawnhelper", NEW_SPAWN_HELPER);
    host.run("chmod +x jdk/lib/jspawnhelper");
  }

  /** Replaces every file of the distribution. The jars get other names, as with a new version. */
  void upgradeBaton() {
    host.run(INSTALL_BATON + "for jar in baton/lib/*.jar; do mv $jar ${jar%.jar}-next.jar; done");
  }
}
