package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Signals;
import io.baton.jepsen.server.Nginx;
import io.baton.jepsen.supervised.ContainmentOption;
import io.baton.jepsen.testbed.Member;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Signals that mean something to a service reach it, and leave the supervisor alone. */
@Tag(Tier.SOAK)
@Requires({Need.NGINX, Need.PYTHON})
class SignalForwardingIT extends ProgramTestBase {

  @ParameterizedTest
  @CsvSource({"SUBREAPER, false", "SUBREAPER, true", "PID_NAMESPACE, true"})
  void sighupMakesNginxReloadItsConfiguration(ContainmentOption level, boolean forking)
      throws Exception {
    Nginx nginx = new Nginx(host);
    Member builder = member("m1", level);
    SupervisorProcess member =
        forking ? builder.startActive(nginx.daemonCommand()) : builder.startActive(nginx.command());
    await("nginx responds").until(nginx::responds);
    nginx.serve("reloaded");

    Signals.send("HUP", List.of(member.supervisor()));

    await("nginx has reloaded")
        .failFast("baton run has exited", () -> !member.isAlive())
        .until(nginx::response, Optional.of("reloaded")::equals);
    assertThat(group().actives()).containsExactly("m1");
  }

  @ParameterizedTest
  @EnumSource
  void usr1Usr2QuitAndWinchReachTheCommand(ContainmentOption level) throws Exception {
    PythonService service = new PythonService(this, "m1");
    SupervisorProcess member = member("m1", level).startActive(service.command());
    service.await("serving");

    for (String signal : List.of("USR1", "USR2", "QUIT", "WINCH")) {
      Signals.send(signal, List.of(member.supervisor()));
      await("the command gets SIG" + signal)
          .failFast("baton run has exited on SIG" + signal, () -> !member.isAlive())
          .until(() -> service.events().contains("SIG" + signal));
    }

    assertThat(service.events()).endsWith("serving", "SIGUSR1", "SIGUSR2", "SIGQUIT", "SIGWINCH");
    assertThat(log("m1")).doesNotContain("thread dump");
    assertThat(group().actives()).containsExactly("m1");
  }
}
