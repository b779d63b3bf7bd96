package io.baton.run.warm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HookUrlTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://u:secret@host/",
        "http://secret@host/",
        "http://u:secret%@host/{}",
        "https://host/?a=b&token=secret"
      })
  void credentialsInTheUrlAreRefusedWithoutBeingShown(String url) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> HookUrl.parse("--on-active", url, ""))
        .withMessageContainingAll("--on-active", "BATON_HOOK_AUTHORIZATION")
        .withMessageNotContaining("secret")
        .withNoCause();
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://host/?x=secret", "http://u:1/secret@host/"})
  void theStringFormHasNoSecret(String url) {
    assertThat(HookUrl.parse("--on-active", url, "secret").toString()).doesNotContain("secret");
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://u:secret/x@host/", "http://host/secret/{}"})
  void anErrorHasNoSecret(String url) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> HookUrl.parse("--on-active", url, ""))
        .withMessageStartingWith("--on-active: the URL is malformed")
        .withMessageNotContaining("secret")
        .withNoCause();
  }

  @Test
  void theVariableMustBeOneLine() {
    assertThat(HookUrl.parse("--on-active", "http://host/", "Bearer x\r").authorization())
        .isEqualTo("Bearer x");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> HookUrl.parse("--on-active", "http://host/", "secret\nA: b"))
        .withMessageNotContaining("secret");
  }
}
