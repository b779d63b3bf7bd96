package io.baton.agent.internal.identity;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemberIdsTest {
  @ParameterizedTest
  @CsvSource({
    "DESKTOP-AB12, desktop-ab12",
    "Zoë’s MacBook.local, zo-s-macbook.local",
    "_build_, build",
    "'', member",
    "サーバー, member"
  })
  void theIdStartsWithTheNormalizedHostName(String host, String prefix) {
    assertThat(MemberIds.generate(host, null)).matches(prefix + "-[0-9a-f]{8}");
  }

  @Test
  void withoutAStateDirectoryEachIdIsDifferent() {
    assertThat(MemberIds.generate("host", null)).isNotEqualTo(MemberIds.generate("host", null));
  }

  @Test
  void theSameStateDirectoryGivesTheSameId() {
    assertThat(MemberIds.generate("host", Path.of("state")))
        .isEqualTo(MemberIds.generate("host", Path.of("./state").toAbsolutePath()))
        .isNotEqualTo(MemberIds.generate("host", Path.of("other")));
  }

  @Test
  void longHostNamesThatDifferOnlyAtTheEndGiveDifferentValidIds() {
    String prefix = "a".repeat(100);

    assertThat(MemberIds.generate(prefix + "-0", Path.of("state")))
        .hasSize(63)
        .isNotEqualTo(MemberIds.generate(prefix + "-1", Path.of("state")));
  }
}
