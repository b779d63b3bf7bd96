package io.baton.jepsen.floating;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.OrdinaryUser;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The capabilities that {@code baton run --ip} needs stay with the supervisor. */
@Tag(Tier.SOAK)
@Tag(Area.NETWORK)
@Requires({Need.ROOT, Need.NAMESPACES})
@WithTestbed
final class CapabilitiesIT {
  private static final String ONLY_NET_BIND_SERVICE = "0000000000000400";

  @Test
  void theCommandItsHooksAndItsChecksKeepOnlyTheOtherCapabilities(Testbed testbed)
      throws Exception {
    testbed.startCluster(1);
    Member member =
        testbed
            .member("web", "a")
            .from(OrdinaryUser.distribution())
            .launchedBy(OrdinaryUser.prefix("+net_admin,+net_raw,+net_bind_service"));
    member.machine().run("mkdir -m 777 /run/capabilities");
    String record = "grep -E ^Cap.[nrfm][hmfb]: /proc/self/status >/run/capabilities/new$$; mv ";
    String as = record + "/run/capabilities/new$$ /run/capabilities/";
    Path group = Path.of("/run/capabilities/web.yaml");
    Files.writeString(group, "group: web\nchecks: {c: {command: [sh, -c, '" + as + "check']}}");

    member
        .options("--create-group=" + group, "--spec-commands", "--ip=10.77.9.9/16", "--dev=eth0")
        .options("--warm", "--on-active=" + as + "hook", "--on-passive=true")
        .start(List.of("sh", "-c", as + "command; exec sleep 1d"));

    for (String name : List.of("command", "check", "hook")) {
      Path file = group.resolveSibling(name);
      Await.until(name + " to run", Duration.ofMinutes(2), () -> Files.exists(file));
      assertThat(Files.readAllLines(file))
          .as("the capabilities of the " + name)
          .hasSize(4)
          .allMatch(line -> line.endsWith(ONLY_NET_BIND_SERVICE));
    }
    assertThat(member.machine().run("ip address show eth0")).contains("10.77.9.9");
  }
}
