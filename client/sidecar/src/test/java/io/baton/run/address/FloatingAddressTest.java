package io.baton.run.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FloatingAddressTest {
  @ParameterizedTest
  @CsvSource({
    "192.0.2.10/24, 192.0.2.10/24",
    "10.0.1.0/16, 10.0.1.0/16",
    "192.0.2.0/32, 192.0.2.0/32",
    "2001:0DB8:0::10/64, 2001:db8::10/64"
  })
  void readsAnAddressWithItsPrefix(String text, String canonical) {
    assertThat(FloatingAddress.parse(text, "bond0.100")).hasToString(canonical + " on bond0.100");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "192.0.2.10",
        "192.0.2/24",
        "192.0.2.010/24",
        "192.0.2.256/24",
        "cafe.de/24",
        "192.0.2.10/33",
        "192.0.2.10/0",
        "192.0.2.0/24",
        "192.0.2.255/24",
        "127.0.0.2/8",
        "ff02::1/64",
        "::/64"
      })
  void refusesAnythingButTheAddressOfOneHost(String text) {
    assertThatThrownBy(() -> FloatingAddress.parse(text, "eth0"))
        .hasMessageStartingWith("--ip: '" + text + "'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"eth0:1", "../all", "eth0\r", "a-name-that-is-too-long"})
  void refusesAnInvalidInterfaceName(String name) {
    assertThatThrownBy(() -> FloatingAddress.parse("192.0.2.10/24", name))
        .hasMessageStartingWith("--dev:");
  }
}
