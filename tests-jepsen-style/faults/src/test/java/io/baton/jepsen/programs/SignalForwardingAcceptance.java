package io.baton.jepsen.programs;

import static io.baton.jepsen.programs.Scenario.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Signals;
import io.baton.jepsen.supervised.ContainmentOption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Signals that mean something to a service reach it, and leave the supervisor alone. */
final class SignalForwardingAcceptance {
  @RegisterExtension final Scenario scenario = new Scenario();

  @ParameterizedTest
  @CsvSource({"SUBREAPER, false", "SUBREAPER, true", "PID_NAMESPACE, true"})
  void sighupMakesNginxReloadItsConfiguration(ContainmentOption level, boolean forking)
      throws Exception {
    Nginx nginx = new Nginx(scenario.file("nginx"));
    MemberBuilder builder = scenario.member("m1").at(level);
    SupervisorProcess member =
        forking
            ? builder.options("--forking").startActive(nginx.command())
            : builder.startActive(Tools.concat(nginx.command(), "-g", "daemon off;"));
    await("nginx responds").until(nginx::responds);
    nginx.configure("reloaded");

    Signals.send("HUP", List.of(member.supervisor()));

    await("nginx has reloaded")
        .failFast("baton run has exited", () -> !member.isAlive())
        .until(nginx::response, Optional.of("reloaded")::equals);
    assertThat(scenario.admin().actives()).containsExactly("m1");
  }

  @ParameterizedTest
  @EnumSource
  void usr1Usr2QuitAndWinchReachTheCommand(ContainmentOption level) throws Exception {
    PythonService service = new PythonService(scenario, "m1");
    SupervisorProcess member = scenario.member("m1").at(level).startActive(service.command());
    service.await("serving");

    for (String signal : List.of("USR1", "USR2", "QUIT", "WINCH")) {
      Signals.send(signal, List.of(member.supervisor()));
      await("the command gets SIG" + signal)
          .failFast("baton run has exited on SIG" + signal, () -> !member.isAlive())
          .until(() -> service.events().contains("SIG" + signal));
    }

    assertThat(service.events()).endsWith("serving", "SIGUSR1", "SIGUSR2", "SIGQUIT", "SIGWINCH");
    assertThat(scenario.text("m1.log")).doesNotContain("thread dump");
    assertThat(scenario.admin().actives()).containsExactly("m1");
  }
}
