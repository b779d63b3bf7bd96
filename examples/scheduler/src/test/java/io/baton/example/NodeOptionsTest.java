package io.baton.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeOptionsTest {
  private static final Set<String> EXTRA_OPTIONS = Set.of("--database-url");

  @Test
  void acceptsAnExtraOptionOnlyIfItIsDeclared() {
    NodeOptions options =
        parse(EXTRA_OPTIONS, "--member", "node-1", "--database-url", "jdbc:h2:mem:x");

    assertThat(options.member()).isEqualTo("node-1");
    assertThat(options.group()).isEqualTo("jobs");
    assertThatThrownBy(() -> parse(Set.of(), "--database-url", "jdbc:h2:mem:x"))
        .hasMessageContaining("--database-url");
  }

  @Test
  void rejectsAWeightThatIsNotANumber() {
    NodeOptions options = parse(EXTRA_OPTIONS, "--member", "node-1", "--weight", "heavy");

    assertThatThrownBy(options::agent).hasMessageContaining("--weight");
  }

  private static NodeOptions parse(Set<String> extraOptions, String... args) {
    return NodeOptions.parse(args, extraOptions);
  }
}
