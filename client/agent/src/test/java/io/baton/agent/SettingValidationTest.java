package io.baton.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class SettingValidationTest {
  private static AgentBuilder valid() {
    return Agent.builder().endpoints("127.0.0.1:1").group("jobs").member("a");
  }

  private static Arguments mistake(
      String setting, String remedy, UnaryOperator<AgentBuilder> change) {
    return arguments(setting, remedy, change);
  }

  static Stream<Arguments> mistakes() {
    return Stream.of(
        mistake("member", "for example 'desktop-ab12'", b -> b.member("DESKTOP-AB12")),
        mistake("member", "export the variable", b -> b.member("${HOSTNAME}")),
        mistake("member", "1 to 63 characters", b -> b.member("a".repeat(64))),
        mistake("member", "set an id", b -> b.member("")),
        mistake("group", "for example 'my-jobs'", b -> b.group("My Jobs").member("a")),
        mistake("group", "name a group", b -> b.group("").member("a")),
        mistake("group", "name a group", b -> Agent.builder().endpoints("127.0.0.1:1")),
        mistake("group", "remove one", b -> b.group("jobs").member("b")),
        mistake("endpoints", "HOST:PORT", b -> b.endpoints("${BATON_ENDPOINTS}")),
        mistake("endpoints", "HOST:PORT", b -> Agent.builder().group("jobs").member("a")),
        mistake("weight", "from 1 to 1000", b -> b.weight(-5)),
        mistake("weight", "from 1 to 1000", b -> b.weight(1_001)),
        mistake("margin", "at least 50 ms", b -> b.margin(Duration.ofMillis(49))),
        mistake("margin", "at least 50 ms", b -> b.margin(Duration.ofSeconds(-1))),
        mistake("margin", "below the group's TTL", b -> b.margin(Duration.ofDays(200_000))),
        mistake("host", "at most 253", b -> b.host("h".repeat(254))),
        mistake("zone", "at most 253", b -> b.zone("z".repeat(254))),
        mistake("address", "at most 512", b -> b.address("a".repeat(513))),
        mistake("metadata", "at most 4096", b -> b.metadata("k", "v".repeat(4_096))),
        mistake("http", "host:port", b -> b.http("8080")),
        mistake("peers", "host:port", b -> b.peers("127.0.0.1")),
        mistake("peers", "IPv6 in brackets", b -> b.peers("127.0.0.1:1", "::1:7100")));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("mistakes")
  void aMistakeFailsTheStartAndNamesTheSettingAndTheRemedy(
      String setting, String remedy, UnaryOperator<AgentBuilder> change) {
    InvalidSettingException thrown =
        catchThrowableOfType(
            InvalidSettingException.class, () -> change.apply(valid()).start().close());

    assertThat(thrown).hasMessageStartingWith(setting + ": ");
    assertThat(thrown.setting()).isEqualTo(setting);
    assertThat(thrown.reason()).contains(remedy);
  }

  @Test
  void aMistakeInOneOfSeveralGroupsNamesThatGroup() {
    AgentBuilder builder = valid().group("reports").member("a").weight(0);

    assertThat(catchThrowableOfType(InvalidSettingException.class, builder::start).group())
        .contains("reports");
  }

  @Test
  void anUnusableStateDirectoryNamesTheSettingAndTheRemedy(@TempDir Path directory)
      throws IOException {
    Path file = Files.createFile(directory.resolve("file"));

    assertThatThrownBy(valid().stateDirectory(file)::start)
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageStartingWith("stateDirectory: cannot use " + file + " (not a directory")
        .hasMessageEndingWith("may write to, or leave the setting out");
  }
}
