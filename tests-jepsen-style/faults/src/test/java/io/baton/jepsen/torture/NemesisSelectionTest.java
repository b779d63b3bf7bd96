package io.baton.jepsen.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.nemesis.Nemesis;
import io.baton.proto.v1.Mode;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class NemesisSelectionTest {
  @Test
  void skipsAndReportsANemesisThatDoesNotApplyToTheSelectedModes() {
    Set<String> names = Set.of("switchover", "revoke");

    NemesisSelection sharded = NemesisSelection.of(names, List.of(Mode.MODE_SHARDED));
    assertThat(sharded.nemeses()).extracting(Nemesis::name).containsExactly("revoke");
    assertThat(sharded.skipped()).singleElement().asString().startsWith("switchover: ");

    NemesisSelection both =
        NemesisSelection.of(names, List.of(Mode.MODE_SHARDED, Mode.MODE_N_ACTIVE));
    assertThat(both.nemeses()).hasSize(2);
  }
}
