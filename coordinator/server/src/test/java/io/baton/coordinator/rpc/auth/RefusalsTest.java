package io.baton.coordinator.rpc.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.model.AccessControl;
import io.baton.proto.v1.Refusal;
import io.baton.proto.v1.RefusalCause;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class RefusalsTest {
  private static final Caller WEB =
      new Caller("web", "", false, "10.0.0.1").withAgent(new AgentCall("p1", 1, false));

  private long nanos;
  private final AgentProcesses processes = new AgentProcesses();
  private final Refusals refusals = new Refusals(processes, () -> nanos);

  private void refuse(Caller caller, String claimedName) {
    refusals.unauthenticated(
        caller,
        new CredentialFault(RefusalCause.REFUSAL_CAUSE_CERTIFICATE_UNTRUSTED, claimedName, false),
        AccessControl.NONE);
  }

  @Test
  void strangersNeitherDisplaceKnownClientsNorChooseAnyText() {
    refusals.denied(WEB, "shop", "a");
    for (int i = 0; i < 5_000; i++) {
      refuse(Caller.anonymous("10.1." + i / 250 + "." + i % 250), "name-" + i);
    }

    assertThat(refusals.recent()).hasSize(9);
    assertThat(refusals.recent())
        .filteredOn(Refusal::getKnown)
        .extracting(Refusal::getClient)
        .containsExactly("web");
    assertThat(refusals.recent()).extracting(Refusal::getClient).containsOnly("web", "");
  }

  @Test
  void aProcessThatHasAuthenticatedIsRecognizedWithItsGroups() {
    processes.watchStarted(WEB);
    refusals.allowed(WEB, List.of("shop"));
    processes.watchEnded(WEB);

    refuse(Caller.anonymous(WEB.address()).withAgent(WEB.agent()), "other");

    Refusal refusal = refusals.recent().get(0);
    assertThat(refusal.getKnown()).isTrue();
    assertThat(refusal.getClient()).isEqualTo("web");
    assertThat(refusal.getGroupsList()).containsExactly("shop");
    refusals.authenticated(WEB);
    assertThat(refusals.recent()).isEmpty();
  }

  @Test
  void aDenialEndsWithAJoinOfThatGroupOrAfterTwoMinutes() {
    refusals.denied(WEB, "shop", "a");
    refusals.denied(WEB, "mail", "a");
    refusals.authenticated(WEB);
    refusals.allowed(WEB, List.of("shop"));
    assertThat(refusals.recent()).flatExtracting(Refusal::getGroupsList).containsExactly("mail");

    nanos += TimeUnit.SECONDS.toNanos(121);
    assertThat(refusals.recent()).isEmpty();
  }
}
