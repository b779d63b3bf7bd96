package io.baton.testing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * An earlier release, which is built from the Git history, into the cache. {@link Need#RELEASES}
 * builds the newest one. Only {@code scripts/record-data} runs the others.
 */
public enum Release implements Prerequisite {
  V0_1_0("0.1.0", "5fbe061", 1, "client/cli"),
  V0_2_0("0.2.0", "a6e6529", 2, "client/cli"),
  V0_3_0("0.3.0", "d039f863", 3, "deploy"),
  V0_4_0("0.4.0", "30ea1475", 4, "deploy"),
  V0_5_0("0.5.0", "6a91df7b0", 5, "deploy"),
  V0_6_0("0.6.0", "edc0e7ab5", 6, "deploy,client/fence-jdbc,client/agent-shaded");

  private static final String BUILD =
      """
      git cat-file -e "$1^{commit}" || { echo 'Run "git fetch --unshallow".'; exit 1; }
      mkdir -p "$2" && exec 9>"$2.lock" && flock 9
      test ! -e "$2/built" || exit 0
      rm -rf "$2" && mkdir -p "$2"
      git archive "$1" | tar -x -m -C "$2"
      cd "$2"
      sed -i /-Werror/d pom.xml # A later JDK has more warnings.
      mvn -q -B -ntp -Dmaven.test.skip=true -pl "$3" -am package
      "$4/bin/baton" server --prepare || true
      touch built
      """;

  private final String version;
  private final String commit;
  private final int level;

  /** The modules to build, separated by commas. The first one contains the distribution. */
  private final String modules;

  Release(String version, String commit, int level, String modules) {
    this.version = version;
    this.commit = commit;
    this.level = level;
    this.modules = modules;
  }

  /**
   * Builds the release with the given version if necessary, and prints its level and its home on
   * one line.
   */
  public static void main(String[] arguments) {
    for (Release release : values()) {
      if (release.version.equals(arguments[0])) {
        release.install();
        System.out.println(release.level + " " + release.home());
        return;
      }
    }
    throw new IllegalArgumentException(
        "unknown release " + arguments[0] + "; add it to " + Release.class.getName());
  }

  /** Returns the version, such as 0.2.0. */
  public String version() {
    return version;
  }

  /** Returns the commit. */
  public String commit() {
    return commit;
  }

  /** Returns the highest feature level that the release knows. */
  public int level() {
    return level;
  }

  /** Returns the release's source tree. */
  public Path sources() {
    return Checkout.cache().resolve("release-" + commit);
  }

  /** Returns the unpacked distribution, which contains {@code bin/baton}. */
  public Path home() {
    return sources().resolve(modules.split(",", -1)[0]).resolve("target/baton");
  }

  @Override
  public boolean isMet() {
    return Files.exists(sources().resolve("built"));
  }

  @Override
  public void install() {
    Programs.run(
        Checkout.root(),
        List.of(
            "bash",
            "-ec",
            BUILD,
            "build",
            commit,
            sources().toString(),
            modules,
            home().toString()));
  }

  @Override
  public String toString() {
    return version;
  }
}
