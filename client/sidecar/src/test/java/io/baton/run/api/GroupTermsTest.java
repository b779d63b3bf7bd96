package io.baton.run.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Grant;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class GroupTermsTest {
  private final GroupTerms terms = new GroupTerms(Optional.empty());

  private record FixedGrant(long epoch, Duration remaining) implements Grant {
    @Override
    public String resource() {
      return "jobs";
    }
  }

  @Test
  void aRaisedTtlLengthensTheStopNoticeOnlyAfterARenewal() {
    terms.setTtl(Duration.ofSeconds(5));
    assertThat(mustStopWithSecondsLeft(1)).isTrue();

    terms.setTtl(Duration.ofSeconds(60));
    assertThat(mustStopWithSecondsLeft(4)).as("before the renewal").isFalse();
    assertThat(mustStopWithSecondsLeft(53)).isFalse();
    assertThat(mustStopWithSecondsLeft(15)).isTrue();

    terms.setTtl(Duration.ofSeconds(5));
    assertThat(mustStopWithSecondsLeft(4)).as("after the TTL was lowered").isFalse();
  }

  private boolean mustStopWithSecondsLeft(long seconds) {
    return terms.mustStop(new FixedGrant(1, Duration.ofSeconds(seconds)));
  }
}
