package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.server.Nginx;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One nginx serves at a time, on two machines. */
@Tag(Tier.GATE)
@Requires(Need.NGINX)
final class NginxFailoverIT extends ProgramTestBase {
  @Test
  void theStandbyServesAloneAfterASwitchoverACrashAndAPartition() throws Exception {
    Nginx first = new Nginx(testbed.machine("a"));
    Nginx second = new Nginx(testbed.machine("b"));
    String[] options = {"--restarts=0", "--restart-window=1s"};
    member("m1").on(first.machine()).options(options).startActive(first.command());
    member("m2").on(second.machine()).options(options).startReady(second.command());
    awaitOnly(first, second);
    testbed.shell().awaitStatusOk();

    switchoverTo("m2");
    awaitOnly(second, first);

    // This kills only the master process. Its worker would go on serving.
    assertThat(second.machine().kill("nginx")).isTrue();
    awaitOnly(first, second);

    first.machine().isolate();
    awaitOnly(second, first);
  }

  private static void awaitOnly(Nginx active, Nginx passive) {
    await(active + " responds").until(active::responds);
    assertThat(passive.responds()).as("%s responds too", passive).isFalse();
  }
}
