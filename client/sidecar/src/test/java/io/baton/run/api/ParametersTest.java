package io.baton.run.api;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.run.api.http.Refusal;
import io.baton.run.api.http.Request;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ParametersTest {
  @ParameterizedTest
  @CsvSource({
    "GET, wait, 1s, needs the method POST",
    "POST, wiat, 1s, wiat: is unknown",
    "POST, wait, 1s 2s, wait: is given more than once",
    "POST, wait, 5, has no unit",
    "POST, wait, 0s, wait: must be from 100ms",
    "POST, wait, 99999999999999999999999999999999999999999s, wait: is too long",
    "POST, slot, -1, slot: must be from 0 to 7",
    "POST, slot, one, is not a whole number",
    "POST, shared, maybe, neither true nor false"
  })
  void aMistakeIsNamed(String method, String name, String values, String message) {
    Request request =
        new Request(method, "/v1/active", Map.of(name, List.of(values.split(" ", -1))), true);

    assertThatThrownBy(
            () -> {
              Parameters parameters = new Parameters(request, "POST", "wait", "slot", "shared");
              parameters.duration("wait", Duration.ofMillis(100));
              parameters.number("slot", 0, 7);
              parameters.flag("shared");
            })
        .isInstanceOf(Refusal.class)
        .hasMessageContaining(message);
  }
}
