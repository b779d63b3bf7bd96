package io.baton.agent.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Readiness;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the changes of a group under a member that must be the only active one. */
class SingleActiveRuleTest {
  private final CoreScript script = CoreScript.releasing(false);

  @BeforeEach
  void join() {
    script.joined().core.requireSingleActive(script.now(), CoreScript.GROUP);
  }

  @Test
  void theRoleIsRefusedForAsLongAsTheGroupHasASecondSlot() {
    script.activate(30);
    script.maxActive = 2;
    script.receive(script.assignment(CoreScript.hold(30)));
    assertThat(script.takeEffects()).contains("onPassive 30 RESIGNED");
    script.onPassiveReturns(30);
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.UNHEALTHY);

    script.maxActive = 1;
    script.receive(script.assignment());
    script.advanceRenewing(60_000);
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.READY);
  }

  @Test
  void aSlotOfAGroupWithSeveralActiveMembersIsNeverStarted() {
    script.maxActive = 2;
    script.receive(script.assignment(CoreScript.hold(1, 30)));
    script.receive(script.assignment());
    script.advanceRenewing(60_000);

    assertThat(script.takeEffects()).noneMatch(effect -> effect.startsWith("onActive"));
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.UNHEALTHY);
  }
}
