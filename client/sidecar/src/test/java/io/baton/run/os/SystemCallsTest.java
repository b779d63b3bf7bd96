package io.baton.run.os;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SystemCallsTest {
  @Test
  void aCallIsNamedForItsArchitectureAndWithoutItsArguments() {
    assertThat(SystemCalls.name("45 0x3 0x7fcc223fa000\n", "amd64")).isEqualTo("recvfrom");
    assertThat(SystemCalls.name("0 0x3\n", "amd64")).isEqualTo("read");
    assertThat(SystemCalls.name("207 0x3\n", "aarch64")).isEqualTo("recvfrom");
    assertThat(SystemCalls.name("207 0x3\n", "riscv64")).isEqualTo("system call 207");
  }

  @Test
  void aWriteToAStandardStreamSaysSo() {
    assertThat(SystemCalls.name("1 0x1 0x7f\n", "amd64")).isEqualTo("write to standard output");
    assertThat(SystemCalls.name("66 0x2 0x7f\n", "aarch64")).isEqualTo("writev to standard error");
    assertThat(SystemCalls.name("1 0x12 0x7f\n", "amd64")).isEqualTo("write");
  }

  @Test
  void aThreadThatRunsOrCannotBeReadIsInNoCall() {
    assertThat(SystemCalls.name("running\n", "amd64")).isEmpty();
    assertThat(SystemCalls.name("-1 0x7ffd16f49d48 0x7fcc225752ad\n", "amd64")).isEmpty();
    assertThat(SystemCalls.name("", "amd64")).isEmpty();
  }
}
