package io.baton.jepsen.testbed;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.Machine;
import io.baton.testing.Need;
import io.baton.testing.Programs;
import java.nio.file.Path;
import java.util.List;

/** Runs Baton as the user nobody. This needs {@link Need#ROOT} and {@link Need#NAMESPACES}. */
public final class OrdinaryUser {
  private OrdinaryUser() {}

  /**
   * Returns a command prefix with ambient capabilities, such as {@code +net_raw} or {@code -all}.
   */
  public static List<String> prefix(String capabilities) {
    return Machine.asUser(
        "nobody",
        List.of(
            "--inh-caps=" + capabilities,
            "--ambient-caps=" + capabilities,
            "env",
            "--default-signal",
            "HOME=/nonexistent"));
  }

  /** Returns the distribution, or a copy in the sandbox if the user cannot read the source tree. */
  public static Path distribution() {
    if (!Need.NAMESPACES.isMet()) {
      throw new IllegalStateException("the test must declare @Requires(Need.NAMESPACES)");
    }
    String script =
        """
        if %s test -x "$0/bin/baton"; then echo "$0"; exit; fi
        [ -e /run/distribution ] || { cp -r "$0" /run/distribution; chmod -R a+rX /run/distribution; }
        echo /run/distribution
        """
            .formatted(String.join(" ", prefix("-all")));
    String home = ClusterPlan.of(1).home().toString();
    return Path.of(Programs.run(Path.of("/"), List.of("sh", "-ec", script, home)).strip());
  }
}
