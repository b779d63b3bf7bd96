package io.baton.agent.internal.port;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PromisesLogTest {
  @Test
  void onlyTheBeginningAndTheEndAreLogged() {
    List<String> lines = new ArrayList<>();
    PromisesLog log = new PromisesLog("web", lines::add);

    List.of(false, true, true, false, false).forEach(log::update);

    assertThat(lines).hasSize(2);
    assertThat(lines.get(0)).startsWith("group=web is working on its peers' promises");
    assertThat(lines.get(1)).contains("no longer");
  }
}
