package io.baton.run.warm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HookUrlTest {
  @ParameterizedTest
  @CsvSource({"u:secret,u:secret", "u:a%2Fb+c,u:a/b+c", "u:a@b,u:a@b", "token,token:"})
  void credentialsInTheUrlTakePrecedenceAndAreDecoded(String userInfo, String sent) {
    HookUrl hook = HookUrl.parse("--on-active", "http://" + userInfo + "@my_app:80/a", "Bearer x");

    assertThat(hook.url()).hasToString("http://my_app:80/a");
    assertThat(hook.authorization())
        .isEqualTo("Basic " + Base64.getEncoder().encodeToString(sent.getBytes(UTF_8)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"http://u:secret@host/", "http://host/?token=secret", "http://u:1/secret@host/"})
  void theStringFormHasNoSecret(String url) {
    assertThat(HookUrl.parse("--on-active", url, "secret").toString()).doesNotContain("secret");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"http://u:secret/x@host/", "http://u:secret%@host/", "http://u:secret@host/{}"})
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
