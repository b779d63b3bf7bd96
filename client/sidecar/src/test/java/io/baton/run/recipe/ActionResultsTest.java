package io.baton.run.recipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.replication.ReplicaStatus;
import io.baton.agent.replication.ReplicaStatus.ServiceRole;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ActionResultsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ready=no                                       | role must be primary, replica
          role=master                                    | but is 'master'
          role=replica;;OK                               | line 3 is not key=value
          role=replica;role=primary                      | 'role' appears twice
          role=replica;lag=1                             | unknown key 'lag'
          role=primary;standby.=1                        | unknown key 'standby.'
          role=primary;standby.b=0/16B3748               | standby.b must be a decimal number
          role=replica;data=x                            | must be printed together
          role=replica;data=;offset=1                    | data must not be empty
          role=replica;data=x;offset=+1                  | offset must be a decimal number
          role=replica;data=x;offset=9223372036854775808 | offset must be a decimal number
          role=replica;ready=true                        | ready must be yes or no
          role=replica;ready=yes                         | must be running and have a data ID
          role=empty;data=x;offset=0                     | role=empty cannot have data
          """)
  void anInvalidProbeIsExplained(String lines, String message) {
    assertThatThrownBy(() -> ProbeResult.parse(lines.replace(';', '\n')))
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({
    "stop-signal=SOON, must be a signal",
    "env.A-B=secret, unknown key",
    "env.BATON_EPOCH=secret, is reserved",
    "env.PASSWORD=two-line;secret, line 2 is not key=value"
  })
  void anInvalidCheckIsExplainedWithoutItsVariables(String lines, String message) {
    assertThatThrownBy(() -> CheckResult.parse(lines.replace(';', '\n')))
        .hasMessageContaining(message)
        .hasMessageNotContaining("secret");
  }

  @Property(tries = 200)
  void aStatusIsParsedInAnyOrder(
      @ForAll @CharRange(from = '!', to = '~') @StringLength(min = 1, max = 128) String data,
      @ForAll @LongRange(min = 0) long offset,
      @ForAll @LongRange(min = 0) long confirmed,
      @ForAll Random random) {
    List<String> lines =
        new ArrayList<>(
            List.of(
                "role=primary",
                "data=" + data,
                "offset=" + offset,
                "ready=yes",
                "",
                "standby.db.2=" + confirmed));
    Collections.shuffle(lines, random);

    assertThat(ProbeResult.parse(String.join("\n", lines)).status())
        .isEqualTo(ReplicaStatus.primary(data, offset, Map.of("db.2", confirmed)));
  }

  @Property(tries = 300)
  void anyOutputIsParsedOrRejectedInOneShortLine(@ForAll("lines") List<String> lines) {
    try {
      ReplicaStatus status =
          ProbeResult.parse("role=replica\n" + String.join("\n", lines)).status();
      assertThat(status.role()).isEqualTo(ServiceRole.REPLICA);
    } catch (IllegalArgumentException e) {
      assertThat(e).isExactlyInstanceOf(IllegalArgumentException.class);
      assertThat(e.getMessage()).hasSizeLessThan(250).doesNotContainPattern("\\p{Cc}");
    }
  }

  @Provide
  Arbitrary<List<String>> lines() {
    Arbitrary<String> values =
        Arbitraries.oneOf(
            Arbitraries.of("yes", "primary", "-1"),
            Arbitraries.strings().numeric().ofMaxLength(25),
            Arbitraries.strings().ascii());
    return Arbitraries.of("", "role=", "data=", "offset=", "ready=", "standby.b=", "detail=")
        .flatMap(key -> values.map(value -> key + value))
        .list()
        .ofMaxSize(3);
  }
}
