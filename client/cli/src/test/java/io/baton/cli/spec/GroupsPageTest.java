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
 * {@code docs/reference/groups.yaml} shows every setting that there is, with every word that it may have.
 * That a coordinator takes it, and what it says of defaults, is looked at with real ones.
 */
final class GroupsPageTest {
  private static final Path PAGE = Path.of("../../docs/reference/groups.yaml");
  private static final String CHOICE = " is not one of ";

  @Test
  void itIsReadAsTheFileOfAnApply() throws IOException, InvalidSettingsException {
    assertThat(SpecFile.read("groups.yaml", Files.readString(PAGE), Map.of())).isNotEmpty();
  }

  @Test
  void everySettingStandsInIt() throws IOException {
    String settings = Files.readString(PAGE).replaceAll("#.*", "");
    List<String> keys = new ArrayList<>(SpecReader.known());
    keys.addAll(PreferenceReader.MEMBER_KEYS);
    keys.addAll(CheckKey.names());

    assertThat(keys)
        .as("settings that docs/reference/groups.yaml has to show, with a comment")
        .allMatch(key -> Pattern.compile("(?m)(^ *|[{,] *)" + key + ":").matcher(settings).find());
  }

  @Test
  void everyWordOfAChoiceStandsInIt() throws IOException {
    List<String> words = List.of(Files.readString(PAGE).split("[^a-z-]+"));

    assertThat(SpecKey.ALL.stream().flatMap(key -> choices(key).stream()).toList())
        .contains("active-passive", "observe")
        .isSubsetOf(words);
  }

  /** What is allowed, by the refusal of something else; none where any number or duration is. */
  private static List<String> choices(SpecKey key) {
    try {
      key.wire().read(GroupSpec.newBuilder(), "?");
      return List.of();
    } catch (IllegalArgumentException refusal) {
      String said = String.valueOf(refusal.getMessage());
      int at = said.indexOf(CHOICE);
      return at < 0 ? List.of() : List.of(said.substring(at + CHOICE.length()).split(", "));
    }
  }
}
