package io.baton.run.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FailureReportTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          Declined at pay.py:12 < main.py:3: Declined('secret') | Declined at pay.py:12 < main.py:3
          *fs.PathError: open secret: no such file              | *fs.PathError
          ValueError('secret')                                  | ValueError
          TypeError: secret                                     | TypeError
          *errors.errorString: secret                           | an error
          secret                                                | an error
          secret: refused                                       | an error
          login at secret failed                                | an error
          """)
  void onlyTheClassAndFramesOfAMessageReachTheCluster(String message, String stored) {
    assertThat(new FailureReport("", message).forCluster("an error"))
        .isEqualTo(stored + " (see the member's log)");
  }

  @Test
  void aReasonIsStoredAsItIs() {
    assertThat(new FailureReport("no disk", "secret").forCluster("an error")).isEqualTo("no disk");
  }
}
