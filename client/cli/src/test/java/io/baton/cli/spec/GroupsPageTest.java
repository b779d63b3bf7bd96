package io.baton.cli.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.files.InvalidSettingsException;
import io.baton.proto.v1.GroupSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Verifies that {@code docs/reference/groups.yaml} shows every setting and every enumerated value.
 * Tests with real coordinators verify that the file can be applied and that its defaults are
 * correct.
 */
final class GroupsPageTest {
  private static final Path PAGE = Path.of("../../docs/reference/groups.yaml");
  private static final String CHOICE = " is not one of ";

  @Test
  void thePageIsAValidGroupFile() throws IOException, InvalidSettingsException {
    assertThat(SpecFile.read("groups.yaml", Files.readString(PAGE), Map.of())).isNotEmpty();
  }

  @Test
  void thePageShowsEverySetting() throws IOException {
    String settings = Files.readString(PAGE).replaceAll("#.*", "");
    List<String> keys = new ArrayList<>(SpecReader.known());
    keys.addAll(PreferenceReader.MEMBER_KEYS);
    keys.addAll(CheckKey.names());

    assertThat(keys)
        .as("settings that docs/reference/groups.yaml must show, with a comment")
        .allMatch(key -> Pattern.compile("(?m)(^ *|[{,] *)" + key + ":").matcher(settings).find());
  }

  @Test
  void thePageShowsEveryEnumeratedValue() throws IOException {
    List<String> words = List.of(Files.readString(PAGE).split("[^a-z-]+"));

    assertThat(SpecKey.ALL.stream().flatMap(key -> choices(key).stream()).toList())
        .contains("active-passive", "observe")
        .isSubsetOf(words);
  }

  /**
   * Returns a key's allowed values, taken from the error for an invalid one. The list is empty if
   * the key is not an enumeration.
   */
  private static List<String> choices(SpecKey key) {
    try {
      key.wire().read(GroupSpec.newBuilder(), "?");
      return List.of();
    } catch (IllegalArgumentException refusal) {
      String message = String.valueOf(refusal.getMessage());
      int at = message.indexOf(CHOICE);
      return at < 0 ? List.of() : List.of(message.substring(at + CHOICE.length()).split(", "));
    }
  }
}
