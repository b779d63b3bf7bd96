package io.baton.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class WriteLogTest {
  private final WriteLog old = WriteLog.EMPTY.append(1, 4).append(1, 6);
  private final WriteLog forked = old.prefix(7).append(2, 2).append(3, 5);

  @Test
  void aLongerLogDoesNotContainOneThatHasDiverged() {
    assertThat(forked.contains(old.prefix(7))).isTrue();
    assertThat(forked.contains(WriteLog.EMPTY)).isTrue();
    assertThat(forked.contains(old.prefix(8))).isFalse();
    assertThat(old.prefix(9).contains(old)).isFalse();
  }

  @Test
  void theCommonPrefixEndsAtTheFork() {
    assertThat(forked.commonPrefix(old).length()).isEqualTo(7);
    assertThat(old.commonPrefix(forked).length()).isEqualTo(7);
    assertThat(old.commonPrefix(WriteLog.EMPTY.append(4, 20)).length()).isZero();
  }
}
