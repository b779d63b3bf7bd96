package io.baton.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;

class WrappedTextTest {
  @Test
  void wrapsALongLineAtAGapAndIndentsTheRest() {
    assertThat(
            WrappedText.fit(
                "CLUSTER prod   quorum 2/3   leader n1 (term 7)   revision 1\nend\n", 40))
        .isEqualTo("CLUSTER prod   quorum 2/3\n  leader n1 (term 7)   revision 1\nend\n");
  }

  @Test
  void wrapsASentenceBetweenWords() {
    assertThat(WrappedText.fit("  the loss of one more coordinator stops all decisions", 30))
        .isEqualTo("  the loss of one more\n    coordinator stops all\n    decisions");
  }

  @Test
  void doesNotSplitShortLinesUnlimitedLinesOrLongWords() {
    assertThat(WrappedText.fit("one  two", 8)).isEqualTo("one  two");
    assertThat(WrappedText.fit("one two three", 0)).isEqualTo("one two three");
    assertThat(WrappedText.fit("https://a.very.long.address/that/nobody/could/copy x", 20))
        .isEqualTo("https://a.very.long.address/that/nobody/could/copy\n  x");
  }

  @Test
  void coloursHaveNoWidthAndWideCharactersCountTwice() {
    assertThat(WrappedText.width(WrappedText.GREEN + "OK" + WrappedText.PLAIN)).isEqualTo(2);
    assertThat(WrappedText.width("\u6771\u4eac e\u0301")).isEqualTo(6);
  }

  @Test
  void shortensByColumnsAndKeepsCharactersWhole() {
    assertThat(WrappedText.shorten("abcdefghij", 7)).isEqualTo("abc..ij");
    assertThat(WrappedText.shorten("\u6771".repeat(6), 10)).isEqualTo("\u6771\u6771..\u6771\u6771");
    assertThat(WrappedText.shorten("\ud83d\ude00".repeat(6), 8))
        .isEqualTo("\ud83d\ude00..\ud83d\ude00\ud83d\ude00");
    assertThat(WrappedText.shorten("e\u0301".repeat(6), 4)).isEqualTo("e\u0301..e\u0301");
  }

  @Test
  void wrapsWideCharactersByColumns() {
    assertThat(WrappedText.fit("\u6771\u4eac \u6771\u4eac", 6))
        .isEqualTo("\u6771\u4eac\n  \u6771\u4eac");
  }

  @Property(tries = 500)
  void noLineIsTooLongAndNoWordIsLost(
      @ForAll @Size(max = 40)
          List<@StringLength(min = 1, max = 12) @CharRange(from = 'a', to = 'z') String> words,
      @ForAll @IntRange(min = 20, max = 120) int columns) {
    String text = String.join(" ", words);

    String fitted = WrappedText.fit(text, columns);

    assertThat(fitted.lines()).allMatch(line -> line.length() <= columns);
    assertThat(fitted.split("\\s+")).containsExactly(text.split("\\s+"));
  }
}
