package io.baton.agent.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.baton.agent.Agent;
import io.baton.agent.internal.transport.CoordinatorChannels;
import io.baton.agent.watch.GroupWatch;
import io.baton.tls.CoordinatorAddresses;
import io.grpc.ManagedChannel;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CoordinatorAddressesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "n1                           | n1:7000",
        "n1:1                         | n1:1",
        "n1:7000,n2:7000,n3:7000      | n1:7000 n2:7000 n3:7000",
        "' n1:7000, n2:7000 ,'        | n1:7000 n2:7000",
        "n1:7000 n2:7010              | n1:7000 n2:7010",
        "n1,n1:7000                   | n1:7000",
        "http://n1:7000               | n1:7000",
        "http://n1:7000/,http://n2/   | n1:7000 n2:7000",
        "10.0.0.1:65535               | 10.0.0.1:65535",
        "[::1]                        | [::1]:7000",
        "http://[fe80::a:1]:5/        | [fe80::a:1]:5",
        "fe80::a:1:7000               | [fe80::a:1]:7000",
      })
  void parsesCommonAddressFormats(String text, String expected) {
    List<String> addresses = CoordinatorAddresses.parse(List.of(text));

    assertThat(addresses).containsExactly(expected.split(" "));
    for (String address : addresses) {
      assertThat(authority(address)).isEqualTo(address);
    }
  }

  /** Returns the authority that gRPC derives from the address. */
  private static String authority(String address) {
    try (CoordinatorChannels channels = new CoordinatorChannels(Runnable::run, Runnable::run)) {
      ManagedChannel channel = channels.channelTo(address);
      return channel.authority();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "n1:",
        "n1:0",
        "n1:65536",
        "n1:7000/api",
        "https://n1:7000",
        "dns:///n1:7000",
        "::1",
        "2001:db8::1",
        "[::1",
        "a_b:1",
        "${BATON_ENDPOINTS}",
        "",
        " , ",
      })
  void rejectsAnInvalidAddressAtStartupAndNamesIt(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> agent("n1:7000", text))
        .withMessageStartingWith("endpoints: '" + text + "'");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> GroupWatch.builder().endpoints("n1:7000", text).group("g").open())
        .withMessageStartingWith("endpoints: '" + text + "'");
  }

  @Test
  void aNullAddressSuggestsAnUnsetVariable() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> agent(System.getenv("THIS_IS_NOT_SET")))
        .withMessage(
            "endpoints: an address is null: check that the variable or property it comes from is"
                + " set");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> agent())
        .withMessageStartingWith("endpoints: no address given");
  }

  @Test
  void severalStringsAreReadAsOneList() {
    assertThat(CoordinatorAddresses.parse(Arrays.asList("a:1, b:2".split(","))))
        .containsExactly("a:1", "b:2");
    assertThat(CoordinatorAddresses.parse(Collections.nCopies(3, "a"))).containsExactly("a:7000");
  }

  private static void agent(String... endpoints) {
    Agent.builder().endpoints(endpoints).group("g").member("a").start().close();
  }
}
