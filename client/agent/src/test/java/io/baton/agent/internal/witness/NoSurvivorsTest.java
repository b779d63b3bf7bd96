package io.baton.agent.internal.witness;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NoSurvivorsTest {
  @ParameterizedTest
  @CsvSource({
    "0::/system.slice/shop.service,                            /system.slice/shop.service/",
    "2:cpu:/other 1:name=systemd:/system.slice/shop.service,   /system.slice/shop.service/",
    "1:name=systemd:/system.slice/shop.service 0::/,           /system.slice/shop.service/",
    "1:name=systemd:/ 0::/system.slice/shop.service,           /system.slice/shop.service/",
    "2:cpu:/other 1:name=systemd:/ 0::/,                       /"
  })
  void findsTheCgroupInTheHierarchyThatTheServiceManagerUses(String lines, String expected) {
    assertThat(NoSurvivors.managedCgroup(lines.replace(' ', '\n') + "\n")).isEqualTo(expected);
  }
}
