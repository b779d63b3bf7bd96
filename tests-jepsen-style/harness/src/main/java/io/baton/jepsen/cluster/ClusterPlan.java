package io.baton.jepsen.cluster;

import java.nio.file.Path;
import java.util.List;

/**
 * The configuration of a {@link LocalCluster}.
 *
 * @param coordinators the number of coordinators
 * @param home the unpacked distribution, which contains {@code bin/baton} and {@code lib}
 * @param flags the flags for every coordinator, such as {@code --advanced.snapshot-entries=1000}
 * @param jvmOptions the JVM options for every coordinator, in addition to those that {@code
 *     bin/baton} sets
 * @param placement decides where the coordinators run
 */
public record ClusterPlan(
    int coordinators,
    Path home,
    List<String> flags,
    List<String> jvmOptions,
    CoordinatorPlacement placement) {
  /**
   * Limits the heap, because many JVMs run at once. All other options are the defaults of {@code
   * bin/baton}.
   */
  private static final List<String> SMALL_HEAP = List.of("-Xmx256m");

  public ClusterPlan {
    flags = List.copyOf(flags);
    jvmOptions = List.copyOf(jvmOptions);
  }

  /**
   * Returns a plan for coordinators with small heaps. The distribution is taken from the system
   * property {@code baton.home} or the environment variable {@code BATON_HOME}.
   */
  public static ClusterPlan of(int coordinators) {
    String home = System.getProperty("baton.home", System.getenv("BATON_HOME"));
    if (home == null) {
      throw new IllegalStateException(
          "set -Dbaton.home or BATON_HOME to the distribution (deploy/target/baton)");
    }
    return new ClusterPlan(
        coordinators,
        Path.of(home).toAbsolutePath(),
        List.of(),
        SMALL_HEAP,
        CoordinatorPlacement.LOOPBACK);
  }

  /** Returns a copy with another distribution. */
  public ClusterPlan withHome(Path other) {
    return new ClusterPlan(coordinators, other, flags, jvmOptions, placement);
  }

  /** Returns a copy with other flags. */
  public ClusterPlan withFlags(String... more) {
    return new ClusterPlan(coordinators, home, List.of(more), jvmOptions, placement);
  }

  /** Returns a copy with other JVM options. */
  public ClusterPlan withJvmOptions(String... options) {
    return new ClusterPlan(coordinators, home, flags, List.of(options), placement);
  }

  /** Returns a copy with another placement. */
  public ClusterPlan withPlacement(CoordinatorPlacement other) {
    return new ClusterPlan(coordinators, home, flags, jvmOptions, other);
  }
}
