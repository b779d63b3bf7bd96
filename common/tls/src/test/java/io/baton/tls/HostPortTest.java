package io.baton.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {
  @ParameterizedTest
  @ValueSource(strings = {"[::1]:7000", "::1:7000"})
  void anIpv6AddressIsStoredWithoutBracketsAndPrintedWithThem(String text) {
    assertThat(HostPort.parse(text)).isEqualTo(new HostPort("::1", 7000)).hasToString("[::1]:7000");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "h", "7000", ":7000", "h:", "h:x", "h:0", "h:65536", "[::1]"})
  void anAddressNeedsAHostAndAValidPort(String text) {
    assertThatThrownBy(() -> HostPort.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("'" + text + "' is not host:port");
  }

  @Test
  void onlyLiteralLoopbackAddressesAreSafe() {
    assertThat(HostPort.parse("127.0.0.1:1").isLoopback()).isTrue();
    assertThat(HostPort.parse("127.1.2.3:1").isLoopback()).isTrue();
    assertThat(HostPort.parse("[::1]:1").isLoopback()).isTrue();
    assertThat(HostPort.parse("localhost:1").isLoopback()).isTrue();
    assertThat(HostPort.parse("127.0.0.1.example:1").isLoopback()).isFalse();
    assertThat(HostPort.parse("0.0.0.0:1").isLoopback()).isFalse();
  }

  @Test
  void theErrorForAnUnresolvableHostNamesTheHost() {
    String tooLongForDns = "x".repeat(64);
    assertThatThrownBy(HostPort.parse(tooLongForDns + ":1")::resolve)
        .hasMessageContaining(tooLongForDns);
  }

  @Test
  void anErrorNeverShowsAPassword() {
    assertThatThrownBy(() -> HostPort.parse("http://ann:s3cret@host/"))
        .hasMessageNotContaining("s3cret");
    assertThatThrownBy(() -> HostPort.parse("ann:s3cret@host:1")).hasMessageNotContaining("s3cret");
    assertThatThrownBy(() -> CoordinatorAddresses.parse(List.of("http://ann:s3cret,x@host:1")))
        .hasMessageContaining("user name or password")
        .hasMessageNotContaining("s3cret");
  }

  @Test
  void anUnderscoreInACoordinatorsNameIsNamedAsTheCause() {
    assertThatThrownBy(() -> CoordinatorAddresses.parse(List.of("stack_baton_1:7000")))
        .hasMessageContainingAll("underscore", "service name");
  }
}
