package io.baton.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProblemLogTest {
  @Test
  void briefStatesAndProgressOfAReplicatedServiceAreNotLogged() {
    List<String> lines = new ArrayList<>();

    List.of("probing", "loading 8%", "loading 9%", "loading 10%", "", "")
        .forEach(new ProblemLog(lines::add, true)::sample);

    assertThat(lines).containsExactly("loading 9%", "no longer reported: loading 9%");
  }
}
