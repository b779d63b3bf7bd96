package io.baton.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** With random seeds, the two properties would almost certainly get different values. */
final class FixedSeedsTest {
  private static final Set<String> GENERATED = new HashSet<>();

  @Property(tries = 1, edgeCases = EdgeCasesMode.NONE)
  void onePropertyGetsTheValueOfTheFixedSeed(@ForAll String value) {
    GENERATED.add(value);
    assertThat(GENERATED).hasSize(1);
  }

  @Property(tries = 1, edgeCases = EdgeCasesMode.NONE)
  void anotherPropertyGetsTheSameValue(@ForAll String value) {
    GENERATED.add(value);
    assertThat(GENERATED).hasSize(1);
  }
}
