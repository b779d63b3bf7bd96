package io.baton.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class RouteResponseTest {
  @Test
  void jsonIsSafeToPrintOnATerminal() {
    assertThat(RouteResponse.json(200, "{\"address\":\"a\u009b2J\"}\n").text())
        .isEqualTo("{\"address\":\"a\\u009b2J\"}\n");
  }
}
