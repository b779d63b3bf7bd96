package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.testbed.Member;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The hooks of {@code --warm} reach services that are written in the usual way. */
@Tag(Tier.SOAK)
@Requires({Need.GO, Need.NODE, Need.WEB_FRAMEWORKS})
final class WarmHooksIT extends ProgramTestBase {
  /** Longer than the time that every command gets for installing its handlers. */
  private static final String HANDLER_DELAY_MILLIS = "2000";

  @Test
  void plainRoutesAcceptTheRequestsAndGetTheirCredentials() {
    assertAll(
        Stream.of("fastify", "express", "flask", "django", "go")
            .map(framework -> () -> assertRequestsArrive(framework)));
  }

  private void assertRequestsArrive(String framework) throws Exception {
    List<String> program =
        switch (framework) {
          case "go" -> go();
          case "flask", "django" -> List.of("/usr/bin/python3", resource("warm_hooks.py"));
          default -> node();
        };

    Member member =
        member(framework)
            .variable("NODE_PATH", Checkout.cache() + "/npm/node_modules")
            .variable("BATON_HOOK_AUTHORIZATION", "Bearer secret")
            .options(warm("http://127.0.0.1:8080/promote", "http://127.0.0.1:8080/demote"));

    SupervisorProcess process = member.start(concat(program, framework, "8080"));
    try (process) {
      await(framework + " is active")
          .failFast(framework + " has refused", () -> log(framework).contains("responded with"))
          .until(() -> group().actives().contains(framework));
      assertThat(text(framework + ".hooks").lines())
          .containsExactly("demote Bearer secret", "promote Bearer secret");
    }
  }

  @Test
  void aRefusalShowsNoCredentials() throws Exception {
    member("m1")
        .variable("NODE_PATH", Checkout.cache() + "/npm/node_modules")
        .variable("BATON_HOOK_AUTHORIZATION", "Bearer secret")
        .options(warm("http://127.0.0.1:8080/no/route?user=secret", "true"))
        .start(concat(node(), "express", "8080"));

    await("the refusal is logged").until(() -> log("m1").contains("responded with status 404"));
    assertThat(log("m1") + group().member("m1") + testbed.operator().history().list(GROUP))
        .doesNotContain("secret");
  }

  @Test
  void aGoServiceGetsEachSignalOnceItHasAskedForIt() throws Exception {
    assertSignalsArrive(go(), "SIGUSR1", "SIGUSR2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNodeServiceGetsSigusr1InsteadOfItsDebugger(boolean promotes) throws Exception {
    assertSignalsArrive(node(), promotes ? "SIGUSR1" : "SIGUSR2", promotes ? "SIGUSR2" : "SIGUSR1");

    assertThat(log("m1")).doesNotContain("Debugger");
  }

  private void assertSignalsArrive(List<String> program, String onActive, String onPassive)
      throws Exception {
    Member member = member("m1").options(warm(onActive, onPassive)).options("--stop-grace=1s");
    SupervisorProcess active = member.startActive(concat(program, "signal", HANDLER_DELAY_MILLIS));
    await("the service is active").until(() -> text("signal.hooks").endsWith(onActive + "\n"));
    String started = text("signal.hooks").lines().findFirst().orElseThrow();

    active.descendant(Long.parseLong(started.split(" ", -1)[1])).orElseThrow().destroyForcibly();

    await("the service is active again")
        .until(
            () -> text("signal.hooks").replaceAll(" [0-9]+", "").lines().toList(),
            List.of("started", onPassive, onActive, "started", onActive)::equals);
  }

  private List<String> node() throws IOException {
    return List.of("node", resource("warm_hooks.js"));
  }

  private List<String> go() throws IOException {
    host.run(
        "CGO_ENABLED=0 %s/go/bin/go build -o service %s"
            .formatted(Checkout.cache(), resource("warm_hooks.go")));
    return List.of(file("service").toString());
  }
}
